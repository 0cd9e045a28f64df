"""Replicas of a shared space, whose members have different roles."""

from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from functools import partial

from crdt.keys.identity import new_paired_identity
from crdt.roster.authoring import add
from crdt.roster.roster import Role
from crdt.roster.statement import apply_for
from tests.support.replicas.replicas import (
    SPACE_KEYS,
    Device,
    identity,
    scratch_folder,
)


@contextmanager
def members(
    *roles: Role, is_shared: bool = True, names: Sequence[str] = ()
) -> Iterator[list[Device]]:
    """Run the founder of a space, and a device that it has added for each role."""
    first = identity(0)
    with scratch_folder() as folder, ExitStack() as stack:
        founder = Device(folder / "0", members=(first,), is_shared=is_shared)
        stack.enter_context(founder.running())
        devices = [founder]
        for number, role in enumerate(roles, 1):
            own = new_paired_identity(
                "Family",
                first.person_public_key,
                first.person_secret,
                bytes([number]) * 64,
                names[number - 1] if names else f"Member {number}, laptop",
            )
            device = Device(
                folder / f"{number}",
                number,
                members=(first,),
                own_identity=own,
                is_shared=is_shared,
            )
            stack.enter_context(device.running())
            devices.append(device)
            adding = partial(add, applicant=apply_for(own, SPACE_KEYS.space), role=role)
            founder.replica.make_statement(adding, founder.now_ms)
        tell_roster(founder, *devices[1:])
        yield devices


def tell_roster(giver: Device, *takers: Device) -> None:
    """Give devices all statements of another one."""
    for each in takers:
        each.replica.receive_statements(giver.replica.statements, each.now_ms)
