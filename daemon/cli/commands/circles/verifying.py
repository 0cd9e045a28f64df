"""The command `verify`: computes a consensus from a file, without a daemon."""

from collections.abc import Iterator
from typing import BinaryIO

import click

from daemon.cli.numbers import WholeNumber
from daemon.cli.output import print_json


@click.command(short_help="Recompute a circle's topics from exported records.")
@click.argument("file", type=click.File("rb"))
@click.option(
    "--preset",
    type=click.Choice(["strict", "broad", "multilingual", "granite"]),
    default="strict",
    show_default=True,
    help="The preset that the circle was created with.",
)
@click.option("--report", is_flag=True, help="Also compute the circle's report.")
@click.option(
    "--method",
    type=WholeNumber(1, 2),
    help="The method of the report, if not that of FILE.",
)
def verify(
    file: BinaryIO, preset: str, *, report: bool = False, method: int | None = None
) -> None:
    """Compute the consensus of the posts in FILE and print it as JSON.

    Two results are identical if they have the same result_hash. With - as FILE, the
    input is read from standard input.

    FILE has one JSON object per line, as printed by 'fractality circle records'.
    {"record": HEX} is a post. {"vote": HEX} is a vote, which affects only the report.
    {"moderation": HEX} is a decision of a founder, such as hiding a post. {"member":
    HEX, "inviter": HEX or null, "vouched": true or false} describes a membership; an
    author without such a line counts as a founder.

    With a file from 'fractality guests records', each guest's signature is checked, the
    preset is that of the file, and --report also prints guest_report.
    """
    # numpy is slow to load, and other commands should not wait for it.
    from consensus import verify as verification
    from consensus.rule.parameters import Preset

    lines = _lines(file, verification.MAX_LINE_BYTES)
    print_json(
        verification.verify(
            lines, Preset[preset.upper()], with_report=report, method=method
        )
    )


def _lines(file: BinaryIO, limit: int) -> Iterator[bytes]:
    """Yield the lines of a file; a longer line comes in pieces of `limit` + 1 bytes."""
    while line := file.readline(limit + 1):
        yield line
