"""Regular expressions match alike in every supported Python.

In 3.11.2, which Debian 12 has, a possessive repeat of a group can keep the characters
of its last, failed round. With an atomic group it does not: write `(?>ab)*+`.
"""

import ast
import re
from pathlib import Path

REPOSITORY = Path(__file__).parents[2]
PACKAGES = "consensus crdt daemon fractality fractality_client relay transport"
POSSESSIVE = r"\)(?:[*+?]|\{+[\d,]+\}+)\+"
TOKEN = re.compile(rf"\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|\((?:\?>)?|{POSSESSIVE}|\)")


def repeats_plain_group(pattern):
    opened = []
    for token in TOKEN.findall(pattern):
        if token.startswith("("):
            opened.append(token)
        elif token.startswith(")") and opened and opened.pop() == "(" and token != ")":
            return True
    return False


def strings_in(source):
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.JoinedStr):
            yield "".join(e.value for e in node.values if isinstance(e, ast.Constant))
        elif isinstance(node, ast.Constant):
            value = node.value
            yield value.decode("latin-1") if isinstance(value, bytes) else str(value)


def test_only_atomic_groups_are_repeated_possessively():
    """Otherwise two devices could read or merge one note differently."""
    files = (e for name in PACKAGES.split() for e in (REPOSITORY / name).rglob("*.py"))
    found = [
        (file.name, each)
        for file in files
        if re.search(POSSESSIVE, source := file.read_text(encoding="utf-8"))
        for each in strings_in(source)
        if repeats_plain_group(each)
    ]

    assert repeats_plain_group(r"(?:[(]|(?>a)\))*+")
    assert found == []
