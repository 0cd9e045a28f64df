"""Finds up to five opinion groups, and only such as the votes support.

Rules of this file:

1. A pass says nothing about a person's group.
2. One more group must predict held-out votes better, and every two groups must oppose
   each other on a text.
3. Who is in which group is for counting. It is in no report.
"""

import hashlib
from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import chain, combinations
from typing import Final

import numpy as np

from consensus.opinions.latent_classes import LatentClasses, VoteMatrix, growing_classes
from consensus.opinions.stances import Stance, Stances
from consensus.opinions.voters import MIN_SIDE, MIN_VOTERS
from consensus.records.contribution import AUTHOR_BYTES, Author
from consensus.rule.exact import Numbers

MAX_GROUPS: Final = 5
_FOLDS: Final = 4
_FITTED_VOTES: Final = 40_000
"""The number of votes in the sample to which the model is fitted, before it classifies
all voters.
"""
_FITTED_VOTERS: Final = 500
"""The minimum number of voters in the sample to which the model is fitted."""
_FIRST_GAIN: Final = 1
_FURTHER_GAIN: Final = 3
"""By how many percent each opinion group after the second must lower the log loss."""

type VoterGroups = tuple[frozenset[Author], ...]
"""The voters of each opinion group, the largest group first."""


def groups_of(stances: Stances, candidates: Collection[Author]) -> VoterGroups:
    """Return the opinion groups among `candidates`; none if the votes show none."""
    decided = {
        who
        for on_it in stances.values()
        for who, stance in on_it.items()
        if stance is not Stance.PASS
    }
    voters = sorted(
        decided.intersection(candidates), key=lambda e: (_stable_hash(e), e)
    )
    if len(voters) < MIN_VOTERS:
        return ()
    texts = sorted(stances)
    votes = _matrix(stances, voters, texts)
    sample = _sample(votes)
    folds = (
        _stable_hashes(voters)[sample.voters] * _stable_hashes(texts)[sample.texts]
        >> 24
    ) % _FOLDS
    groups: list[frozenset[Author]] = []
    for model in _predictive_models(sample, folds):
        labels = model.shares_of(votes).argmax(0)
        members = [np.flatnonzero(labels == each) for each in range(len(model.shares))]
        if min(map(len, members)) >= MIN_SIDE and _are_opposed(votes, labels):
            groups = [frozenset(voters[at] for at in each) for each in members]
    return tuple(sorted(groups, key=lambda each: (-len(each), min(each))))


def _stable_hash(key: bytes) -> int:
    """Return a stable 24-bit hash of a text's id or a voter's key."""
    return int.from_bytes(hashlib.sha256(key[-AUTHOR_BYTES:]).digest()[:3])


def _stable_hashes(keys: Iterable[bytes]) -> Numbers:
    return np.fromiter(map(_stable_hash, keys), np.int64)


def _matrix(
    stances: Stances, voters: Sequence[Author], texts: Sequence[bytes]
) -> VoteMatrix:
    numbers = {who: number for number, who in enumerate(voters)}
    values = {Stance.AFFIRM: 1, Stance.DISSENT: 0}
    cells = (
        (numbers[who], column, values[stance])
        for column, id_ in enumerate(texts)
        for who, stance in stances[id_].items()
        if who in numbers and stance in values
    )
    flat = np.fromiter(chain.from_iterable(cells), np.int64)
    rows, columns, is_for = flat.reshape(-1, 3).T.copy()
    return VoteMatrix(rows, columns, is_for, (len(voters), len(texts)))


def _sample(votes: VoteMatrix) -> VoteMatrix:
    within = int((np.bincount(votes.voters).cumsum() <= _FITTED_VOTES).sum())
    count = min(max(within, _FITTED_VOTERS), votes.shape[0])
    some = votes.part(np.flatnonzero(votes.voters < count))
    return VoteMatrix(some.voters, some.texts, some.is_for, (count, votes.shape[1]))


def _predictive_models(votes: VoteMatrix, folds: Numbers) -> Iterator[LatentClasses]:
    """Yield models of two and more classes, while cross-validation favours them."""
    tests = [
        (
            growing_classes(votes.part(np.flatnonzero(folds != fold))),
            votes.part(np.flatnonzero(folds == fold)),
        )
        for fold in range(_FOLDS)
    ]

    def next_loss() -> Numbers:
        losses: Numbers = np.sum([next(each).loss(held) for each, held in tests], 0)
        return losses

    model, before = next(growing_classes(votes)), next_loss()
    for percent in (_FIRST_GAIN, *[_FURTHER_GAIN] * (MAX_GROUPS - 2)):
        after = next_loss()
        if not _is_better(before, after, percent):
            return
        model, before = model.split(), after
        yield model


def _is_better(before: Numbers, after: Numbers, percent: int) -> bool:
    """Whether the voters' loss fell by more than `percent`, and by two
    standard errors.
    """
    gains: list[int] = (before - after).tolist()
    total, count = sum(gains), len(gains)
    spread = count * sum(each**2 for each in gains) - total**2
    return 100 * total > percent * int(before.sum()) and count * total**2 > 4 * spread


def _are_opposed(votes: VoteMatrix, labels: Numbers) -> bool:
    """Whether each pair of groups has a text that one clearly supports and the other
    rejects.
    """
    leanings = []
    for group in np.unique(labels):
        against, in_favour = votes.tally((labels == group).astype(np.int64)).T
        lead = in_favour - against
        leanings.append(np.sign(lead) * (lead**2 >= 4 * (in_favour + against + 1)))
    return all((one * other < 0).any() for one, other in combinations(leanings, 2))
