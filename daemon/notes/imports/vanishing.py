"""Tells a deletion of notes from an accident: a folder that is emptied or replaced."""

from typing import Final

import msgspec


class LossLimits(msgspec.Struct, frozen=True):
    """From when on items that are gone wait for an answer of the person."""

    share: int
    """More than one in so many,"""
    at_least: int
    """and at least so many; or all of several."""

    def is_accident(self, gone: int, known: int, before: int = 0) -> bool:
        """Whether `gone` of the `known` items may not have been deleted on purpose.

        `before` is how many others were deleted a moment ago.
        """
        together, everything = gone + before, known + before
        is_all = gone == known and everything > 1
        is_many = together >= self.at_least and together * self.share > everything
        return gone > 0 and (is_all or is_many)


IN_IMPORTS: Final = LossLimits(share=2, at_least=1)
IN_FOLDERS: Final = LossLimits(share=4, at_least=10)
"""Nobody has asked for these deletions just now, and they count for a minute."""
