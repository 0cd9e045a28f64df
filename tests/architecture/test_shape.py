"""Rules for the source and the tests that no linter checks."""

import ast
import re
from collections.abc import Callable, Iterable, Iterator
from functools import cache
from itertools import chain
from pathlib import Path
from typing import Final

import pytest

REPOSITORY: Final = Path(__file__).parents[2]
SECRETS: Final = {"code", "password", "secret", "ticket", "token", "words"}
"""Names of fields that hold a secret, if they are texts or bytes."""
PUBLIC: Final = {"AnnouncedDevice", "CodedMessage", "Problem", "Remnant"}
"""Structs with such a field that is not secret."""

FUNCTION: Final = (ast.FunctionDef, ast.AsyncFunctionDef)
PACKAGES: Final = (
    "consensus",
    "crdt",
    "daemon",
    "fractality",
    "fractality_client",
    "relay",
    "transport",
)


def sources(*folders: str) -> list[Path]:
    """Return the Python files of `folders`, this repository's own."""
    found = chain.from_iterable((REPOSITORY / each).rglob("*.py") for each in folders)
    return [path for path in found if "node_modules" not in path.parts]


def faults(
    folders: Iterable[str], find: Callable[[ast.Module], list[str]]
) -> dict[str, list[str]]:
    """Return what `find` objects to, by file; files without a fault are left out."""
    found = {path: find(tree(path)) for path in sources(*folders)}
    return {
        str(p.relative_to(REPOSITORY)): names for p, names in found.items() if names
    }


@cache
def tree(path: Path) -> ast.Module:
    """Return the syntax tree of a file."""
    return ast.parse(path.read_bytes())


@pytest.fixture(scope="module", autouse=True)
def _trees_forgotten() -> Iterator[None]:
    """Free the trees after the last test."""
    yield
    tree.cache_clear()


def statements(node: ast.AST) -> Iterator[ast.AST]:
    """Yield all statements in a node; `ast.walk` would visit each expression, too."""
    for field in ("body", "orelse", "finalbody", "handlers", "cases"):
        for each in getattr(node, field, ()):
            yield each
            yield from statements(each)


def functions(module: ast.Module) -> Iterator[ast.FunctionDef | ast.AsyncFunctionDef]:
    """Yield every function of a module."""
    return (node for node in statements(module) if isinstance(node, FUNCTION))


def classes(module: ast.Module) -> Iterator[ast.ClassDef]:
    """Yield every class of a module."""
    return (node for node in statements(module) if isinstance(node, ast.ClassDef))


def test_a_test_states_its_law() -> None:
    """Every test has a docstring."""

    def lawless(module: ast.Module) -> list[str]:
        tests = (f for f in functions(module) if f.name.startswith("test_"))
        return [each.name for each in tests if not ast.get_docstring(each)]

    assert faults(["tests"], lawless) == {}


def test_no_text_is_read_or_written_in_the_encoding_of_the_machine() -> None:
    """On Windows that is a code page, which lacks most letters."""

    def lacks_encoding(call: ast.Call) -> bool:
        called = ast.unparse(call.func)
        name = called.rpartition(".")[2]
        named = {each.arg for each in call.keywords}
        mode = {each.value for each in call.args if isinstance(each, ast.Constant)}
        is_text = (
            (name, len(call.args)) in {("read_text", 0), ("write_text", 1)}
            or (name in {"open", "fdopen"} and mode & {"r", "w", "a", "x", "r+", "w+"})
            or (called == "open" and len(call.args) == 1)
            or (called.startswith("subprocess.") and "text" in named)
        )
        return bool(is_text) and "encoding" not in named

    def careless(module: ast.Module) -> list[str]:
        calls = (each for each in ast.walk(module) if isinstance(each, ast.Call))
        return [ast.unparse(each) for each in calls if lacks_encoding(each)]

    assert faults(set(PACKAGES) - {"relay"}, careless) == {}


def test_a_struct_with_a_secret_does_not_show_it() -> None:
    """It is `Confidential`, so neither `repr` nor `rich` prints its fields."""

    def talkative(module: ast.Module) -> list[str]:
        return [
            each.name
            for each in classes(module)
            if {"msgspec.Struct", "Request"} & {ast.unparse(b) for b in each.bases}
            and "Confidential" not in map(ast.unparse, each.bases)
            and each.name not in PUBLIC
            and any(map(is_secret, each.body))
        ]

    assert faults(PACKAGES, talkative) == {}


def is_secret(statement: ast.stmt) -> bool:
    """Whether a statement of a class declares a field with a secret."""
    return (
        isinstance(statement, ast.AnnAssign)
        and ast.unparse(statement.target) in SECRETS
        and re.search(r"\b(str|bytes)\b", ast.unparse(statement.annotation)) is not None
    )


def test_one_package_knows_the_system() -> None:
    """Nobody else asks which system this is, or calls what works on some only."""
    theirs = re.compile(
        r"sys\.platform|os\.name|platform\.(system|uname)|(has|get)attr\((os|socket)\b"
        r"|\bos\.(open|kill|fsync|pread|pwrite)\(|SO_REUSEADDR|add_signal_handler"
        r"|create_subprocess_|/proc/"
    )
    allowed = ("fractality_client/platform/", "relay/")
    found = {
        name: match[0]
        for path in sources(*PACKAGES)
        if not (name := path.relative_to(REPOSITORY).as_posix()).startswith(allowed)
        and (match := theirs.search(path.read_text(encoding="utf-8")))
    }
    assert found == {}
