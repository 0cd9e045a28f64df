"""Finds the pages of the manual, in a wheel or in a clone."""

from pathlib import Path
from typing import Final

_BUNDLED: Final = Path(__file__).with_name("docs")
"""Where `page/build_hook.py` puts the manual in a wheel."""
DOCS: Final = _BUNDLED if _BUNDLED.is_dir() else Path(__file__).parents[3] / "docs"
PARTS: Final = ("guide", "reference")
INDEX: Final = "README"


def page_names() -> list[str]:
    """Return the paths of all pages without `.md`, the guide before the reference."""
    files = (file for part in PARTS for file in sorted((DOCS / part).glob("*.md")))
    return [f"{file.parent.name}/{file.stem}" for file in files]


def find_page(name: str) -> str | None:
    """Return the page that a name such as `search` or `reference/search` means."""
    wanted = "-".join(name.lower().split()).removeprefix("docs/").removesuffix(".md")
    found = (each for each in page_names() if wanted in {each, each.partition("/")[2]})
    return next(found, None)


def markdown_of(page: str) -> str:
    """Return the source of a page."""
    return (DOCS / f"{page}.md").read_text("utf-8")
