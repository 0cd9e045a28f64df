"""A folder as an argument.

By itself, click refuses a file with "Directory 'Home.md' is a file".
"""

import os
from pathlib import Path

import click


class FolderPath(click.Path):
    """The path of a folder, which need not exist unless `exists` says so."""

    def __init__(self, *, exists: bool = False) -> None:
        super().__init__(exists=exists, file_okay=False, path_type=Path)

    def convert(
        self,
        value: str | os.PathLike[str],
        param: click.Parameter | None,
        ctx: click.Context | None,
    ) -> str | bytes | os.PathLike[str]:
        """Return the path, or refuse it if it is that of a file."""
        if os.path.isfile(value):  # unlike `Path.is_file`, it never raises
            self.fail("Choose a folder, not a file.", param, ctx)
        return super().convert(value, param, ctx)
