"""The page says in German what the daemon says, and only what it still says."""

import ast
import json
import re
from collections.abc import Iterator
from enum import Enum
from itertools import chain, product
from pathlib import Path
from types import NoneType
from typing import Any, Final, Literal, get_args, get_origin, get_type_hints

import msgspec
import pytest

from daemon.circles.members.status import Facts, SessionHealth, health
from daemon.devices.status import Trouble, explain
from transport.dialing.reasons import FIXES, Reason, explained

REPOSITORY: Final = Path(__file__).parents[2]
GERMAN: Final[dict[str, str]] = json.loads(
    (REPOSITORY / "page/src/texts/said_in_german.json").read_text()
)
"""English sentences, with `{}` for their parts, and the German ones."""
PATTERNS: Final = [
    re.compile(re.escape(english).replace(r"\{\}", "(.*?)"))
    for english in sorted(GERMAN, key=len, reverse=True)
    if "{}" in english
]
PLACE: Final = "PLACE"
NO_WORDS: Final = re.compile(rf"[-\d,]*|{PLACE}")
VALUES: Final[dict[type, tuple[object, ...]]] = {
    NoneType: (None,),
    bool: (False, True),
    int: (-90_000, 1, 10**4, 10**6, 10**7, 10**9),  # also seconds, hours and days in ms
    str: (PLACE,),
}


def examples(kind: Any) -> Iterator[Any]:
    """Yield values of a type, with every value of an enumeration in it."""
    if kind in VALUES:
        yield from VALUES[kind]
    elif get_origin(kind) is Literal:
        yield from get_args(kind)
    elif get_args(kind):
        yield from chain.from_iterable(map(examples, get_args(kind)))
    elif issubclass(kind, Enum):
        yield from kind
    else:
        names = msgspec.structs.fields(kind)
        hints = get_type_hints(kind)
        for fields in product(*(list(examples(hints[each.name])) for each in names)):
            yield kind(*fields)


def reports() -> Iterator[tuple[str | None, str | None]]:
    """Yield the causes and remedies that devices, links and circles can show."""
    yield from map(explain, examples(Trouble))
    for reason in examples(Reason):
        words = explained(reason)
        yield words.text, words.fix
    yield from ((None, fix) for fix in FIXES.values())
    hints = get_type_hints(Facts)
    del hints["sessions"]
    for sessions in [(), *((each,) for each in examples(SessionHealth))]:
        for name, kind in hints.items():
            for value in examples(kind):
                found = health(Facts(sessions=sessions, **{name: value}))
                yield found.cause, found.fix


def is_known(text: str) -> bool:
    """Whether the table has a sentence and all its parts, as `said.ts` looks for it."""
    text = text.strip()
    if text in GERMAN or NO_WORDS.fullmatch(text):
        return True
    found = next(filter(None, (each.fullmatch(text) for each in PATTERNS)), None)
    return found is not None and all(map(is_known, found.groups()))


def spoken() -> Iterator[str]:
    """Yield the texts in the sources, with `{}` for what is put into them."""
    for folder in ("consensus", "crdt", "daemon", "transport"):
        for path in (REPOSITORY / folder).rglob("*.py"):
            for node in ast.walk(ast.parse(path.read_bytes())):
                if isinstance(node, ast.JoinedStr):
                    parts = (getattr(each, "value", "") for each in node.values)
                    yield "".join(p if isinstance(p, str) else "{}" for p in parts)
                elif isinstance(node, ast.Constant) and isinstance(node.value, str):
                    yield node.value


def test_every_cause_and_remedy_has_a_german_text() -> None:
    """A person who reads German gets no English sentence about a device or circle."""
    said = {text for report in reports() for text in report if text is not None}

    assert len(said) > 100
    assert sorted(text for text in said if not is_known(text)) == []


def test_the_german_texts_are_of_sentences_that_are_said() -> None:
    """Who changes an English sentence learns that its German one has to follow."""
    assert sorted(GERMAN.keys() - set(spoken())) == []


@pytest.mark.parametrize("english", [each for each in GERMAN if "{}" in each])
def test_german_texts_keep_the_parts(english: str) -> None:
    """Each part of an English sentence has its place in the German one."""
    assert GERMAN[english].count("{}") == english.count("{}")
