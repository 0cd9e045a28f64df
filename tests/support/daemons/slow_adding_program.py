"""The program, but adding a shared folder takes 2 s longer, as on a slow disk."""

import asyncio
import sys

from daemon.cli import main
from daemon.notes.folders.notes_folders import NotesFolders

PROGRAM = (sys.executable, "-m", "tests.support.daemons.slow_adding_program")
BEGUN = "adding a shared folder"
_add = NotesFolders.add


async def _add_slowly(folders, *arguments, **options):
    if folders.space is not None:
        sys.stderr.write(f"{BEGUN}\n")
        await asyncio.sleep(2)
    return await _add(folders, *arguments, **options)


if __name__ == "__main__":
    NotesFolders.add = _add_slowly
    main()
