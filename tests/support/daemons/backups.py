"""Lets days pass for a daemon, until it has made its automatic backup."""

from daemon.core.home.home import FILES_NAME, LAST_AUTOMATIC_NAME, automatic_folder
from daemon.core.home.space_folders import space_folders
from tests.support.daemons import later
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import QUIET
from tests.support.daemons.forked_program import REPOSITORY


def latest_backups(home):
    return sorted(automatic_folder(home).glob("*.backup"), reverse=True)


def back_up_on_day(daemon, days):
    """Start a daemon again so many days from now, and wait for that day's backup."""
    assert daemon.stop() == 0
    before = latest_backups(daemon.home)
    daemon.program, daemon.is_forked = later.PROGRAM, False
    daemon.variables = {
        **daemon.variables,
        later.DAYS: str(days),
        "PYTHONPATH": str(REPOSITORY),
    }
    daemon.start(*QUIET)
    wait_until(lambda: latest_backups(daemon.home)[:1] != before[:1])
    wait_until((daemon.home / LAST_AUTOMATIC_NAME).exists)
    wait_until(lambda: _has_attachments(daemon.home))


def _has_attachments(home):
    """Whether they are copied, which follows the backup's file."""
    files = (
        e for at in (home, *space_folders(home)) for e in (at / FILES_NAME).glob("*")
    )
    copies = {each.name for each in automatic_folder(home).glob("*/*")}
    return all(each.suffix or each.name in copies for each in files)
