"""The web app ships the licence of each library in it."""

import re
from pathlib import Path

import pytest

from daemon.api.page import SITE

SOURCES = Path(__file__).parents[2] / "page" / "src"
IMPORT = re.compile(r'(?m)^import (?!type )[^;"]*"((?:@[\w-]+/)?\w[\w.-]*)["/]')


def is_part_of(app, folder):
    """Whether all imports of a folder of sources are in an app."""
    return folder == app or (app != "guest" and folder not in {"phone", "guest"})


@pytest.mark.parametrize(
    "app", ["", "phone", "guest"], ids=["computer", "phone", "guest"]
)
def test_each_imported_package_has_its_licence_text(app):
    """That includes those of workers, which are bundled separately."""
    imported = {
        package
        for path in SOURCES.rglob("*.ts*")
        if not path.name.endswith(".test.ts") and is_part_of(app, path.parent.name)
        for package in IMPORT.findall(path.read_text("utf-8"))
    }
    lines = (SITE / app / "files" / "licences.txt").read_text("utf-8").splitlines()

    assert "preact" in imported
    assert imported - set(lines) == set()
