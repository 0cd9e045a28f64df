"""The documents for circles, their members and their invitations."""

from typing import Annotated, Literal

import msgspec

from crdt.confidential import Confidential
from daemon.api.shapes import Request
from fractality_client.shapes import WithMessages

type PresetName = Literal["strict", "broad", "multilingual", "granite"]


class CircleContent(Confidential, Request, frozen=True):
    """A circle to found."""

    name: str
    preset: PresetName | None = None
    """`strict` and `broad` are for English; `broad` accepts looser topics. `granite` is
    for other languages, as is `multilingual` with a weaker model. By default
    `strict` or `granite`, by the person's notes. It cannot be changed later."""
    alias: str | None = None
    """This person's name in the circle; by default it is made from the pseudonym."""
    open_at: str | None = None
    """Address of a relay that may read the circle, with `#` and an access code. It
    cannot be changed later."""
    on_map: bool = False
    """Whether its consensus is on the public map of that relay. Then the code behind
    `#` is a map code. It cannot be changed later."""
    guests: bool = False
    """Whether founders may let anybody with a link read all texts and vote, at that
    relay. It cannot be changed later."""
    question: str = ""
    """What the circle asks: one line of at most 280 bytes."""
    description: str = ""
    """Plain text of at most 4,000 bytes, which may have several lines."""


class AnchorContent(Confidential, Request, frozen=True):
    """The relay at which to anchor the consensus."""

    relay: str | None = None
    """Its address, perhaps with `#` and an access code; null for the relay that reads
    the circle."""


class AnchorDocument(msgspec.Struct, frozen=True):
    """A result that a relay keeps with this person's signature."""

    result_hash: str
    differing: list[str]
    """Ids of members who say that they computed another result from the same records.
    There should be none."""


class InviteContent(Request, frozen=True):
    """The number of people who can use an invitation, and its lifetime."""

    uses: Annotated[int, msgspec.Meta(ge=1, le=100)] = 1
    valid_seconds: Annotated[int, msgspec.Meta(ge=60, le=2_592_000)] = 604_800
    admin: bool = False
    """Whether those who use it become admins. Only an admin can give such a ticket."""


class JoinCircleContent(Confidential, Request, frozen=True):
    """The ticket of a member, with which to join."""

    ticket: Annotated[str, msgspec.Meta(max_length=8192)]
    alias: str | None = None
    accepts_reader: bool = False
    """Accepts that a relay reads the circle, if its founder has opened it to one."""
    accepts_map: bool = False
    """Accepts that a relay reads the circle and puts its topics on a public map."""
    accepts_guests: bool = False
    """Accepts that a relay reads it, and that founders can let anybody with a link read
    all texts and vote."""


class InviteDocument(Confidential, frozen=True):
    """An invitation. Anybody who has the ticket can join."""

    ticket: str
    expires_at: str
    uses: int
    anywhere: bool = False
    """Whether it works from other networks."""


class MemberDocument(msgspec.Struct, frozen=True):
    """A person in a circle, under the pseudonym of that circle."""

    id: str
    alias: str
    is_me: bool
    role: Literal["founder", "admin", "member"]
    inviter: str | None
    """Id of the member who invited this person; null for the founder."""
    vouched: bool
    """Whether a founder vouched for this person, who then begins a branch."""
    state: Literal["member", "left", "removed"]
    online: bool
    """Whether a device of this person is linked with this one now."""
    devices: int
    """Number of this person's devices that have announced their addresses."""
    contributions: int
    """Number of this person's published texts."""


class CountsDocument(msgspec.Struct, frozen=True):
    """The size of a circle."""

    members: int
    contributions: int
    mine: int
    """Number of this person's contributions."""
    votes: int
    consensus: int | None
    """Number of consensus nodes in the last result; null before the first."""
    hidden: int = 0
    """Number of texts that a founder has hidden; `contributions` includes members'."""
    mine_hidden: int = 0
    """Number of this person's posts that a founder has hidden."""


class ChecksDocument(WithMessages, frozen=True):
    """The check whether the vector of each contribution belongs to its text."""

    state: Literal["off", "checking", "done"]
    """`off` if this device has no model for the check."""
    unchecked: int
    """Number of contributions without a check, for example those of other models."""
    forged: int
    """Number of contributions that failed the check since the daemon's start."""
    cause: str | None


class ReaderDocument(WithMessages, frozen=True):
    """A relay that reads an open circle and shows its map to everybody."""

    address: str
    has_everything: bool
    """Whether it has all records that this device has."""
    cause: str | None
    """Why the relay lacks some of this device's records, if that is known."""
    on_map: bool = False
    """Whether the circle's consensus is on the public map of this relay."""


class CircleDocument(WithMessages, frozen=True):
    """A circle as this device knows it."""

    id: str
    name: str
    state: Literal["active", "left", "removed"]
    """Whether this person is a member, has left or was removed."""
    preset: PresetName
    mode: Literal["blind", "open"]
    """`blind`: no relay can read the content. `open`: one can, see `reader`."""
    reader: ReaderDocument | None
    """The relay that reads an open circle."""
    threshold: float
    """Lowest resonance with others at which a thought is published automatically."""
    me: str
    alias: str
    is_admin: bool
    """Whether this person may remove members, vouch, set the question, hide texts."""
    counts: CountsDocument
    fingerprint: str
    """Fingerprint of the set of contributions: equal on devices with the same set."""
    result_hash: str | None
    """Hash of the last consensus result; null before the first."""
    links: int
    """Number of the circle's devices that are linked with this one."""
    in_step: bool
    """Whether all linked devices have the same records as this one."""
    cause: str | None
    fix: str | None
    checks: ChecksDocument
    members: list[MemberDocument]
    """All members; those who left or were removed come last."""
    question: str = ""
    """What the circle asks; empty if no founder has set it."""
    description: str = ""
    has_guests: bool = False
    """Whether founders may let anybody with a link read all texts and vote."""
    shows_guest_votes: bool = False
    """Whether this person may read the report with guests' votes."""
    new_posts: int = 0
    """Number of other members' posts that are new or updated, and unseen."""
    new_replies: int = 0
    """Number of unseen replies to posts that this person wrote or replied to."""
    is_only_admin: bool = False
    """Whether this person is the only admin, and there are other members."""
    successor: str | None = None
    """The alias of the member who becomes admin if the only admin leaves."""
    has_votes: bool = False
    """Whether a member has a vote that is not withdrawn."""
    connecting: bool = False
    """Whether this device has just joined, and waits for its first connection."""
    language_warning: str | None = None
    """Advice, if the circle's model does not know the language of many posts."""


class WaitingCircleDocument(WithMessages, frozen=True):
    """A circle that this person has asked to join.

    The request waits at a relay until the device that made the ticket is on.
    """

    id: str
    name: str
    refusal: str | None
    """Why the inviter refused the request; null while it waits."""


class CircleList(msgspec.Struct, frozen=True):
    """The circles of this person; former ones come last."""

    items: list[CircleDocument]
    next: None = None
    waiting: list[WaitingCircleDocument] = []
    """Circles that the person has asked to join, and is not in yet."""
