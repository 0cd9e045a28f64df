"""Derives a verdict from the votes on one text.

Rule: a majority is claimed only with 90 % confidence, in each group and among all.
"""

from collections.abc import Sequence
from enum import StrEnum
from fractions import Fraction
from math import prod
from typing import Final

from consensus.opinions.stances import StanceCount

_Z_SQUARED: Final = 164
"""The squared z-score in hundredths: 1.28 is a one-sided confidence bound of 90 %."""
_ENOUGH: Final = 10
"""With fewer votes, an inconclusive result may be due to a lack of votes."""


class TextVerdict(StrEnum):
    """What the votes on a text show, in the order of a report."""

    COMMON = "common"
    REJECTED = "rejected"
    DIVIDED = "divided"
    MIXED = "mixed"
    """The text has enough votes, but is not common ground, rejected or divisive."""
    TOO_FEW = "too_few"


def leaning(count: StanceCount) -> int:
    """Return 1 for a significant majority in favour, -1 for one against, else 0."""
    lead = count.affirm - count.dissent
    if 100 * lead**2 < _Z_SQUARED * (count.affirm + count.dissent + 2):
        return 0
    return 1 if lead > 0 else -1


def verdict_of(
    total: StanceCount, groups: Sequence[StanceCount]
) -> tuple[TextVerdict, Fraction]:
    """Return the verdict on a text, and a score to rank texts with that verdict."""
    fewer, more = sorted((total.affirm, total.dissent))
    leanings, parts = {*map(leaning, groups)}, groups or [total]
    if more > 2 * fewer and more > fewer + total.passed:
        if leanings | {leaning(total)} == {1}:
            return TextVerdict.COMMON, agreement(parts)
        if leanings | {leaning(total)} == {-1}:
            turned = [StanceCount(e.dissent, e.affirm, e.passed) for e in parts]
            return TextVerdict.REJECTED, agreement(turned)
    if leanings >= {1, -1}:
        return TextVerdict.DIVIDED, max(map(lead_of, groups)) - min(
            map(lead_of, groups)
        )
    if not groups and _is_contested(fewer, more):
        return TextVerdict.DIVIDED, Fraction(fewer, total.seen + 2)
    is_thin = total.seen < _ENOUGH or any(
        e.seen < _ENOUGH and not leaning(e) for e in groups
    )
    return TextVerdict.TOO_FEW if is_thin else TextVerdict.MIXED, Fraction(total.seen)


def agreement(groups: Sequence[StanceCount]) -> Fraction:
    """Return how likely it is that one more voter of each group affirms."""
    affirm = prod(each.affirm + 1 for each in groups)
    return Fraction(affirm, prod(each.seen + 2 for each in groups))


def lead_of(count: StanceCount) -> Fraction:
    """Return the margin in favour of a text, from -1 to 1; few votes shrink it."""
    return Fraction(count.affirm - count.dissent, count.seen + 2)


def distinction(own: StanceCount, others: StanceCount) -> Fraction:
    """Return how much an opinion group's votes on a text differ from the other voters';
    0 unless the difference is significant.
    """
    a, b, c, d = own.affirm, own.dissent, others.affirm, others.dissent
    excess = leaning(own) * (a * d - b * c)
    margins = (a + b) * (c + d) * (a + c) * (b + d)
    if excess <= 0 or (a + b + c + d) * excess**2 < 4 * margins:  # chi-squared
        return Fraction(0)
    return max(Fraction(0), leaning(own) * (lead_of(own) - lead_of(others)))


def _is_contested(fewer: int, more: int) -> bool:
    """Whether the minority has at least a third of the votes, and significantly more
    than a fifth.
    """
    is_sure = 100 * (4 * fewer - more) ** 2 >= 4 * _Z_SQUARED * (fewer + more)
    return fewer > 1 and 2 * fewer >= more and is_sure
