"""Lists the commands that accept `--space`, and adds it to commands in messages."""

import re
from collections.abc import Iterator, Sequence
from typing import Final

from fractality_client.messages import Message

_IN_A_SPACE: Final = frozenset(
    {
        *("add", "show", "list", "today", "log", "edit", "rm", "restore-node"),
        *("erase", "history", "undo", "link", "unlink", "move", "rename", "merge"),
        *("tag", "pulse", "search", "resonant", "neighbours", "tree", "path"),
        *("networks", "attach", "files", "import", "export", "folder", "backup"),
        "conflicts",
        *("devices", "why", "deletions", "erasures", "sync", "peers", "revoke"),
        *("relay add", "relay list", "relay remove", "space move"),
        *("open", "programs", "mcp", "words", "status", "events", "doctor"),
    }
)
"""Commands, or groups with all their commands, that work in the chosen space."""
_COMMAND: Final = re.compile(r"\bfractality (?=[a-z])(?![^'\n]*--space\b)")
_WORD: Final = re.compile(r"[a-z-]+")


def works_in_a_space(words: Sequence[str]) -> bool:
    """Whether the command that begins with `words` accepts `--space`."""
    return any(" ".join(words[:end]) in _IN_A_SPACE for end in (1, 2))


def with_space(text: str, space: str | None) -> str:
    """Return a text with `--space` in each command that takes it and has none.

    `space` is its id or its name, quoted for a shell; None is the personal space.
    """
    if space is None or "fractality " not in text:
        return text
    given = [found.span() for e in _given(text) for found in re.finditer(e, text)]

    def named(command: re.Match[str]) -> str:
        is_given = any(start <= command.start() < end for start, end in given)
        if is_given or not works_in_a_space(_WORD.findall(text, command.end())):
            return command[0]
        return f"{command[0]}--space {space} "

    return _COMMAND.sub(named, text)


def _given(text: object) -> Iterator[str]:
    """Yield a regex for each value in a `Message` that contains "fractality " but is no
    command, and so must not get `--space`.
    """
    for name, value in text.values.items() if isinstance(text, Message) else ():
        if isinstance(value, Message):
            yield from _given(value)
        elif name != "command" and "fractality " in str(value):
            yield re.escape(str(value))
