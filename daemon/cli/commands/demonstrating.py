"""The command `demo`: runs the demonstration and shows it on the terminal."""

import signal
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from types import FrameType
from typing import TYPE_CHECKING

import click

from crdt.errors import FractalityError
from daemon.cli.circle_report import markdown_of
from daemon.cli.exits import Exit
from daemon.cli.session import Session, pass_session
from daemon.cli.text import safe_line
from fractality_client import platform

if TYPE_CHECKING:
    from daemon.demo.town import Town


class NoModelHereError(FractalityError):
    """The model that embeds texts is not installed."""


@click.command(short_help="Run a local demo with four people and six devices.")
@click.option("--keep", is_flag=True, help="Leave the daemons running at the end.")
@click.option(
    "--open",
    "opens",
    is_flag=True,
    help="Then add a study group, and show both circles in the web app.",
)
@pass_session
def demo(session: Session, *, keep: bool, opens: bool = False) -> None:
    """Run a demonstration: four people with six devices share posts in a circle.

    The daemons and their connections are real. They use temporary homes, which are
    removed at the end; your own data is not touched. The demonstration takes one or
    two minutes. Ctrl-C stops it.
    """
    del session
    _check_model()
    from daemon.cli.demo_screen import open_screen
    from daemon.demo.story import CIRCLE, Story
    from daemon.demo.town import Town

    with _ended_like_interrupted(), Town() as town:
        with open_screen(is_terminal=sys.stdout.isatty()) as screen:
            story = Story(town, screen)
            view = story.run()
        click.echo(f"\n{markdown_of(CIRCLE, story.report())}", nl=False)
        town.is_kept = keep
        if keep:
            _print_kept(town)
        if opens:
            click.echo("\nThe same people post their notes to a study group …")
            _show(story.study_address(), town)
    if not view.is_same_everywhere:
        click.get_current_context().exit(Exit.FAILED)


def _show(address: str, town: Town) -> None:
    """Open the demo's web app; wait for Ctrl-C unless its daemons outlive
    the command.
    """
    from daemon.core.home.home import OPEN_NAME
    from daemon.system.browser import open_address

    open_address(address, town.devices[0].home / OPEN_NAME)
    click.echo(f"\nIf no browser opens, open this within a minute:\n{address}")
    if not town.is_kept:
        click.echo("Ctrl-C ends the demo.")
        with suppress(KeyboardInterrupt):
            while True:
                time.sleep(1)


def _check_model() -> None:
    """Raise `NoModelHereError` unless texts can be embedded here."""
    from consensus.embedding.model_folder import find_model

    if find_model(None) is None:
        message = (
            "The demonstration needs an embedding model, and none is installed."
            " Nothing was started. To download it, run: fractality model --download"
            " english"
        )
        raise NoModelHereError(message)


@contextmanager
def _ended_like_interrupted() -> Iterator[None]:
    """Treat SIGTERM and SIGHUP like Ctrl-C, so that the demonstration cleans up."""

    def interrupt(number: int, frame: FrameType | None) -> None:
        del number, frame
        raise KeyboardInterrupt

    numbers = platform.END_SIGNALS
    before = [signal.signal(number, interrupt) for number in numbers]
    try:
        yield
    finally:
        for number, handler in zip(numbers, before, strict=True):
            signal.signal(number, handler)


def _print_kept(town: Town) -> None:
    click.echo("\nThe daemons are still running:")
    for device in town.devices:
        home = platform.quote(str(device.home))
        url = f"http://127.0.0.1:{device.client.port}"
        click.echo(f"  {safe_line(device.title):16} {url}  --home {home}")
    home = platform.quote(str(town.devices[0].home))
    processes = " ".join(str(device.process.pid) for device in town.devices)
    click.echo(f"\nLook around:  fractality --home {home} consensus")
    click.echo(f"Stop them:    {platform.COMMANDS['end processes'].format(processes)}")
    folder = platform.quote(str(town.folder))
    click.echo(f"Remove them:  {platform.COMMANDS['remove folder'].format(folder)}")
