"""All that the hostile device may do, by name, so that each can be left out."""

from collections.abc import Callable, Mapping
from typing import Final

from tests.support.hostile.envelope_acts import ENVELOPE_ACTS
from tests.support.hostile.graph_acts import GRAPH_ACTS
from tests.support.hostile.roster_acts import ROSTER_ACTS
from tests.support.hostile.space import HostileSpace

type HostileAct = Callable[[HostileSpace], None]

HOSTILE_ACTS: Final[Mapping[str, HostileAct]] = {
    act.__name__: act for act in (*GRAPH_ACTS, *ENVELOPE_ACTS, *ROSTER_ACTS)
}
