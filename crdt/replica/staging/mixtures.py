"""Remembers the texts that Yjs has merged by letters and that await a proper merge.

Nobody wrote such a text, so the history of its node leaves it out. This is only in
memory: after a crash, the history may get one.
"""


class Mixtures:
    """Hashes of interim Yjs merges that await a three-way merge, by node number."""

    def __init__(self) -> None:
        self._hashes: dict[int, int] = {}

    def add(self, number: int, text: str) -> None:
        """Record that a node's text is an interim Yjs merge."""
        self._hashes[number] = hash(text)

    def holds(self, number: int, text: str) -> bool:
        """Whether `text` is the node's recorded interim merge."""
        return number in self._hashes and self._hashes[number] == hash(text)

    def forget(self, number: int) -> None:
        """Forget a node's interim text after its three-way merge."""
        self._hashes.pop(number, None)
