"""The requests and answers of the routes that post many notes at once."""

from typing import Annotated, Final, Literal

import msgspec

from consensus.records.excerpt import MAX_LINKS
from daemon.api.posted_notes import PostsInCircle
from daemon.api.shapes import Request
from daemon.circles.publishing.note_drafts import UntickedReason
from daemon.circles.publishing.own_posts import PostChange

MAX_ITEMS: Final = 3_000
_FEW: Final = msgspec.Meta(max_length=MAX_ITEMS)
type _Digest = Annotated[str, msgspec.Meta(pattern="^[0-9a-f]{16}$")]


class NoteOrHeading(Request, frozen=True):
    """A note, or one of its headings."""

    key: str
    heading: str | None = None


class NoteSelection(Request, frozen=True):
    """A selection of notes: the union of the given keys, folders and tag."""

    keys: Annotated[list[str], _FEW] = msgspec.field(default_factory=list)
    folder: str | None = None
    """A path that begins with its source. Subfolders are included."""
    folders: Annotated[list[str], _FEW] = msgspec.field(default_factory=list)
    tag: str | None = None
    """Nested tags are included."""

    @property
    def names_notes(self) -> bool:
        return bool(self.keys or self.folder or self.folders or self.tag)


class LinkNameChoice(Request, frozen=True):
    """Whether the names in links to unposted notes are sent as plain words."""

    send: bool | None = None
    """Null keeps the last choice in this circle, which at first is no."""
    names: Annotated[dict[str, bool], msgspec.Meta(max_length=10 * MAX_ITEMS)] = (
        msgspec.field(default_factory=dict)
    )
    """Ticked and unticked names. When posting, give all that the preview has listed."""


class LinkName(msgspec.Struct, frozen=True):
    """The name of an unposted note, to which a ticked item links."""

    name: str
    ticked: bool
    new: bool
    """Whether it was neither sent nor left out before."""


class ChangedLines(msgspec.Struct, frozen=True):
    """Lines of a post, and those that an update puts in their place."""

    removed: list[str]
    added: list[str]


class NotePreviewContent(NoteSelection, frozen=True):
    """The notes and options for a preview of posting them to a circle."""

    headings: bool = False
    """Offer the headings of the notes, in place of the notes."""
    changed: bool = False
    """Offer only changed posts: those of the notes, or all if no note is named."""
    ticked: Annotated[list[NoteOrHeading], _FEW] = msgspec.field(default_factory=list)
    unticked: Annotated[list[NoteOrHeading], _FEW] = msgspec.field(default_factory=list)
    """Items to deselect, overriding the default selection as `ticked` does. Excerpts
    and links depend on the selection.
    """
    whole: bool = False
    """Offer the whole notes, too."""
    with_new: bool = False
    """With `changed`: also offer the new notes of posted folders."""
    link_names: LinkNameChoice | None = None
    """Without it, the names of unposted notes are hidden."""
    withdraw_unticked: bool = False
    """Whether you will withdraw the posts of `unticked`, so that no text names them."""


class RelatedPost(msgspec.Struct, frozen=True):
    """The parent of a post, or a post to which it links."""

    key: str | None
    heading: str | None
    title: str


class NotePreviewItem(msgspec.Struct, frozen=True):
    """All that would be sent of a note or a heading."""

    key: str
    heading: str | None
    path: str
    """The note's file path, or its title if it has no file. It is not posted."""
    title: str
    excerpt: str | None
    """The excerpt to post; null with `changed` if the title was posted alone."""
    parent: RelatedPost | None
    links: list[RelatedPost]
    digest: str
    """A hash of the excerpt and the note. Send it back when posting, so that a manual
    edit of the excerpt can be distinguished from a later change of the note.
    """
    ticked: bool
    reason: UntickedReason | None
    """Why it starts unticked. With `too_long` and `not_one_line` it cannot be posted.
    """
    state: Literal["new", "posted", "changed"]
    changes: list[PostChange]
    posted_title: str | None
    posted_excerpt: str | None
    edited: bool
    """Whether `excerpt` is the posted one, because its author has edited that."""
    default_excerpt: str
    """The beginning of the note, as Markdown."""
    whole: str | None
    """The whole note, if that is asked for or posted, and is not too long."""
    whole_too_long: bool
    posted_whole: bool
    difference: list[ChangedLines]
    """How the text differs from the posted one."""
    posted_id: str | None
    whole_changed: bool
    """Whether `whole` has other words than the posted whole note, if there is one."""
    votes: int
    """Members' votes on the post. They are lost if any of its words change."""
    replies: int
    """Other people's replies, which go if the post is withdrawn."""


class NotePreview(msgspec.Struct, frozen=True):
    """What posting some notes would send."""

    items: list[NotePreviewItem]
    room: int
    """How many new posts this person can add."""
    notice: str
    """Who can read the titles."""
    excerpt_notice: str
    """Who can read the excerpts, parents and links."""
    declined: int
    """How many items start unticked because they were unticked or withdrawn before."""
    link_names: list[LinkName]
    """The new ones first."""
    sends_link_names: bool
    """Whether the texts have the ticked names."""


class NotePostItem(Request, frozen=True):
    """A note or a heading, with the texts that its preview has shown."""

    key: str
    title: str
    heading: str | None = None
    excerpt: str | None = None
    """Null sends the title alone. A post that keeps its title keeps its excerpt,
    unless the request has `replace_texts`.
    """
    parent: NoteOrHeading | None = None
    links: Annotated[list[NoteOrHeading], msgspec.Meta(max_length=MAX_LINKS)] | None = (
        None
    )
    """If null, the links and the parent are those that the note has now."""
    digest: _Digest | None = None
    whole: str | None = None
    """The note's full text. Posting an excerpt without it withdraws an earlier one."""


class NotePostsContent(Request, frozen=True):
    """Posts to add or update."""

    items: Annotated[list[NotePostItem], _FEW]
    """May be empty only with `declined` or `unticked`."""
    with_excerpts: bool = False
    """The consent to send excerpts, parents and links. Without it they are ignored."""
    with_whole_notes: bool = False
    """The further consent to send whole notes."""
    folders: Annotated[list[str], _FEW] = msgspec.field(default_factory=list)
    """Previewed folders. Notes that are added to them later count as new."""
    declined: Annotated[list[str], _FEW] = msgspec.field(default_factory=list)
    """Keys of new notes that are not to be offered again."""
    unticked: Annotated[list[NoteOrHeading], _FEW] = msgspec.field(default_factory=list)
    """Like `declined`, for notes and headings. They start unticked from now on."""
    link_names: LinkNameChoice | None = None
    """The choice with which the texts were previewed. It is remembered."""
    replace_texts: bool = False
    """Whether a title that is sent alone withdraws the texts posted with it before."""


class NotePostsResult(msgspec.Struct, frozen=True):
    """The numbers of added, updated and unchanged posts, and a privacy notice."""

    added: int
    updated: int
    unchanged: int
    notice: str


class NotePostsQuery(Request, frozen=True):
    """Which posts to list."""

    key: str | None = None
    """Only those of this note and its headings."""


class NotePostDocument(msgspec.Struct, frozen=True):
    """A post of this person, as members have it."""

    id: str
    key: str | None
    """Null if its note is deleted, or is not on this device."""
    heading: str | None
    title: str
    excerpt: str | None
    """Null if the title was posted alone."""
    parent: RelatedPost | None
    links: list[RelatedPost]
    edited: bool
    state: Literal["posted", "changed", "gone"]
    """`gone`: this device does not have its note or heading."""
    changes: list[PostChange]
    since: str
    hidden: bool
    whole: bool


class NotePostList(msgspec.Struct, frozen=True):
    """The posts of this person, the newest first."""

    items: list[NotePostDocument]
    room: int
    new_notes: int
    """How many notes were added to posted folders; 0 with `key`."""


class FoundNotePosts(msgspec.Struct, frozen=True):
    """The circles in which some notes are posted."""

    items: list[PostsInCircle]


class NoteWithdrawalContent(NoteSelection, frozen=True):
    """Posts to withdraw: some by id, and all of some notes and their headings."""

    ids: Annotated[list[str], _FEW] = msgspec.field(default_factory=list)
    dry_run: bool = False


class NoteWithdrawal(msgspec.Struct, frozen=True):
    """The posts that were withdrawn, or would be."""

    ids: list[str]
    titles: list[str]
    notice: str
    replies: int
    """Other people's replies, which go with these posts."""
