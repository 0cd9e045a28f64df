"""Computes the consensus of a set of contributions, incrementally as records arrive.

Specification: docs/protocol/consensus.md. Rules of this file:

1. Neighbours and stars are updated with every record. Groups and nodes are computed
   when somebody asks for the result.
2. The incremental result is always equal to that of `consensus`, which computes
   everything from the beginning.
"""

from collections import defaultdict
from collections.abc import Container, Iterable
from typing import Final

from consensus.records.contribution import MAX_EPOCH, Author, Contribution
from consensus.rule.dense_stars import DenseStars
from consensus.rule.field import CancelCheck, Field, TooManyPairsError
from consensus.rule.groups import Groups
from consensus.rule.invitations import InviteTree
from consensus.rule.neighbours import Neighbours
from consensus.rule.nodes import Nodes
from consensus.rule.parameters import MAX_PAIRS, Preset
from consensus.rule.record_map import RecordMap, RecordMapChange
from consensus.rule.result import ConsensusNode, Result, result_of
from consensus.rule.stars import Stars

_ALWAYS_SINGLE: Final = 64
"""Fewer changed records than this are always applied one by one."""
_REBUILD_SHARE: Final = 8
"""If more than 1 / this of the records change, a full recomputation is faster."""


class Resonance:
    """The consensus of one circle on one device."""

    def __init__(
        self,
        circle: bytes,
        preset: Preset,
        check_cancelled: CancelCheck = lambda: None,
        *,
        max_pairs: int = MAX_PAIRS,
    ) -> None:
        """Call `check_cancelled` during long computations; it may raise to cancel them.

        After that this object is incomplete and must be thrown away. With more than
        `max_pairs` pairs of similar contributions the result is the same, and takes
        longer after a change.
        """
        self._circle = circle
        self._preset = preset
        self._check_cancelled = check_cancelled
        self._max_pairs = max_pairs
        self._models: dict[bytes, _OneModel] = {}
        self.records: Final = RecordMap()

    def put(self, records: Iterable[Contribution]) -> None:
        """Add valid records of this circle whose authors are members."""
        self._apply([self.records.put(record) for record in records])

    def drop(self, records: Iterable[Contribution]) -> None:
        """Remove records that this device no longer holds."""
        self._apply([self.records.drop(record) for record in records])

    def forget(self, author: Author) -> None:
        """Remove all records of a former member."""
        self._apply([self.records.forget(author)])

    def nearest(
        self,
        vector: bytes,
        model: bytes,
        limit: int,
        excluding: Author | None = None,
    ) -> list[tuple[Contribution, int]]:
        """Return the contributions most similar to a vector by `model`.

        The most similar comes first; of equally similar ones the smaller id. The
        similarity is in basis points. Those of the author `excluding` are left out.
        """
        known = self._models.get(model)
        return [] if known is None else known.nearest(vector, limit, excluding)

    def result(self, invitations: InviteTree, present_epoch: int = MAX_EPOCH) -> Result:
        """Return the consensus of the records that take part now.

        `present_epoch` is the present week; only the shown scores depend on it.
        """
        found: list[ConsensusNode] = []
        for model in self._models.values():
            found += model.nodes(invitations, present_epoch)
        return result_of(found)

    def _apply(self, changes: Iterable[RecordMapChange]) -> None:
        entering: defaultdict[bytes, dict[bytes, Contribution]] = defaultdict(dict)
        leaving: defaultdict[bytes, set[bytes]] = defaultdict(set)
        for change in changes:
            for each in change.leaving:
                if entering[each.model].pop(each.id, None) is None:
                    leaving[each.model].add(each.id)
            for each in change.entering:
                if each.id in leaving[each.model]:
                    leaving[each.model].discard(each.id)
                else:
                    entering[each.model][each.id] = each
        for tag in entering.keys() | leaving.keys():
            model = self._models.get(tag)
            if model is None:
                model = self._models[tag] = _OneModel(
                    self._circle,
                    self._preset,
                    Field((), self._check_cancelled, self._max_pairs),
                )
            model.change(list(entering[tag].values()), leaving[tag])
            if model.is_empty:
                del self._models[tag]


class _OneModel:
    """The consensus of the contributions whose vectors one model made."""

    def __init__(self, circle: bytes, preset: Preset, field: Field) -> None:
        self._circle = circle
        self._preset = preset
        self._thresholds = preset.value
        self._check_cancelled = field.check_cancelled
        self._neighbours: Neighbours | None
        self._stars: Stars | None
        self._groups: Groups | None
        self._begin(field)

    @property
    def is_empty(self) -> bool:
        """Whether no contribution takes part."""
        return self._field.gone == len(self._field)

    def change(self, entering: list[Contribution], leaving: set[bytes]) -> None:
        """Add and remove contributions; compute everything again if that is faster."""
        active = len(self._field) - self._field.gone
        changed = len(entering) + len(leaving)
        is_much = changed > max(_ALWAYS_SINGLE, active // _REBUILD_SHARE)
        if is_much or self._field.gone + len(leaving) > max(_ALWAYS_SINGLE, active):
            self._begin_again(entering, leaving)
            return
        for id_ in leaving:
            self._check_cancelled()
            self._remove(id_)
        for at, each in enumerate(entering, start=1):
            self._check_cancelled()
            self._add(each)
            if (
                self._neighbours is not None
                and self._neighbours.pairs > self._field.max_pairs
            ):
                self._begin_again(entering[at:], set())
                return

    def nearest(
        self, vector: bytes, limit: int, excluding: Author | None
    ) -> list[tuple[Contribution, int]]:
        """Return the contributions most similar to a vector."""
        return self._field.nearest(vector, limit, excluding)

    def nodes(
        self, invitations: InviteTree, present_epoch: int
    ) -> Iterable[ConsensusNode]:
        """Return the nodes of this model."""
        if self._groups is None:
            dense = DenseStars(self._field, self._thresholds.star)
            self._groups = Groups(self._field, dense, dense.rank, self._thresholds)
        groups, joined = self._groups.compute()
        return self._nodes.compute(groups, joined, invitations, present_epoch)

    def _add(self, contribution: Contribution) -> None:
        number = self._field.add(contribution)
        if self._neighbours is None or self._stars is None:
            self._groups = None
        else:
            self._neighbours.add(number)
            self._stars.add(number)

    def _remove(self, id_: bytes) -> None:
        number = self._field.remove(id_)
        if self._neighbours is None or self._stars is None:
            self._groups = None
        else:
            self._neighbours.remove(number)
            self._stars.remove(number)

    def _begin_again(
        self, entering: Iterable[Contribution], leaving: Container[bytes]
    ) -> None:
        """Recompute everything from the current posts, plus `entering`, minus
        `leaving`.
        """
        there = zip(self._field.contributions, self._field.is_here, strict=True)
        staying = (
            each for each, is_here in there if is_here and each.id not in leaving
        )
        contributions = [*staying, *entering]
        max_pairs = self._field.max_pairs
        self._begin(Field(contributions, self._check_cancelled, max_pairs))

    def _begin(self, field: Field) -> None:
        """Restart the clustering with the posts in `field`.

        With too many similar pairs to store, it is deferred until the result is needed.
        """
        self._field = field
        self._neighbours, self._stars, self._groups = None, None, None
        self._nodes = Nodes(field, self._circle, self._preset)
        try:
            neighbours = Neighbours(field, self._thresholds.star)
        except TooManyPairsError:
            return
        self._neighbours = neighbours
        self._stars = Stars(field, neighbours)
        self._groups = Groups(field, self._stars, neighbours.rank, self._thresholds)


def consensus(
    circle: bytes,
    preset: Preset,
    invitations: InviteTree,
    records: Iterable[Contribution],
) -> Result:
    """Return the consensus of valid records of a circle, which may be in any order."""
    resonance = Resonance(circle, preset)
    resonance.put(records)
    return resonance.result(invitations)
