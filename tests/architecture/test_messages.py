"""The daemon's messages have codes, and each language of the web app has all codes."""

import ast
import re
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from string import Formatter

import pytest

REPOSITORY = Path(__file__).parents[2]
PACKAGES = ("consensus", "crdt", "daemon", "fractality_client", "transport")
TABLES = sorted(
    path for path in REPOSITORY.glob("page/src/texts/??.ts") if path.stem != "en"
)
CODE = r"[a-z_]+(?:\.[a-z0-9_]+)+"
ENTRY = re.compile(rf"""^ +"({CODE})":\s+(".*"|'.*'),$""", re.MULTILINE)
ANSWERED = {"EmbeddingError", "ProblemError", "RefusedError", "StoreError"}
"""The errors whose text the API sends, with their subclasses."""
BEFORE_THE_API = {"KeyUnavailableError", "NewerStoreError", "OlderStoreError"}
"""These end the start of the daemon."""
NOT_IN_THE_API = (
    "consensus/guests/verify.py",
    "consensus/rule/",
    "consensus/verify.py",
    "crdt/replica/migrations/upgrading.py",
    "crdt/store/key_sources.py",
    "crdt/store/migrations/legacy_store.py",
    "daemon/cli/",
    "daemon/client.py",
    "daemon/core/home/home.py",
    "daemon/core/home/passphrases.py",
    "daemon/core/home/setup.py",
    "daemon/core/home/migrations/upgrade.py",
    "daemon/system/doctor/doctor.py",
    "daemon/notes/imports/packing/folder.py",
    "daemon/system/system_service/",
    "daemon/wiring/setup_server.py",
    "fractality_client/",
)
"""Code whose errors only the command line shows."""


class Sources:
    """What the source files say about messages; each is parsed once."""

    def __init__(self):
        self.messages = []
        self.bases = {}
        self.plain = []
        for package in PACKAGES:
            for path in (REPOSITORY / package).rglob("*.py"):
                self._read(path.relative_to(REPOSITORY).as_posix(), path.read_bytes())

    def _read(self, path, source):
        nodes = list(ast.walk(ast.parse(source)))
        texts = {name for node in nodes for name in names_of_plain_text(node)}
        for node in nodes:
            if isinstance(node, ast.ClassDef):
                self.bases[node.name] = [ast.unparse(each) for each in node.bases]
            elif isinstance(node, ast.Call) and isinstance(node.func, ast.Name):
                called, place = node.func.id, f"{path}:{node.lineno}"
                if called == "Message":
                    self.messages.append((place, node))
                elif called.endswith("Error") and has_plain_text(node, texts):
                    self.plain.append((place, called))

    def ancestors(self, name):
        bases = self.bases.get(name, ())
        return {name}.union(*(self.ancestors(each) for each in bases if each != name))

    def templates(self):
        found = defaultdict(set)
        for _, call in self.messages:
            code, template = map(ast.literal_eval, call.args)
            found[code].add(template)
        return found


def is_plain_text(node):
    return isinstance(node, ast.JoinedStr) or (
        isinstance(node, ast.Constant) and isinstance(node.value, str)
    )


def names_of_plain_text(node) -> Iterator[tuple[str, int | None]]:
    """Yield a constant that is given a text, or a variable with the line of its use."""
    if isinstance(node, ast.AnnAssign) and is_plain_text(node.value):
        yield ast.unparse(node.target), None
    elif isinstance(node, ast.Assign) and is_plain_text(node.value):
        yield ast.unparse(node.targets[0]), node.end_lineno + 1


def has_plain_text(call, texts):
    at = 1 if call.func.id in {"InvalidError", "ProblemError"} else 0
    return any(
        is_plain_text(text)
        or {(ast.unparse(text), None), (ast.unparse(text), call.lineno)} & texts
        for text in call.args[at : at + 1]
    )


def placeholders(template):
    parts = Formatter().parse(template)
    return {(name, form) for _, name, form, _ in parts if name is not None}


@pytest.fixture(scope="module")
def sources():
    return Sources()


def test_a_code_has_one_english_text(sources):
    """A message that stands in two places is the same in both."""
    templates = sources.templates()

    assert [code for code in templates if not re.fullmatch(CODE, code)] == []
    assert {code: each for code, each in templates.items() if len(each) > 1} == {}


def test_the_values_of_a_message_are_those_in_its_text(sources):
    """So they tell no more than the text, and none is missing in a rare error."""
    wrong = []
    for place, call in sources.messages:
        found = placeholders(ast.literal_eval(call.args[1]))
        names, forms = {name for name, _ in found}, {form for _, form in found}
        if names != {each.arg for each in call.keywords} or forms - {"", ","}:
            wrong.append(place)

    assert wrong == []


def test_an_error_that_the_api_answers_with_has_a_code(sources):
    """It is raised with a `Message`, and not with a plain text."""
    assert [
        place
        for place, error in sources.plain
        if sources.ancestors(error) & ANSWERED
        and not sources.ancestors(error) & BEFORE_THE_API
        and not place.startswith(NOT_IN_THE_API)
    ] == []


@pytest.mark.parametrize("table", TABLES, ids=lambda path: path.stem)
def test_a_language_has_each_message_with_its_placeholders(sources, table):
    """No code lacks an entry, and no entry lacks a code."""
    section = table.read_text("utf-8").partition("export const messages")[2]
    translated = {code: ast.literal_eval(text) for code, text in ENTRY.findall(section)}
    english = {code: min(each) for code, each in sources.templates().items()}

    assert sorted(english.keys() - translated.keys()) == [], "codes without an entry"
    assert sorted(translated.keys() - english.keys()) == [], "entries without a code"
    assert [
        code
        for code, text in translated.items()
        if placeholders(text) != placeholders(english[code])
    ] == [], "entries with other placeholders"
