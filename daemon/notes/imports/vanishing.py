"""Distinguishes deleting notes from accidentally emptying or replacing a folder."""

from typing import Final

import msgspec


class LossLimits(msgspec.Struct, frozen=True):
    """The thresholds at which missing items need the person's confirmation."""

    share: int
    """More than one in `share` of the known items must be missing."""
    at_least: int
    """At least this many items must be missing, unless all of several are."""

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
"""The mass deletion thresholds for notes folders; deletions within a minute add up."""
