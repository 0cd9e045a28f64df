"""`.fractalityignore` means what git makes of the same text."""

import os
import random
import subprocess
import unicodedata
from pathlib import Path

import pytest

from crdt.errors import InvalidError
from daemon.formats.ignore_rules import (
    IGNORE_FILE,
    IgnoreFileError,
    IgnoreRules,
    add_patterns,
    read_rules,
)

FOLDERS = ["a", "b", "ab", "a b", "1"]
FILES = ["a.md", "b.png", "c", "#c", "!c", "c ", "[c]", "A1.md", "é.md"]
GLOBS = [
    *(FOLDERS + FILES),
    *("*", "**", "*", "**", "*.md", "a*", "?", "?.md", "a**b", "**b", "*.*", "***"),
    *(
        "[ab]",
        "[!a]",
        "[^a-b]*",
        "a[!x]*",
        "[[:digit:]]",
        "[[:upper:]]*",
        "[^/]",
        "[a/]",
        "[\\c]",
    ),
    *("\\#c", "\\!c", "c\\ ", "\\[c]", "c\\", "a[!x]a.md"),
    *("*a*.*d", "[[:punct:]]*", "[c-a]", "[]c]", "[a-]", "[\\!-#]c", "c\x0c", "c[\r]"),
]
ROUNDS = int(os.environ.get("IGNORE_ROUNDS", "10"))


def pattern(dice: random.Random) -> str:
    glob = "/".join(dice.choices(GLOBS, k=dice.choice([1, 1, 1, 2, 2, 3])))
    start = dice.choice(["", "", "", "/", "!", "!", "!/"])
    return start + glob + dice.choice(["", "", "", "", "/", "/", "  ", "["])


def path(dice: random.Random) -> str:
    return "/".join([*dice.choices(FOLDERS, k=dice.randrange(4)), dice.choice(FILES)])


@pytest.mark.posix("git, and names that Windows does not allow")
@pytest.mark.parametrize("seed", range(ROUNDS))
def test_a_file_is_ignored_if_git_ignores_it(tmp_path: Path, seed: int) -> None:
    """Each round has 40 ignore files, and 60 paths for each."""
    dice, rules, paths = random.Random(seed), {}, []
    for number in map(str, range(40)):
        end = dice.choice(["\n", "\n", "\r\n", "\r\r\n"])
        text = end.join(pattern(dice) for _ in range(dice.randint(1, 5)))
        (tmp_path / number).mkdir()
        (tmp_path / number / ".gitignore").write_text(text)
        rules[number] = IgnoreRules(text)
        # For git, `?` and `[…]` stand for a byte; here they stand for a character.
        is_bytewise = "?" in text or "[" in text
        some = (path(dice) for _ in range(60))
        paths += [(number, e) for e in some if e.isascii() or not is_bytewise]
    git = ["git", "-C", str(tmp_path), "-c", "core.excludesFile="]
    subprocess.run([*git, "init", "-q", "--template="], check=True)

    answer = subprocess.run(
        [*git, "-c", "core.ignoreCase=false", "check-ignore", "-z", "--stdin"],
        input="\0".join(map("/".join, paths)).encode(),
        capture_output=True,
        check=True,
    )

    ignored = {*answer.stdout.decode().split("\0")}
    assert 100 < len(ignored) < len(paths) - 100
    wrong = [
        (rules[number].text, each)
        for number, each in paths
        if rules[number].ignores(each) != (f"{number}/{each}" in ignored)
    ]
    assert wrong == []


@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_the_file_is_read_and_extended_as_it_was_saved(tmp_path, encoding, end) -> None:
    """With a byte order mark, other line ends, and names as a Mac spells them."""
    text = unicodedata.normalize("NFD", f"café/{end}*.log")
    (tmp_path / IGNORE_FILE).write_bytes(text.encode(encoding))

    add_patterns(tmp_path, ["*.log", "diary.md", "diary.md"])

    rules = read_rules(tmp_path)
    assert rules.text.splitlines()[1:] == ["*.log", "diary.md"]
    paths = ["café/a.md", "cafe\u0301/a.md", "a/b.log", "diary.md", "tea.md"]
    assert [*map(rules.ignores, paths)] == [True, True, True, True, False]


@pytest.mark.parametrize(
    "content",
    [b"caf\xe9", "a".encode("utf-16-le"), b"#" * 300_000, b"[[:vowel:]]"],
    ids=["Latin-1", "no mark", "large", "class"],
)
def test_a_file_that_may_be_misread_is_refused(tmp_path: Path, content: bytes) -> None:
    """Else what it names would be sent to other devices."""
    (tmp_path / IGNORE_FILE).write_bytes(content)

    with pytest.raises(IgnoreFileError, match="fractalityignore cannot be read"):
        read_rules(tmp_path)


@pytest.mark.parametrize("wrong", ["", "# note", "a\nb", "[a", "a\\"])
def test_what_is_no_pattern_is_not_added(tmp_path: Path, wrong: str) -> None:
    """Nothing is written then."""
    with pytest.raises(InvalidError):
        add_patterns(tmp_path, ["*.log", wrong])

    assert [*tmp_path.iterdir()] == []


def test_case_matters_unless_the_disk_folds_it() -> None:
    """So it is in git."""
    assert not IgnoreRules("diary/").ignores("Diary/a.md")
    assert IgnoreRules("diary/", is_folding=True).ignores("Diary/a.md")


@pytest.mark.parametrize(
    "line", ["*" * 40 + " private " + "*" * 40, "*a" * 40 + "b", "**/a*/" * 40 + "b"]
)
def test_many_stars_do_not_backtrack(line):
    """With backtracking, this would not end."""
    assert not IgnoreRules(line).ignores("/".join(["a" * 200] * 60))
