"""The commands by which an operator takes something off the collective map."""

from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any, Final

import click

from daemon.cli.commands.devices.relay_running import needing_packages
from daemon.cli.commands.devices.relay_upkeep import RELAY_VARIABLES, place_options
from daemon.cli.output import Column, hint, print_json, print_table
from daemon.cli.session import Session, pass_session
from daemon.cli.text import safe_line

if TYPE_CHECKING:
    from relay.collective.takedown_filter import Takedown

_COLUMNS: Final = (
    Column("id"),
    Column("since", spare=True),
    Column("kind"),
    Column("what", wide=True),
)


@click.command(
    name="take-down",
    short_help="Take a text, node or circle off the collective map.",
    context_settings=RELAY_VARIABLES,
)
@click.argument("kind", type=click.Choice(["text", "node", "circle"]))
@click.argument("what")
@place_options
@pass_session
def take_down(session: Session, /, *, kind: str, what: str, **place: Any) -> None:
    """Take a text, a node or a circle off the collective map of the relay here.

    WHAT is the whole text, the address or id of the node, or the id that the map shows
    for the circle. A node takes all texts with its meaning along, also future ones.
    The circles themselves are not changed, and the relay can keep running.
    """
    with needing_packages():
        import asyncio

        from relay.server import moderation
        from relay.server.upkeep_jobs import RelayPlace
    job = {
        "text": moderation.take_down_text,
        "node": moderation.take_down_node,
        "circle": moderation.take_down_circle,
    }[kind]
    done = asyncio.run(job(RelayPlace(**place), what))
    _tell(session, done, f"This {kind} is off the map: {safe_line(done.name)}")


@click.command(
    name="revoke-code",
    short_help="Revoke a map code.",
    context_settings=RELAY_VARIABLES,
)
@click.argument("name")
@click.option(
    "--with-circles",
    is_flag=True,
    allow_from_autoenv=False,
    help="Also take the circles that were created with it off the map.",
)
@place_options
@pass_session
def revoke_code(
    session: Session, /, *, name: str, with_circles: bool, **place: Any
) -> None:
    """Revoke the map code of NAME, so that it creates no more circles.

    Its existing circles keep working, and stay on the map unless you add
    --with-circles. To give its holder a new code, use another name.
    """
    with needing_packages():
        import asyncio

        from relay.server import moderation
        from relay.server.upkeep_jobs import RelayPlace
    done, circles = asyncio.run(
        moderation.revoke_code(RelayPlace(**place), name, takes_circles=with_circles)
    )
    fate = "now off the map" if done.takes_circles else "still on the map"
    said = (
        f"Circles created with it, {fate}: {circles:,}."
        if circles
        else "No circle was created with it; check that the name is right."
    )
    _tell(session, done, f"The map code of {done.name} is revoked. {said}")


@click.command(
    name="takedowns",
    short_help="List what was taken off the collective map.",
    context_settings=RELAY_VARIABLES,
)
@place_options
@pass_session
def list_takedowns(session: Session, /, **place: Any) -> None:
    """List the texts, nodes and circles that were taken down, and revoked codes."""
    with needing_packages():
        import asyncio

        from relay.server import moderation
        from relay.server.upkeep_jobs import RelayPlace
    found = asyncio.run(moderation.list_takedowns(RelayPlace(**place)))
    if session.as_json:
        print_json({"items": [*map(_document, found)]})
    elif found:
        print_table(_COLUMNS, [*map(_row, found)])
    else:
        click.echo("Nothing is taken down.")


@click.command(
    name="undo-takedown",
    short_help="Undo a takedown, or accept a revoked code again.",
    context_settings=RELAY_VARIABLES,
)
@click.argument("takedown", metavar="ID")
@place_options
@pass_session
def undo_takedown(session: Session, /, *, takedown: str, **place: Any) -> None:
    """Undo the takedown or revocation that 'relay takedowns' lists with this ID.

    What another takedown also covers stays off the map.
    """
    with needing_packages():
        import asyncio

        from relay.server import moderation
        from relay.server.upkeep_jobs import RelayPlace
    done = asyncio.run(moderation.undo_takedown(RelayPlace(**place), takedown))
    _tell(session, done, f"This {done.kind} is allowed again: {safe_line(done.name)}")


def _tell(session: Session, done: Takedown, sentence: str) -> None:
    if session.as_json:
        print_json(_document(done))
        return
    click.echo(sentence)
    if done.is_active:
        hint(f"To undo this: fractality relay undo-takedown {done.id}")


def _document(decision: Takedown) -> dict[str, object]:
    return {
        "id": decision.id,
        "kind": decision.kind.value,
        "name": decision.name,
        "active": decision.is_active,
        "with_circles": decision.takes_circles,
        "changed_at": f"{_time(decision):%Y-%m-%dT%H:%M:%SZ}",
    }


def _row(decision: Takedown) -> list[str]:
    what = safe_line(decision.name) + ", with its circles" * decision.takes_circles
    return [decision.id, f"{_time(decision):%Y-%m-%d}", decision.kind.value, what]


def _time(decision: Takedown) -> datetime:
    return datetime.fromtimestamp(decision.changed_ms / 1000, UTC)
