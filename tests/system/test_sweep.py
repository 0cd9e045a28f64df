"""The routes that the sweep asks exist, and its table marks the gaps."""

from bench.sweep import reads
from bench.sweep.device import SweptDevice
from bench.sweep.parts import first_reading
from bench.sweep.scene import SweepScene
from bench.sweep.table import print_comparison
from bench.sweep.timing import StepTiming, SweepStep, bulk_step
from bench.sweep.vaults import copy_vaults


def test_the_reading_steps_of_the_api_succeed(tmp_path):
    """Nothing is timed. A step raises if its route refuses the request."""
    (tmp_path / "vault").mkdir()
    (tmp_path / "vault/Barn.md").write_text("Beside the [[Mill 1]].\n")
    tenth, _ = copy_vaults(tmp_path / "vault", tmp_path)
    scene = SweepScene(SweptDevice(tmp_path / "home"), tenth)
    scene.device.start()
    try:
        first_reading(scene).act()
        for step in reads.api_steps(scene):
            step.act()
    finally:
        scene.device.stop()


def test_the_table_marks_slow_growing_and_failed_steps(capsys):
    """A bulk step may take long, and grow as its job does."""
    show, export = SweepStep("show", print), bulk_step("export", print)

    def timings(ms):
        return {each.name: StepTiming(each, ms, ms, ms) for each in (show, export)}

    failures = print_comparison(timings(30), timings(300) | {"undo": "refused"})

    rows = {e.split()[0]: e for e in capsys.readouterr().out.splitlines() if e}
    assert rows["show"].endswith("SLOW GROWS")
    assert rows["export"].endswith("10.0")
    assert (failures, rows["FAILED"]) == (1, "FAILED undo: refused")
