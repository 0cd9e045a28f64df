"""An operator's decisions about the collective map, and which voices they keep off it.

Rule: a node is named by its meaning, not by its id. Its id, label and circles change,
and the same idea would come back with them.
"""

import hashlib
import re
import unicodedata
from collections.abc import Iterable, Sequence
from enum import StrEnum
from typing import Final

import msgspec

from consensus.collective.cells import closest
from consensus.collective.voices import MAP_PRESETS

_ID_DIGITS: Final = 12
_SPACES: Final = re.compile(" +")


class TakedownKind(StrEnum):
    """The type of a takedown's subject."""

    TEXT = "text"
    NODE = "node"
    CIRCLE = "circle"
    CODE = "code"


class RemovedMeaning(msgspec.Struct, frozen=True):
    """The position in embedding space of a collective node that was taken down."""

    model: bytes
    vector: bytes
    spared: tuple[bytes, ...]
    """The vectors of neighbouring nodes; a voice closer to one of them stays."""

    def covers(self, vector: bytes) -> bool:
        """Whether a voice is similar enough to join the removed node, and no spared
        node is closer (step 7 of the consensus rule).
        """
        ((place, near),) = closest(vector, (self.vector, *self.spared), 1)
        return place == 0 and near >= MAP_PRESETS[self.model].value.join


class Takedown(msgspec.Struct, frozen=True, omit_defaults=True):
    """An operator's takedown decision. Of two with the same id, the later one wins."""

    kind: TakedownKind
    subject: bytes
    """By `kind`: a text in UTF-8, a node's id, or a circle's or sponsor's public id."""
    name: str
    """The operator's name for the subject. It is never public."""
    changed_ms: int = 0
    is_active: bool = True
    """An undone decision is kept, or a backup would bring it back."""
    texts: tuple[str, ...] = ()
    """Voices with these labels are taken down."""
    meaning: RemovedMeaning | None = None
    takes_circles: bool = False
    """Whether the circles that were founded with a revoked code are taken down."""
    circles: int = 0
    """How many whole circles it took down when it was made."""

    @property
    def id(self) -> str:
        """The id by which commands refer to this takedown."""
        return takedown_id(self.kind, self.subject)


class TakedownFilter:
    """The active decisions, ready to be compared with voices."""

    def __init__(self, decisions: Iterable[Takedown] = (), edition: int = 0) -> None:
        """`edition` is the version of this set of decisions."""
        self.edition: Final = edition
        active = [each for each in decisions if each.is_active]
        self._texts = {plain(text): each.id for each in active for text in each.texts}
        self._circles = {
            each.subject: each.id
            for each in active
            if each.kind is TakedownKind.CIRCLE or each.takes_circles
        }
        self._meanings = [(each.meaning, each.id) for each in active if each.meaning]

    def of_circle(self, public_id: bytes, sponsor: bytes) -> str | None:
        """Return the id of a decision that takes down a whole circle."""
        return self._circles.get(public_id) or self._circles.get(sponsor)

    def of_voices(self, voices: Sequence[tuple[str, bytes, bytes]]) -> list[str | None]:
        """Return for each (label, model, vector) the id of a matching takedown, or
        None.
        """
        found = [self._texts.get(plain(label)) for label, _, _ in voices]
        for model in {meaning.model for meaning, _ in self._meanings}:
            meanings = [each for each in self._meanings if each[0].model == model]
            centres = [meaning.vector for meaning, _ in meanings]
            least = MAP_PRESETS[model].value.join
            for at, (_, its_model, vector) in enumerate(voices):
                if its_model == model and found[at] is None:
                    near = closest(vector, centres, len(centres))
                    close = (meanings[place] for place, sim in near if sim >= least)
                    found[at] = next((n for m, n in close if m.covers(vector)), None)
        return found


def takedown_id(kind: TakedownKind, subject: bytes) -> str:
    """Return the takedown id for a subject; it is the same on every relay."""
    return hashlib.sha256(f"{kind} ".encode() + subject).hexdigest()[:_ID_DIGITS]


def plain(text: str) -> str:
    """Return a text as a browser shows it, and so as an operator copies it."""
    return _SPACES.sub(" ", unicodedata.normalize("NFC", text)).strip(" ")


def latest(*lists: Iterable[Takedown]) -> list[Takedown]:
    """Merge lists of takedowns, keeping the latest version of each, oldest first."""
    ordered = sorted(
        (each for decisions in lists for each in decisions),
        key=lambda each: (each.changed_ms, each.is_active),
    )
    last = {each.id: each for each in ordered}
    return sorted(last.values(), key=lambda each: (each.changed_ms, each.id))
