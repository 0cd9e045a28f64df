"""Cuts texts and lists into pages that an assistant accepts.

Sizes are bytes of JSON. They bound the number of tokens in any script, which a count of
characters or entries does not.
"""

from bisect import bisect_right
from collections.abc import Iterable
from itertools import islice, tee
from typing import Any, Final

import msgspec

PAGE_BYTES: Final = 40_000
"""Some assistants refuse a result of more than 25,000 tokens."""


def json_size(value: Any) -> int:
    """Return the size of a value as JSON, in bytes."""
    return len(msgspec.json.encode(value))


def text_page(text: str, start: int, size: int) -> tuple[str, int | None]:
    """Return at most `size` bytes of a text, and the offset of the rest, if any."""
    part = text[start : start + size]
    lengths = range(1, len(part) + 1)
    end = start + bisect_right(lengths, size, key=lambda each: json_size(part[:each]))
    return text[start:end], end if end < len(text) else None


def list_page[Item](items: Iterable[Item], start: int) -> tuple[list[Item], int | None]:
    """Return the first items that fit a page, and the offset of the next one, if any.

    `start` is the offset of the first item. A page has at least one.
    """
    page: list[Item] = []
    size = 0
    for item in items:
        size += json_size(item) + 1
        if page and size > PAGE_BYTES:
            return page, start + len(page)
        page.append(item)
    return page, None


def page_and_next[Item](items: Iterable[Item]) -> list[Item]:
    """Return the items of a page, and the next one. No further ones are read."""
    measured, kept = tee(items)
    page, _ = list_page(measured, 0)
    return [*islice(kept, len(page) + 1)]
