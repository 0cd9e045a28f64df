"""Linux tells by its power supplies whether the machine runs on its battery."""

import sys

import pytest

BATTERY = {"type": "Battery", "status": "Discharging"}


@pytest.mark.skipif(sys.platform != "linux", reason="reads the files of Linux")
@pytest.mark.parametrize(
    ("supplies", "expected"),
    [
        ([], False),
        ([BATTERY], True),
        ([BATTERY, {"type": "Mains", "online": "0"}], True),
        ([BATTERY, {"type": "USB", "online": "1"}], False),
        ([{"type": "Battery", "status": "Not charging"}], False),
        ([BATTERY | {"scope": "Device"}], False),
    ],
)
def test_only_an_unplugged_system_battery_counts(supplies, expected, tmp_path):
    """A desktop with a wireless mouse is not on battery."""
    from fractality_client.platform import linux

    for number, files in enumerate(supplies):
        (tmp_path / f"supply{number}").mkdir()
        for name, content in files.items():
            (tmp_path / f"supply{number}" / name).write_text(f"{content}\n")

    assert linux._is_discharging(tmp_path) == expected  # noqa: SLF001  # takes the folder
