"""A suggested command names the home only if it is meant for this device."""

from pathlib import Path

import click
import pytest

from daemon.cli.output import pasteable
from daemon.cli.session import Session


@pytest.mark.parametrize(
    ("text", "is_here"),
    [
        ("To resume: fractality sync --resume", True),
        ("There is none. Run 'fractality pair'. It's on that device.", True),
        ("If it is away, run there: fractality relay add host:1", False),
        ("On the other device, run: fractality join 1", False),
        ("To resume, run 'fractality sync --resume' on that device.", False),
        ("run 'fractality pair' on the other device again", False),
    ],
)
def test_only_commands_for_this_device_name_its_home(text, is_here):
    """Pasted on another device, the option would name a home that is not there."""
    session = Session(Path("/srv/desk"), as_json=False)
    with click.Context(click.Command("why"), obj=session):
        assert ("--home" in pasteable(text)) is is_here
