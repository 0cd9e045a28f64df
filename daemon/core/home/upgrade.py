"""The former place of `daemon.core.home.migrations.upgrade`."""

from daemon.core.home.migrations.upgrade import (
    announce_in_terminal,
    check_enrolled,
    steps_left,
    upgrade_home,
)

__all__ = ["announce_in_terminal", "check_enrolled", "steps_left", "upgrade_home"]
