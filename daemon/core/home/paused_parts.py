"""Lists the paused parts of a restored or recovered device, with resume commands."""

from collections.abc import Mapping
from typing import Final, Literal

import msgspec

from daemon.core.home.space_commands import with_space
from fractality_client import platform

type PartKind = Literal["sync", "shared_folder", "notes_folder", "backup_schedule"]
_COMMANDS: Final[Mapping[PartKind, str]] = {
    "sync": "fractality sync --resume",
    "shared_folder": "fractality relay add",
    "notes_folder": "fractality folder resume",
    "backup_schedule": "fractality backup --schedule",
}


class PausedPart(msgspec.Struct, frozen=True):
    """Sync, a folder or a backup schedule that stays paused after a restore or recovery
    until the person resumes it, because it would act outside the home.
    """

    kind: PartKind
    path: str | None
    """Its folder; null for `sync`."""
    command: str
    """The command that resumes it."""

    def in_space(self, space: str | None) -> PausedPart:
        """Return a copy whose command targets the shared space `space`, if given."""
        return PausedPart(self.kind, self.path, with_space(self.command, space))


def paused_part(kind: PartKind, path: str | None = None) -> PausedPart:
    """Return a part with the command that resumes it."""
    argument = "" if path is None else f" {platform.quote(path)}"
    return PausedPart(kind, path, _COMMANDS[kind] + argument)
