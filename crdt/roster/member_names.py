"""Groups the devices of a shared space by person.

Rule: the admin who adds a device names it "MEMBER, device", which decides whose it is.
A later name is the device's own word, so it cannot pose as another member.
"""

import unicodedata
from typing import Final

from crdt.errors import InvalidError
from crdt.ids import DeviceId
from crdt.keys.crypto import device_id
from crdt.keys.device_names import SealedName, open_name
from crdt.keys.identity import check_name
from crdt.keys.space_keys import SpaceKeys
from crdt.roster.membership import Membership
from crdt.roster.roster import Roster
from crdt.roster.statement_kinds import Add, Enrol, Role
from fractality_client.messages import Message

MAX_MEMBER_CHARACTERS: Final = 40
DEFAULT_DEVICE: Final = "computer"
"""Not the machine's name, which is also the device's name in the personal space."""
_SEPARATOR: Final = ", "


def member_names(roster: Roster, keys: SpaceKeys) -> dict[DeviceId, str]:
    """Return the member of each present or former device. Relays have none."""
    found: dict[DeviceId, str] = {}
    for each in sorted(roster.statements, key=lambda x: x.hash in roster.void):
        match each.body:
            case Enrol(name=SealedName() as name):
                device = each.author
            case Add(name=SealedName() as name) if each.body.role is not Role.RELAY:
                device = device_id(each.body.public_key)
            case _:
                continue
        if device not in found:
            found[device] = member_of(open_name(keys, device, name))
    return found


def present_names(roster: Roster, keys: SpaceKeys) -> set[str]:
    """Return the members that have a device in the space."""
    names = member_names(roster, keys)
    return {names[device] for device in roster.ranked if device in names}


def closes_past(before: Membership, after: Membership) -> bool:
    """Whether a change of a shared space's roster brings a member who must not get the
    envelopes so far, or ends an epoch whose key such a member lacks.
    """
    old, new = before.roster, after.roster
    has_left_closed = old.present_epoch in new.closed - {new.present_epoch}
    if has_left_closed or old.closed != new.closed:
        return True
    if after.readers <= before.readers:
        return False
    own = member_names(new, after.keys).get(after.identity.device)
    return bool(present_names(new, after.keys) - present_names(old, after.keys) - {own})


def member_of(name: str) -> str:
    """Return the member in the name of a device."""
    return name.partition(_SEPARATOR)[0]


def device_part(name: str) -> str:
    """Return the name of a device without its member."""
    return name.partition(_SEPARATOR)[2] or name


def name_of_device(member: str, device: str | None) -> str:
    """Return the name of a member's device, or raise `InvalidError`."""
    own = DEFAULT_DEVICE if device is None else check_name(device, "device")
    return check_name(f"{member}{_SEPARATOR}{own}", "device")


def check_member(name: str) -> str:
    """Return the name of a member in NFC and trimmed, or raise `InvalidError`."""
    name = unicodedata.normalize("NFC", check_name(name, "member").strip())
    if "," in name or len(name) > MAX_MEMBER_CHARACTERS:
        detail = Message(
            "space.invalid_member",
            "must have at most {limit} characters, and no comma",
            limit=MAX_MEMBER_CHARACTERS,
        )
        raise InvalidError("member", detail)
    return name
