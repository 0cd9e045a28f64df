"""Holds a new recovery phrase until the person confirms three of its words."""

from collections.abc import Sequence
from random import Random
from typing import Final, Self

from crdt.confidential import Confidential
from crdt.errors import InvalidError
from crdt.keys.phrase import whole_word, words_in
from fractality_client.messages import Message

ASKED_WORDS: Final = 3
_ID_BITS: Final = 64


class ShownWords(Confidential, frozen=True):
    """A new recovery phrase that awaits confirmation; it is in memory only."""

    id: str
    """Distinguishes this phrase from one shown in another window."""
    words: str
    asked: Sequence[int]
    """The positions of the words to confirm, counted from 1, in order."""

    @classmethod
    def of(cls, words: str, dice: Random) -> Self:
        """Choose which words to ask for; `dice` must be good enough for secrets."""
        numbers = range(1, len(words.split()) + 1)
        asked = sorted(dice.sample(numbers, ASKED_WORDS))
        return cls(f"{dice.getrandbits(_ID_BITS):016x}", words, asked)

    def check(self, answers: Sequence[str]) -> None:
        """Raise `InvalidError` unless the answers are the words that were asked for.

        Case, white space and numbers do not matter, and four letters are enough.
        """
        shown = self.words.split()
        given = [whole_word(" ".join(words_in(each))) for each in answers]
        if len(given) != len(self.asked):
            raise InvalidError(
                "answers",
                Message(
                    "setup.wrong_word_count",
                    "must be {count} words",
                    count=len(self.asked),
                ),
            )
        for number, answer in zip(self.asked, given, strict=True):
            if answer != shown[number - 1]:
                detail = Message(
                    "setup.wrong_word",
                    "word {position} is wrong; check what you wrote down",
                    position=number,
                )
                raise InvalidError("answers", detail)
