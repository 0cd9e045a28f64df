"""Shows a progress bar for long work, on stderr and only if that is a terminal."""

import contextlib
import sys
from collections.abc import Callable, Iterable, Iterator
from typing import Protocol

from daemon.cli.text import many


class ProgressBar(Protocol):
    """The progress of one piece of long work. Any thread may call it."""

    def add_bytes(self, count: int) -> None:
        """Add `count` to the number of bytes that were transferred."""

    def set_items(self, items: int) -> None:
        """Set the number of items that are finished."""


class _NoBar:
    """Shows nothing, because no terminal is there."""

    def add_bytes(self, count: int) -> None:
        """Do nothing."""

    def set_items(self, items: int) -> None:
        """Do nothing."""


class _RichBar:
    """Draws the progress with the library rich."""

    def __init__(
        self, advance: Callable[[int], None], describe: Callable[[str], None]
    ) -> None:
        self._advance = advance
        self._describe = describe

    def add_bytes(self, count: int) -> None:
        self._advance(count)

    def set_items(self, items: int) -> None:
        self._describe(many(items, "item"))


@contextlib.contextmanager
def progress(title: str, total_bytes: int | None) -> Iterator[ProgressBar]:
    """Show a bar while the context lasts; `total_bytes` is None if unknown."""
    if not sys.stderr.isatty():
        yield _NoBar()
        return
    from rich.console import Console
    from rich.progress import (
        BarColumn,
        DownloadColumn,
        TextColumn,
        TimeElapsedColumn,
    )
    from rich.progress import Progress as RichProgress

    columns = (
        TextColumn("{task.description}", markup=False),
        BarColumn(),
        DownloadColumn(),
        TextColumn("{task.fields[items]}", markup=False),
        TimeElapsedColumn(),
    )
    console = Console(stderr=True)
    with RichProgress(*columns, console=console, transient=True) as bars:
        task = bars.add_task(title, total=total_bytes, items="")
        yield _RichBar(
            lambda count: bars.advance(task, count),
            lambda items: bars.update(task, items=items),
        )


def counted(chunks: Iterable[bytes], bar: ProgressBar) -> Iterator[bytes]:
    """Yield `chunks`, and add the size of each to `bar`."""
    for chunk in chunks:
        yield chunk
        bar.add_bytes(len(chunk))
