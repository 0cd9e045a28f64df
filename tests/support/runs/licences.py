"""Reads the licences of installed dependencies, and those that the manual lists."""

import re
import tomllib
from importlib import metadata
from pathlib import Path

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

REPOSITORY = Path(__file__).parents[3]
PROJECT = tomllib.loads((REPOSITORY / "pyproject.toml").read_text())["project"]
PAGE = (REPOSITORY / "docs" / "reference" / "licences.md").read_text(encoding="utf-8")

PERMISSIVE = {
    "0BSD",
    "Apache-2.0",
    "Apache-2.0 WITH LLVM-exception",
    "BSD",
    "BSD-2-Clause",
    "BSD-3-Clause",
    "BSL-1.0",
    "CC0-1.0",
    "CNRI-Python",
    "ISC",
    "MIT",
    "MIT-0",
    "PSF-2.0",
    "Zlib",
}
SPELLINGS = {
    "Apache 2.0": "Apache-2.0",
    "Apache 2.0 License": "Apache-2.0",
    "Apache Software License": "Apache-2.0",
    "BSD License": "BSD",
    "ISC License (ISCL)": "ISC",
    "MIT License": "MIT",
    "MIT License, Apache License, Version 2.0": "MIT OR Apache-2.0",
    "Mozilla Public License 2.0 (MPL 2.0)": "MPL-2.0",
    "Python Software Foundation License": "PSF-2.0",
}
"""Metadata from before PEP 639 has no SPDX expression."""
READ_FROM_THE_PACKAGE = {
    "apsw-sqlite3mc": "Zlib AND MIT",  # its metadata says "OSI Approved"
    "colorama": "BSD-3-Clause",
    "pywin32": "PSF-2.0 AND LGPL-2.1",
    "pywin32-ctypes": "BSD-3-Clause",
}
"""Packages whose metadata does not say it, or that are installed only on Windows."""
SYSTEMS = (
    {"sys_platform": "linux", "platform_system": "Linux", "os_name": "posix"},
    {"sys_platform": "darwin", "platform_system": "Darwin", "os_name": "posix"},
    {"sys_platform": "win32", "platform_system": "Windows", "os_name": "nt"},
)


def declared(*extras):
    """Return the requirements of the program with these extras."""
    optional = [PROJECT["optional-dependencies"][extra] for extra in extras]
    lists = (PROJECT["dependencies"], *optional)
    return [Requirement(each) for lines in lists for each in lines]


def dependencies(*extras):
    """Return the names of all that is installed with the program, on any system."""
    seen, waiting = set(), declared(*extras)
    while waiting:
        requirement = waiting.pop()
        name = canonicalize_name(requirement.name)
        for extra in ("", *requirement.extras):
            if (name, extra) not in seen and name not in READ_FROM_THE_PACKAGE:
                waiting += _requirements(name, extra)
            seen.add((name, extra))
    return {name for name, _ in seen}


def _requirements(name, extra):
    return [
        each
        for each in map(Requirement, metadata.requires(name) or ())
        if each.marker is None
        or any(each.marker.evaluate({**system, "extra": extra}) for system in SYSTEMS)
    ]


def licence_of(name):
    """Return an SPDX expression, or whatever else the metadata says."""
    if name in READ_FROM_THE_PACKAGE:
        return READ_FROM_THE_PACKAGE[name]
    fields = metadata.metadata(name)
    if expression := fields.get("License-Expression"):
        return expression
    names = [
        each.rpartition(" :: ")[2]
        for each in fields.get_all("Classifier", ())
        if each.startswith("License :: ")
    ] or [fields.get("License", "unknown")]
    return " AND ".join(SPELLINGS.get(each, each) for each in names)


def is_permissive(expression):
    """Whether all licences in an expression are, even those that are alternatives."""
    terms = re.split(r" (?:AND|OR) ", re.sub(r"[()]", "", expression))
    return PERMISSIVE.issuperset(terms)


def not_permissive(licences):
    return {name: each for name, each in licences.items() if not is_permissive(each)}


def listed(heading):
    """Return the licences by name, from the table under a heading of the page."""
    section = PAGE.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
    rows = re.findall(r"^\| (`.+?`) \| (.+?) \|", section, re.MULTILINE)
    return {name: each for names, each in rows for name in re.findall("`(.+?)`", names)}
