"""Shows the demonstration: as one live screen on a terminal, else as plain lines."""

import time
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Final

import click

from daemon.cli.text import cut, safe_line, width
from daemon.demo.sight import DemoConsensus, DemoScreen, DeviceView, TownView

if TYPE_CHECKING:
    from rich.console import RenderableType
    from rich.live import Live
    from rich.table import Table

_HASH_CHARACTERS: Final = 8
_LINES: Final = 8
"""Number of the newest lines that the screen shows, if they fit."""
_FIGURES_WIDTH: Final = 48
"""Columns that the figures of a consensus node take beside its label."""
_LABEL_WIDTH: Final = 72
_COLOURS: Final = ("green", "yellow", "magenta", "cyan", "blue", "red")
_DEVICE_TITLES: Final = ("device", "notes", "graph", "published", "set", "result")
_NODE_TITLES: Final = ("topic", "people", "score", "for", "against")


class PlainScreen:
    """Prints each event as a line, and tables at the end of each part."""

    def __init__(self) -> None:
        self._started = time.monotonic()
        self._view: TownView | None = None

    def begin_part(self, title: str) -> None:
        self.close()
        elapsed = time.monotonic() - self._started
        click.echo(f"\n[{elapsed:3.0f} s] {title}")

    def add_line(self, text: str) -> None:
        click.echo(f"  {safe_line(text)}")

    def show(self, view: TownView) -> None:
        self._view = view

    def close(self) -> None:
        """Print the last view as tables."""
        view, self._view = self._view, None
        if view is None:
            return
        _lines(_DEVICE_TITLES, [_device_cells(each) for each in view.devices])
        if view.nodes:
            click.echo(f"  Computed by {view.computed_by}:")
            _lines(
                _NODE_TITLES, [_node_cells(each, _LABEL_WIDTH) for each in view.nodes]
            )


class LiveScreen:
    """Redraws one screen whenever something changes."""

    def __init__(self, live: Live) -> None:
        self._live = live
        self._started = time.monotonic()
        self._title = ""
        self._lines: deque[str] = deque(maxlen=_LINES)
        self._view = TownView(())

    def begin_part(self, title: str) -> None:
        self._title = title
        self._draw()

    def add_line(self, text: str) -> None:
        self._lines.append(safe_line(text))
        self._draw()

    def show(self, view: TownView) -> None:
        self._view = view
        self._draw()

    def _draw(self) -> None:
        from rich.console import Group
        from rich.text import Text

        elapsed = time.monotonic() - self._started
        room = self._live.console.size
        devices, nodes = self._view.devices, self._view.nodes
        parts: list[RenderableType] = [
            Text(f"{self._title}   {elapsed:.0f} s", "bold", no_wrap=True),
            _device_table(devices),
        ]
        taken = 5 + len(devices)
        if nodes:
            parts.append(_node_table(nodes, max(20, room.width - _FIGURES_WIDTH)))
            taken += 4 + len(nodes)
        lines = list(self._lines)[-max(1, room.height - taken) :]
        parts += [Text(each, "dim", no_wrap=True) for each in lines]
        self._live.update(Group(*parts), refresh=True)


@contextmanager
def open_screen(*, is_terminal: bool) -> Iterator[DemoScreen]:
    """Return a live screen for a terminal, and plain lines for a file or a pipe."""
    if not is_terminal:
        plain = PlainScreen()
        try:
            yield plain
        finally:
            plain.close()
        return
    from rich.console import Console
    from rich.live import Live

    with Live(console=Console(), auto_refresh=False) as live:
        yield LiveScreen(live)


def _device_table(devices: Sequence[DeviceView]) -> Table:
    """Return the table of devices; equal values in a column have the same colour."""
    from rich.text import Text

    table = _table(_DEVICE_TITLES)
    colours: dict[str, str] = {}
    for device in devices:
        title, *cells = _device_cells(device)
        shown = [Text(title, "dim" if device.is_paused else "")]
        for name, cell in zip(_DEVICE_TITLES[1:], cells, strict=True):
            known = f"{name} {cell}"
            colour = colours.setdefault(known, _COLOURS[_count(colours, name)])
            shown.append(Text(cell, "" if cell.isdecimal() else colour))
        table.add_row(*shown)
    return table


def _count(colours: Mapping[str, str], name: str) -> int:
    """Return the index of the colour for the next new value of a column."""
    return sum(known.startswith(f"{name} ") for known in colours) % len(_COLOURS)


def _node_table(nodes: Sequence[DemoConsensus], label_width: int) -> Table:
    table = _table(_NODE_TITLES)
    for node in nodes:
        style = "" if node.status == "consensus" else "dim"
        table.add_row(*_node_cells(node, label_width), style=style)
    return table


def _table(titles: Sequence[str]) -> Table:
    from rich.box import SIMPLE_HEAD
    from rich.table import Table

    table = Table(box=SIMPLE_HEAD, pad_edge=False, padding=(0, 2, 0, 0))
    for number, title in enumerate(titles):
        table.add_column(title, justify="right" if number else "left", no_wrap=True)
    return table


def _device_cells(device: DeviceView) -> tuple[str, ...]:
    return (
        safe_line(device.title) + (" (offline)" if device.is_paused else ""),
        str(device.thoughts),
        safe_line(device.digest[:_HASH_CHARACTERS]),
        str(device.contributions),
        safe_line(device.fingerprint[:_HASH_CHARACTERS]),
        safe_line(device.result[:_HASH_CHARACTERS]),
    )


def _node_cells(node: DemoConsensus, label_width: int) -> tuple[str, ...]:
    return (
        cut(safe_line(node.label), label_width),
        str(node.authors) + ("" if node.status == "consensus" else " (emerging)"),
        f"{node.resonance:.2f}",
        str(node.affirm or ""),
        str(node.dissent or ""),
    )


def _lines(titles: Sequence[str], rows: Sequence[Sequence[str]]) -> None:
    """Print a table: the first column aligned to the left, the others to the right."""
    room = [max(map(width, cells)) for cells in zip(titles, *rows, strict=True)]
    for row in (titles, *rows):
        first, *others = zip(row, room, strict=True)
        cells = [cell + " " * (space - width(cell)) for cell, space in (first,)]
        cells += [" " * (space - width(cell)) + cell for cell, space in others]
        click.echo("    " + "  ".join(cells).rstrip())
