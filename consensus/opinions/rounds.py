"""Orders posts for voting, so that the most informative votes come first.

Rule: all members get nearly the same order, because votes that are spread thinly over
many texts are inconclusive. Guests are numerous, so each gets a random order.
"""

from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from fractions import Fraction
from typing import Final

from consensus.opinions.report import ToldText
from consensus.opinions.stances import StanceCount, Stances
from consensus.records.contribution import Author

_ENOUGH: Final = 16
"""The number of votes on a text that halves the value of one more."""
_FEW: Final = 3
_NONE: Final = StanceCount()


def round_of(
    voter: Author,
    texts: Mapping[bytes, ToldText],
    stances: Stances,
    people: Mapping[bytes, int],
    with_excerpts: Container[bytes] = (),
) -> list[bytes]:
    """Return the ids of the texts on which a member has not voted, the best first.

    `people` has the number of people behind each topic's label. Equal titles come
    once, except for the posts `with_excerpts`, which say more than their titles.
    """
    counts = {id_: StanceCount.of(on_it.values()) for id_, on_it in stances.items()}
    voted = {id_ for id_, on_it in stances.items() if voter in on_it}
    met = {texts[id_].text for id_ in voted if id_ not in with_excerpts}
    left = {id_: each for id_, each in texts.items() if id_ not in voted}
    return ranked_texts(left, counts, people, met, with_excerpts)


def ranked_texts(
    texts: Mapping[bytes, ToldText],
    counts: Mapping[bytes, StanceCount],
    people: Mapping[bytes, int],
    left_out: Iterable[str] = (),
    with_excerpts: Container[bytes] = (),
) -> list[bytes]:
    """Return the ids of distinct texts, sorted by how informative one more vote would
    be. `people` has the number of authors behind each topic's label.
    """
    kinds = {id_: (counts.get(id_, _NONE), people.get(id_, 1)) for id_ in texts}
    worths = {kind: float(worth(*kind)) for kind in {*kinds.values()}}
    met = set(left_out)
    found = []
    for id_ in sorted(texts, key=lambda each: (-worths[kinds[each]], each)):
        if id_ in with_excerpts:
            found.append(id_)
        elif texts[id_].text not in met:
            met.add(texts[id_].text)
            found.append(id_)
    return found


def worth(count: StanceCount, people: int) -> Fraction:
    """Return how informative one more vote on a text would be.

    It is high if the text stands for many people, if its result is open, and if few
    pass. A text that has its first votes comes before one that has none.
    """
    decided = count.affirm + count.dissent
    doubt = Fraction((count.affirm + 1) * (count.dissent + 1), (decided + 2) ** 2)
    clarity = Fraction(decided + 2, count.seen + 2)
    start = Fraction(1, 2) if not count.seen else 2 if count.seen < _FEW else 1
    return people * doubt * clarity * start * _ENOUGH / (_ENOUGH + count.seen)


def draw_weight(count: StanceCount) -> float:
    """Return a text's weight for guests: high if it has few votes, and few passes."""
    clarity = (count.affirm + count.dissent + 2) / (count.seen + 2)
    return clarity / (_ENOUGH + count.seen) ** 2


def drawn_order(
    weights: Sequence[float], expovariate: Callable[[float], float]
) -> list[int]:
    """Return all indices of `weights`, drawn by weight without replacement."""
    return sorted(range(len(weights)), key=lambda at: expovariate(weights[at]))
