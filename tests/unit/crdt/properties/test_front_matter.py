"""Front matter keeps what a person wrote, and cannot blow up."""

import random
from typing import Any

import pytest
from hypothesis import given

from crdt.errors import InvalidError
from crdt.properties import front_matter, plain_values, yaml_fields
from tests.support.replicas.exported_graphs import metadatas


@given(metadatas)
def test_what_is_encoded_decodes_to_the_same(metadata: dict[str, Any]) -> None:
    """Every value that is plain comes back, of the same type."""
    text = f"---\n{front_matter.encode(metadata)}---\nbody"

    front, body = front_matter.split(text)

    assert front is not None
    assert repr(metadata) == repr(front_matter.decode(front))
    assert body == "body"


@pytest.mark.parametrize(
    ("text", "front", "body"),
    [
        ("---\na: 1\n---\nbody", "a: 1\n", "body"),
        ("\ufeff---\r\na: 1\r\n---\r\n\r\nbody", "a: 1\r\n", "\r\nbody"),
        ("---\n---", "", ""),
        ("---\na: 1\n", None, "---\na: 1\n"),
        (" ---\na: 1\n---\n", None, " ---\na: 1\n---\n"),
        ("----\na: 1\n---\n", None, "----\na: 1\n---\n"),
        ("---\na\n--- b\n---\nc", "a\n--- b\n", "c"),
    ],
)
def test_the_body_starts_right_after_the_fence(
    text: str, front: str | None, body: str
) -> None:
    """Not a byte of the body is changed, and what is no front matter is body."""
    assert (front, body) == front_matter.split(text)


@pytest.mark.parametrize(
    ("text", "fields"),
    [
        ("", {}),
        ("a: 2024-01-02\nb: 12:30\nc: 010\nd: yes\ne: .nan", {
            "a": "2024-01-02", "b": "12:30", "c": "010", "d": "yes", "e": ".nan"}),
        ("a: 1\nb: -1.5\nc: true\nd: ~\ne:", {
            "a": 1, "b": -1.5, "c": True, "d": None, "e": None}),
        ("a: 3.10\nb: -1.5e3\nc: 1e+16\nd: -0", {
            "a": "3.10", "b": "-1.5e3", "c": 1e16, "d": "-0"}),
        ("a: '1'\nb: \"true\"\n1: x\nnull: y", {
            "a": "1", "b": "true", "1": "x", "null": "y"}),
        ("a: &x [1]\nb: *x", {"a": [1], "b": [1]}),
        ("a: !!python/object:os.system x", {"a": "x"}),
        ("a: 123456789012345678901234567890", {"a": "123456789012345678901234567890"}),
    ],
)  # fmt: skip
def test_values_are_what_the_person_wrote(text: str, fields: dict[str, Any]) -> None:
    """JSON's numbers and words are values; everything else stays text."""
    assert fields == front_matter.decode(text)


STARTS = [
    *("a{}: ", "b-c {}: ", "é{}:  ", "{}: ", "l{}:\n- ", "m{}: \n\n  - "),
    *("n{}:\n-\n- ", "- ", "  - ", "-", "d:", "d: ", " e: ", "f : ", "", " ", "#"),
]
VALUES = [
    *("x", "3.10", "26", "true", "null", "'1'", '"a: b"', "[a, b]", "[]", "a:b", "é"),
    *("2024-01-02 12:30", "x #y", "C++", "[[a]]", "it's", "a: b", "---", "...", "⚓"),
    *("x", "y z", " ", ", ", "''", '""', '"[[a, b]]"', "<<"),
]
SIGNS = "-?:,[]{}#&*!|>'\"%@`~=\\().\t\r\x85\xa0\u2028\ufeff\x7f"


def mixture(chance):
    def line(number):
        pools = chance.choices([VALUES, SIGNS], [3, 1], k=chance.randrange(4))
        pieces = [*map(chance.choice, pools)]
        value = "".join(pieces) if chance.random() < 0.8 else f"[{','.join(pieces)}]"
        return f"{chance.choice(STARTS).format(number)}{value}\n"

    return "".join(map(line, range(chance.randint(1, 4))))


@pytest.mark.parametrize("seed", range(3))
def test_simple_lines_give_the_fields_of_the_yaml_library(seed, monkeypatch):
    """The quick path changes no value and no type, and accepts no broken YAML."""
    chance = random.Random(seed)
    fronts = [mixture(chance) for _ in range(5_000)]
    with monkeypatch.context() as patch:
        patch.setattr(yaml_fields, "decode", lambda _: None)
        simple = [each for each in fronts if front_matter.decode(each) is not None]

    assert len(simple) > 500
    for front in simple:
        assert repr(front_matter.decode(front)) == repr(yaml_fields.decode(front))


def test_usual_front_matter_needs_no_yaml_library(monkeypatch):
    """Templates leave empty items, blank lines and trailing spaces."""
    monkeypatch.delattr(yaml_fields, "decode")
    front = 'tags: \n- \n\n# links\nup: ["[[A]]",b]\nurl: https://a.b/?c=1#d \nx: ⚓\n'

    assert front_matter.decode(front) == {
        "tags": [None],
        "up": ["[[A]]", "b"],
        "url": "https://a.b/?c=1#d",
        "x": "⚓",
    }


BOMB = "a0: &a0 [x, x]\n" + "".join(
    f"a{n}: &a{n} [{', '.join([f'*a{n - 1}'] * 10)}]\n" for n in range(1, 10)
)


@pytest.mark.parametrize(
    ("text", "detail"),
    [
        ("a: 1\nb: [", "line 3: did not find expected node"),
        ("a: 1\nb: c: d", "line 3: a value with a colon and a space in it needs"),
        ("a:\n- @b", "line 3: a value that begins with a sign"),
        ("a: \x01", "characters that YAML does not allow"),
        ("just text", "not consist of fields"),
        ("a: 1\na: 2", "line 3: it names a field twice"),
        ("[a]: 1", "name of a field is not text"),
        ("a: 1\n--- \nb: 1", "more than one document"),
        ("a: *b", "does not define"),
        ("a: &a [*a]", "does not define"),
        ("a: " + "[" * 100_000, "nested too deeply"),
        (BOMB, "too many values"),
    ],
)
def test_what_cannot_be_fields_is_refused(text: str, detail: str) -> None:
    """Broken, nested and exploding front matter is refused at once."""
    with pytest.raises(InvalidError, match=detail):
        front_matter.decode(text)


@pytest.mark.parametrize(
    ("text", "fields"),
    [
        ("title: Boats: which one\ntags: [lake]", {
            "title": "Boats: which one", "tags": ["lake"]}),
        ("tags:\n  - @home\n  - b\nx: 1", {"tags": ["@home", "b"], "x": 1}),
        ("title: {{title}}\n\n# note\na: 1\na: 2", {"title": "{{title}}", "a": 2}),
        ("a: &x [1]\nb: *x\nc: Salt & 'pepper", {
            "a": "&x [1]", "b": "*x", "c": "Salt & 'pepper"}),
        ("just text", {}),
    ],
)  # fmt: skip
def test_broken_fields_cost_no_others(text: str, fields: dict[str, Any]) -> None:
    """Each field is read alone; one that is no YAML is what the person typed."""
    assert fields == front_matter.salvage(text)


def test_what_yaml_cannot_hold_exactly_is_not_plain() -> None:
    """Deep values and huge integers need another way."""
    deep: Any = 1
    for _ in range(20):
        deep = [deep]

    assert not plain_values.is_plain({"a": deep})
    assert not plain_values.is_plain({"a": [2**64]})
    assert plain_values.is_plain({"a": [2**64 - 1, None, 1.5]})
