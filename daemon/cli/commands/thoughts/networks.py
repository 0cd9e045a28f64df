"""The command `networks`: lists networks and sets the half-life of their energy."""

from urllib.parse import quote

import click

from crdt.graph.energy import MAX_HALF_LIFE
from daemon.cli.numbers import WholeNumber
from daemon.cli.output import Column, print_json, print_table
from daemon.cli.session import Session, pass_session
from daemon.cli.shapes import items
from daemon.cli.text import number, safe_line


@click.command(short_help="List networks, or set the half-life of one.")
@click.argument("name", required=False)
@click.option(
    "--half-life",
    type=WholeNumber(1, MAX_HALF_LIFE),
    metavar="HOURS",
    help="Half-life of a pulse's energy, in hours. Applies to new pulses.",
)
@pass_session
def networks(session: Session, *, name: str | None, half_life: int | None) -> None:
    """List all networks with their energy.

    With NAME and --half-life, set how fast the energy of that network decays, on all
    your devices.
    """
    if (name is None) != (half_life is None):
        message = (
            "To set a half-life, specify both: NAME --half-life HOURS. To list all"
            " networks, specify neither."
        )
        raise click.UsageError(message)
    client = session.client()
    if name is None:
        answer = client.get("/v1/networks")
        rows = items(answer)
    else:
        route = f"/v1/networks/{quote(name, safe='')}"
        answer = client.call("PUT", route, {"half_life_hours": half_life})
        rows = [answer]
    if session.as_json:
        print_json(answer)
        return
    columns = (
        Column("network", wide=True),
        Column("nodes", right=True),
        Column("energy", right=True),
        Column("half-life", right=True),
    )
    print_table(
        columns,
        [
            (
                safe_line(each["name"]),
                str(each["nodes"]),
                number(each["energy"]["atp"]),
                f"{each['half_life_hours']} h",
            )
            for each in rows
        ],
    )
