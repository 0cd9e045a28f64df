"""What the documents say about the project is so."""

import ast
import importlib
import re
from collections import Counter
from collections.abc import Iterator
from itertools import chain
from pathlib import Path
from typing import Final

import pytest
from click import Context

from daemon.cli.root import cli

REPOSITORY: Final = Path(__file__).parents[2]
README: Final = REPOSITORY / "README.md"
PAGES: Final = sorted(
    chain(REPOSITORY.glob("*.md"), REPOSITORY.glob("docs/**/*.md")),
)
PACKAGES: Final = ("consensus", "crdt", "daemon", "relay", "transport")
TOUR: Final = (REPOSITORY / "docs" / "architecture.md").read_text()
COMMAND: Final = re.compile(
    r"""(?:^\ *(?:\$\ )?|`|\$\()fractality           # at a prompt, quoted or in $( )
        (?:\ --(?:home\ \S+|json))*                  # options of all commands
        \ ([a-z][a-z-]*)(?:[\ `'")]|$)""",
    re.MULTILINE | re.VERBOSE,
)
LIMIT: Final = re.compile(r"^\| `([A-Z_]+)` \| (-?\d[\d,]*)\b", re.MULTILINE)


def named(path: Path) -> str:
    """Return how a test on `path` is called."""
    return str(path.relative_to(REPOSITORY))


def links(page: Path) -> Iterator[tuple[Path, str]]:
    """Yield (file, heading or empty) of every link to a file of the repository."""
    prose = re.sub(r"```.*?```|`[^`\n]*`", "", page.read_text(), flags=re.DOTALL)
    for target in re.findall(r"\[[^\]]*\]\(([^)\s]+)\)", prose):
        if not re.match(r"[a-z]+:", target):
            path, _, heading = target.partition("#")
            yield ((page.parent / path).resolve() if path else page), heading


def anchors(page: Path) -> set[str]:
    """Return what a link may add to a page behind `#`, as GitHub makes it."""
    titles = re.findall(r"^#+ (.+)$", page.read_text(), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-") for title in titles}


@pytest.mark.parametrize("page", PAGES, ids=named)
def test_links_lead_somewhere(page: Path) -> None:
    """Every relative link names a file of the repository, and a heading of it."""
    for path, heading in links(page):
        assert path.exists(), path
        assert not heading or heading in anchors(path), (path, heading)


def test_every_page_is_linked() -> None:
    """From the README every page of docs/ can be reached."""
    reached: set[Path] = set()
    waiting = {README}
    while waiting:
        page = waiting.pop()
        reached.add(page)
        found = {path for path, _ in links(page) if path.suffix == ".md"}
        waiting |= found - reached

    assert {page for page in PAGES if "docs" in page.parts} <= reached


def test_the_guide_is_short_and_needs_no_internals() -> None:
    """It can be read in an evening, and links only to what a wheel has."""
    guide = sorted(REPOSITORY.glob("docs/guide/*.md"))
    folders = {path.parent.name for page in guide for path, _ in links(page)}

    assert folders == {"guide", "pictures", "reference"}
    assert sum(len(page.read_text().split()) for page in guide) < 23_000


@pytest.mark.parametrize("page", PAGES, ids=named)
def test_commands_exist(page: Path) -> None:
    """Every `fractality X` that a page shows is a command."""
    assert set(COMMAND.findall(page.read_text())) <= set(
        cli.list_commands(Context(cli))
    )


def test_the_readme_shows_commands() -> None:
    """The pattern by which commands are found finds those of the first steps."""
    assert {"run", "folder", "pair", "join"} <= set(COMMAND.findall(README.read_text()))


def test_make_knows_what_is_asked_of_it() -> None:
    """Every `make X` that a page shows is a target of the Makefile."""
    makefile = (REPOSITORY / "Makefile").read_text()
    targets = set(re.findall(r"^([a-z]+):", makefile, re.MULTILINE))

    for page in PAGES:
        shown = re.findall(r"(?:^    |`)make ([a-z]+)", page.read_text(), re.MULTILINE)
        assert set(shown) <= targets, page


@pytest.mark.parametrize("package", PACKAGES)
def test_the_tour_draws_every_room(package: str) -> None:
    """architecture.md has each room of a package on its floors."""
    floors = TOUR.split("## Packages")[1].split("## ")[0]
    folders = (each.parent for each in (REPOSITORY / package).glob("*/__init__.py"))

    assert {each.name for each in folders} <= set(re.findall(r"\w+", floors))


@pytest.mark.parametrize("package", PACKAGES)
def test_a_room_says_what_lives_there(package: str) -> None:
    """The docstring of each room names files to read first, and these are there."""
    for path in (REPOSITORY / package).rglob("__init__.py"):
        docstring = ast.get_docstring(ast.parse(path.read_text())) or ""
        first = re.findall(r"`([\w.]+)`", re.split(r"Read\s+first: ", docstring)[-1])
        assert first, path
        for name in first:
            assert path.parent.joinpath(*name.split(".")).with_suffix(".py").exists()


def test_the_tour_names_files_that_exist() -> None:
    """Every file of the tour is there, from the top or from its package on."""
    tops = [REPOSITORY, *(REPOSITORY / package for package in PACKAGES)]
    for path in re.findall(r"\b(?:\w+/)+\w+\.(?:md|py)\b", TOUR):
        assert any((top / path).exists() for top in (*tops, REPOSITORY / "docs")), path


def test_limits_are_those_of_the_code() -> None:
    """The value of each limit in a table of a protocol is that of a constant."""
    constants = constants_by_name()
    rows = [
        (page.name, name, int(value.replace(",", "")))
        for page in (REPOSITORY / "docs" / "protocol").glob("*.md")
        for name, value in LIMIT.findall(page.read_text())
    ]

    assert len(rows) > 100
    for page, name, value in rows:
        modules = map(importlib.import_module, constants[name])
        assert value in {getattr(each, name) for each in modules}, (page, name)


def constants_by_name() -> dict[str, list[str]]:
    """Return the modules that define each constant of the packages."""
    found: dict[str, list[str]] = {}
    for path in chain.from_iterable((REPOSITORY / p).rglob("*.py") for p in PACKAGES):
        module = ".".join(path.relative_to(REPOSITORY).with_suffix("").parts)
        for name in re.findall(r"^([A-Z_]+): Final", path.read_text(), re.MULTILINE):
            found.setdefault(name, []).append(module)
    return found


def test_decisions_have_one_shape() -> None:
    """A decision tells its context, what was decided, and what follows.

    It has a part for measurements only if something was measured.
    """
    for page in (REPOSITORY / "docs" / "decisions").glob("*.md"):
        titles = re.findall(r"^## (.+)$", page.read_text(), re.MULTILINE)
        assert titles in (
            ["Context", "Decision", "Consequences"],
            ["Context", "Decision", "Measured", "Consequences"],
        ), page


def test_the_tour_lists_every_decision() -> None:
    """architecture.md links to each page of docs/decisions."""
    linked = {path for path, _ in links(REPOSITORY / "docs" / "architecture.md")}

    assert set((REPOSITORY / "docs" / "decisions").glob("*.md")) <= linked


def test_the_glossary_is_short_and_defines_each_term_once() -> None:
    """It has at most 90 terms, counting each term of a row, and none twice."""
    glossary = (REPOSITORY / "docs" / "reference" / "glossary.md").read_text()
    cells = re.findall(r"^\| ([^|]+) \|", glossary, re.MULTILINE)
    terms = Counter(
        term for cell in cells if cell != "term" for term in cell.lower().split(", ")
    )

    assert 0 < terms.total() <= 90
    assert [term for term, count in terms.items() if count > 1] == []


def test_troubleshooting_quotes_real_messages() -> None:
    """Each symptom in quotes is in the source, apart from the numbers in it."""
    page = (REPOSITORY / "docs" / "guide" / "troubleshooting.md").read_text()
    quoted = re.findall(r'^\| [^|"]*"([^"]+)"', page, re.MULTILINE)
    packages = ("daemon", "fractality_client", "transport")
    patterns = [*(f"{each}/**/*.py" for each in packages), "page/src/**/*.ts"]
    files = chain.from_iterable(map(REPOSITORY.glob, patterns))
    # Join string literals that continue on the next line.
    source = re.sub(r'"\n\s*f?"', "", "".join(path.read_text() for path in files))

    assert quoted
    parts = [part for each in quoted for part in re.split(r"\d+", each)]
    assert [part for part in parts if part not in source] == []


def test_the_manual_calls_releases_by_version() -> None:
    """The commit of a release appears once, in the table of releases."""
    manual = [README, REPOSITORY / "CHANGELOG.md", *REPOSITORY.glob("docs/[gr]*/*.md")]
    commits = [each.name for each in (REPOSITORY / "tests/vectors/releases").iterdir()]

    assert commits
    for commit in commits:
        found = [
            page.name for page in manual for _ in re.findall(commit, page.read_text())
        ]
        assert found == ["compatibility.md"], commit
