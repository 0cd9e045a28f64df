"""Counts authors by the invite tree, so that nobody makes consensus with sock puppets.

Specification: docs/protocol/consensus.md.

Rule: each founder counts. Of one branch at most two authors count. A branch is a member
whom a founder invited or vouched for, and everybody whom that member invited, directly
or through others. A member for whom a founder vouched begins a branch of their own.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Final

import msgspec

from consensus.records.contribution import Author
from consensus.rule.parameters import MAX_PER_BRANCH
from crdt.errors import InvalidError


class InvitedMember(msgspec.Struct, frozen=True):
    """The invitation by which one member came in."""

    inviter: Author | None
    """None for a founder."""
    is_vouched: bool = False
    """Whether a founder vouched for this member, whoever invited them."""


class InviteTree:
    """The invite tree of a circle. An author who is not in it counts as a founder."""

    def __init__(self, invitations: Mapping[Author, InvitedMember]) -> None:
        """Raise `InvalidError` if the invitations form a cycle."""
        self._branches = _branches(invitations)

    def counted(self, authors: Iterable[Author]) -> int:
        """Count distinct `authors`, but at most two of each invitation branch."""
        branches = Counter(map(self._branches.get, authors))
        founders = branches.pop(None, 0)
        return founders + sum(min(MAX_PER_BRANCH, size) for size in branches.values())

    def first_counted(self, authors: Iterable[Author]) -> list[Author]:
        """Return the distinct `authors` who count: founders, and the first two of each
        invitation branch.
        """
        taken = Counter[Author]()
        found = []
        for author in authors:
            branch = self._branches.get(author, author)
            taken[branch] += 1
            if taken[branch] <= MAX_PER_BRANCH:
                found.append(author)
        return found

    def one_of_each(self, contributions: Mapping[bytes, Author]) -> list[bytes]:
        """Return the smallest post id of each founder and each invitation branch.

        `contributions` maps post ids to authors.
        """
        chosen: dict[Author, bytes] = {}
        for identity in sorted(contributions):
            author = contributions[identity]
            chosen.setdefault(self._branches.get(author, author), identity)
        return list(chosen.values())


def _branches(invitations: Mapping[Author, InvitedMember]) -> dict[Author, Author]:
    """Return for each member, except founders, the first member of their branch."""
    found: dict[Author, Author] = {}
    for author in invitations:
        path: dict[Author, None] = {}
        here = author
        head: Author | None = None
        while head is None:
            if here in path:
                raise InvalidError("inviter", "members cannot have invited each other")
            invitation = invitations.get(here, _FOUNDER)
            if invitation.inviter is None:
                break
            path[here] = None
            head = here if invitation.is_vouched else found.get(here)
            here = invitation.inviter
        if path:
            # Nobody on the way was vouched for. So the branch begins with the member
            # whom the founder invited.
            found.update(dict.fromkeys(path, head or next(reversed(path))))
    return found


_FOUNDER: Final = InvitedMember(inviter=None)
