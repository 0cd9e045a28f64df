"""The demonstration's screen shows what it is told, and lines where there is none."""

import io

import pytest
from rich.console import Console
from rich.live import Live

from daemon.cli.demo_screen import LiveScreen, open_screen
from daemon.demo.sight import DemoConsensus, DemoScreen, DeviceView, TownView

RESULT = "0123456789abcdef"


def device(title: str, result: str = RESULT, *, is_paused: bool = False) -> DeviceView:
    return DeviceView(title, is_paused, 3, "d" * 20, 5, "f" * 64, result)


VIEW = TownView(
    [
        device("Ada's laptop"),
        device("Ben's laptop", is_paused=True),
        device("Chloe's laptop", "fedcba9876543210"),
    ],
    [
        DemoConsensus("Tear it down", "consensus", 4, 0.89, 2, 1),
        DemoConsensus("A long label " * 20, "emerging", 3, 0.8, 0, 0),
    ],
    "Ada's laptop",
)


def play(shown: DemoScreen) -> None:
    shown.begin_part("They begin")
    shown.add_line("Ada: \x1b[31mred")
    shown.show(VIEW)
    shown.begin_part("They go on")


def assert_told(text: str) -> None:
    for each in ("They go on", "Ada's laptop", "Ben's laptop (offline)", "01234567"):
        assert each in text
    assert "fedcba98" in text
    assert "Tear it down" in text
    assert "3 (emerging)" in text
    assert "\\x1b[31mred" in text


def test_lines_tell_all(capsys: pytest.CaptureFixture[str]) -> None:
    """Without a screen each part ends with tables; the terminal is not rewritten."""
    with open_screen(is_terminal=False) as shown:
        play(shown)

    text = capsys.readouterr().out
    assert_told(text)
    assert "They begin" in text
    assert "\x1b" not in text


@pytest.mark.parametrize("size", [(80, 30), (100, 40)])
def test_a_screen_holds_all(size: tuple[int, int]) -> None:
    """Figures are whole, labels give way, and no line is longer than the screen."""
    width, height = size
    out = io.StringIO()
    console = Console(
        file=out, width=width, height=height, color_system=None, legacy_windows=False
    )
    live = Live(console=console, auto_refresh=False)
    shown = LiveScreen(live)
    play(shown)
    for number in range(100):
        shown.add_line(f"line {number}")

    console.print(live.renderable)

    lines = out.getvalue().splitlines()
    assert_told(out.getvalue().replace("line 99", "\\x1b[31mred"))
    assert lines[-1] == "line 99"
    assert len(lines) <= height
    assert max(map(len, lines)) <= width
    assert "A long label" in out.getvalue()
    assert "…" in out.getvalue()


def test_one_result_is_told_from_several() -> None:
    """All is one when sets and results are."""
    assert not VIEW.is_same_everywhere
    assert VIEW.result_count == 2
    assert TownView([device("a"), device("b")]).is_same_everywhere
