"""A benchmark that needs public data says where to get it."""

import importlib
import re
import sys
from pathlib import Path

import pytest

BENCH = Path(__file__).parents[2] / "bench"
SOURCES = {
    "cells": ("openData", "task-specific-datasets", "oos-eval", "KPA_2021"),
    "collective_map": ("openData", "task-specific-datasets", "oos-eval", "KPA_2021"),
    "land": ("openData", "task-specific-datasets", "oos-eval"),
    "languages": ("mainlp/xsid",),
    "opinions": ("KPA_2021", "openData"),
    "quality": ("task-specific-datasets", "openData"),
    "real_input": ("foambubble/foam", "openData"),
    "resonance": ("task-specific-datasets", "oos-eval", "openData"),
    "twelve": ("openData",),
}


@pytest.mark.parametrize("name", SOURCES)
@pytest.mark.parametrize("arguments", [["--help"], [], ["missing"], ["."]])
def test_the_help_and_the_error_give_the_address(
    name, arguments, tmp_path, monkeypatch, capsys
):
    """Without data it fails, and names the address of each data set that it reads."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "argv", [name, *arguments])

    with pytest.raises(SystemExit) as ended:
        importlib.import_module(f"bench.{name}").main()

    said = f"{capsys.readouterr().out} {ended.value.code}"
    addresses = " ".join(re.findall(r"https://\S+", said))
    assert [each for each in SOURCES[name] if each not in addresses] == []
    assert bool(ended.value.code) == (arguments != ["--help"])


def test_no_benchmark_names_a_folder_outside_the_repository():
    """A reader has no such folder."""
    outside = [each.name for each in BENCH.rglob("*.py") if '"../' in each.read_text()]

    assert outside == []
