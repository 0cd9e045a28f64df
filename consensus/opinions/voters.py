"""Chooses the voters who have cast enough votes to be in an opinion group."""

from collections import Counter
from typing import Final

from consensus.opinions.stances import Stances
from consensus.records.contribution import Author

MIN_VOTES: Final = 7
"""The minimum number of votes for a member to be in an opinion group."""
MIN_VOTERS: Final = 20
"""With fewer counted voters, the plain tally is as informative as opinion groups."""
MIN_SIDE: Final = 5
"""The minimum number of voters in an opinion group."""


def votes_by_author(stances: Stances) -> Counter[Author]:
    """Return the number of votes of each voter, passes included."""
    return Counter(author for on_it in stances.values() for author in on_it)


def active_voters(cast: Counter[Author]) -> list[Author]:
    """Return the voters with enough votes to be in a group, the most active first."""
    active = [author for author, count in cast.items() if count >= MIN_VOTES]
    return sorted(active, key=lambda author: (-cast[author], author))
