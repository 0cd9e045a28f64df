"""Counts the parts of an export that a converter could not carry over."""

from collections import Counter
from collections.abc import Collection, Mapping
from typing import Final

from fractality_client.messages import Message

_MAX_NAMES: Final = 40
_MAX_NAME_CHARACTERS: Final = 60
_OTHERS: Final = "…"


class Unconverted:
    """Counts unconverted elements, style markers and fields, by their names."""

    def __init__(self) -> None:
        self._counts = Counter[str]()

    def add(self, name: str, count: int = 1) -> None:
        """Count an unconverted element or field. Past a limit, new names share
        a count.
        """
        name = "".join(filter(str.isprintable, name[:_MAX_NAME_CHARACTERS]))
        if name not in self._counts and len(self._counts) >= _MAX_NAMES:
            name = _OTHERS
        if count:
            self._counts[name] += count

    def add_fields(self, fields: Mapping[str, object], known: Collection[str]) -> None:
        """Count each field that has a value, and is not among the known ones."""
        for name, value in fields.items():
            if value and name not in known:
                self.add(name)

    def remarks(self) -> list[str]:
        """Return a remark that names the parts, the most frequent first."""
        counts = sorted(
            self._counts.items(), key=lambda e: (e[0] == _OTHERS, -e[1], e[0])
        )
        remark = Message(
            "import.unconverted",
            "Elements, styles and fields that were left out or became plain text:"
            " {names}.",
            names=", ".join(f"{name} ({count})" for name, count in counts),
        )
        return [remark] if counts else []
