"""Formats and checks a person's recovery phrase."""

from typing import Final

from crdt.ids import format_id
from crdt.keys.phrase import parse_phrase
from daemon.core.home.setup import new_device

WORDS_PURPOSE: Final = """\
The phrase is a key, not a copy of your data. To recover your data, you also need
another of your devices, a relay, a transfer folder or a backup. Anyone who has the
phrase and access to one of these can read everything, too."""
_WORDS_A_ROW: Final = 4


def words_shown(words: str) -> str:
    """Return the numbered recovery phrase, with instructions for keeping it."""
    return (
        "These are your 24 words. They are your recovery phrase, which is shown only"
        f" once.\nWrite them down.\n{WORDS_PURPOSE}\n\n{words_grid(words)}\n"
    )


def words_grid(words: str) -> str:
    """Return the words, numbered and in rows."""
    numbered = [f"{n:>2} {word:<9}" for n, word in enumerate(words.split(), start=1)]
    starts = range(0, len(numbered), _WORDS_A_ROW)
    rows = ("  ".join(numbered[start : start + _WORDS_A_ROW]) for start in starts)
    return "\n".join(f"  {row}".rstrip() for row in rows)


def are_words_of(words: str, person: str) -> bool:
    """Whether a recovery phrase belongs to the person with this id.

    Raises `InvalidError` if it is invalid, naming the wrong word if possible.
    """
    return format_id(new_device(parse_phrase(words), None).person) == person
