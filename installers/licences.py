"""Collects the licence texts of a package's contents in its folder `licences`."""

import json
import re
import shutil
from importlib.metadata import distributions
from pathlib import Path
from typing import Final

from installers.project import SOURCES, BuildError

_LICENCE_FILE: Final = re.compile(r"licen[cs]e|copying|notice|/sboms/", re.IGNORECASE)


def collect(prefix: Path, site_packages: Path) -> None:
    """Copy the texts of each conda package and wheel to a folder with its name.

    Raises `BuildError` for one that has no text and no entry in notices.txt.
    """
    for file in prefix.glob("conda-meta/*.json"):
        record = json.loads(file.read_bytes())
        folder = Path(record["extracted_package_dir"], "info/licenses")
        texts = {str(each.relative_to(folder)): each for each in folder.rglob("*")}
        _copy(prefix, record["name"], record["version"], texts)
    for wheel in distributions(path=[str(site_packages)]):
        texts = {
            re.sub(r".*\.dist-info/(licenses/)?", "", str(each)): site_packages / each
            for each in wheel.files or ()
            if _LICENCE_FILE.search(str(each)) and each.suffix != ".py"
        }
        _copy(prefix, wheel.name, wheel.version, texts)


def _copy(prefix: Path, name: str, version: str, texts: dict[str, Path]) -> None:
    if not texts and f"\n{name}:" not in (SOURCES / "notices.txt").read_text("utf-8"):
        raise BuildError(
            f"{name} has no licence text: add it to installers/notices.txt."
        )
    for path, source in texts.items():
        if source.is_file():
            copy = prefix / "licences" / f"{name}-{version}" / path
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(source, copy)
