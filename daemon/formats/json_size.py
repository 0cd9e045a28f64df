"""Bounds the memory for decoding JSON, in which three bytes can become seventy."""

import re
from typing import Final

FREE_VALUES: Final = 200_000
"""The number of JSON values that is accepted at any input size."""
BYTES_PER_VALUE: Final = 10
"""Beyond `FREE_VALUES`, the minimum input bytes per value."""
_TOKEN: Final = re.compile(rb'"(?>[^"\\]++|\\.)*+"?|[\[\]{},]', re.DOTALL)


def has_too_many_values(content: bytes, depth: int | None = None) -> bool:
    """Whether the values down to `depth` are too many for the length of `content`."""
    room = max(FREE_VALUES, len(content) // BYTES_PER_VALUE)
    if len(content) <= room or sum(map(content.count, (b",", b"[", b"{"))) <= room:
        return False
    level = 0
    for token in _TOKEN.finditer(content):
        sign = content[token.start()]
        level += (sign in b"[{") - (sign in b"]}")
        room -= sign in b",[{" and (depth is None or level <= depth)
        if room < 0:
            return True
    return False
