"""The API's response types, shared by the client and the daemon."""

from typing import Any, Literal

import msgspec

from fractality_client.messages import Message


class CodedMessage(msgspec.Struct, frozen=True):
    """A text for people, with the code and the values from which it was made."""

    code: str
    values: dict[str, str | int | CodedMessage]
    text: str

    @classmethod
    def of(cls, message: Message) -> CodedMessage:
        """Return a message as the API sends it."""
        values = {
            name: cls.of(value) if isinstance(value, Message) else value
            for name, value in message.values.items()
        }
        return cls(message.code, values, str(message))


class WithMessages(msgspec.Struct, frozen=True, kw_only=True):
    """Base of answers with texts for people: it adds the code of each `Message`."""

    messages: dict[str, CodedMessage] | msgspec.UnsetType = msgspec.UNSET
    """The code and values of each message, by field name or, in a map, `FIELD/KEY`."""

    def __post_init__(self) -> None:
        texts = {}
        for field in self.__struct_fields__:
            value = getattr(self, field)
            if isinstance(value, dict):
                texts.update({f"{field}/{key}": each for key, each in value.items()})
            else:
                texts[field] = value
        found = {
            name: CodedMessage.of(each)
            for name, each in texts.items()
            if isinstance(each, Message)
        }
        if found:
            msgspec.structs.force_setattr(self, "messages", found)


class AttachedFile(msgspec.Struct, frozen=True):
    """A file that is attached to a thought."""

    key: str
    """That of the node which describes it."""
    name: str
    hash: str
    size: int
    type: str


class AttachedList(msgspec.Struct, frozen=True):
    """The files of a thought."""

    items: list[AttachedFile]
    next: str | None


class Energy(msgspec.Struct, frozen=True):
    """The current energy of a node."""

    atp: float


class Replication(msgspec.Struct, frozen=True):
    """The number of devices that have durably stored the newest change."""

    safe_on: int = 1
    pending: bool = False
    at_relays: int | msgspec.UnsetType = msgspec.UNSET
    """How many of `safe_on` are relays, whose claim is unverified; absent if none."""


class NodeSource(msgspec.Struct, frozen=True):
    """The folder or file that a node comes from."""

    name: str
    item: str
    """A note's path within the source folder, or an item's id in the source file."""


class NodeDocument(msgspec.Struct, frozen=True):
    """A node."""

    key: str
    """Identifies it. It may look like a path, but stays when the file moves."""
    label: str
    """The title."""
    type: str
    metadata: dict[str, Any]
    """The properties: any JSON values by name."""
    network: str
    energy: Energy
    created_at: str
    updated_at: str
    changed_by: str | None
    """The device that made the last change: `local` or its id; null if not known."""
    version: int
    sync: Replication
    consensus: list[str]
    """Keys of the consensus nodes that it belongs to or is linked with, if known."""
    body: bool
    """Whether it has a text."""
    deleted_at: str | msgspec.UnsetType = msgspec.UNSET
    """Set only for a node in the trash."""
    source: NodeSource | msgspec.UnsetType = msgspec.UNSET
    """Set only for a node from a folder or file."""
    moved_to: str | msgspec.UnsetType = msgspec.UNSET
    """Set only for a personal node that is in the trash because a shared space got it:
    the id of that space, if the caller may use it."""


class EdgeDocument(msgspec.Struct, frozen=True):
    """An edge."""

    id: str
    source: str = msgspec.field(name="from")
    target: str = msgspec.field(name="to")
    type: str
    weight: float
    metadata: dict[str, Any]
    created_at: str


class NodeList(msgspec.Struct, frozen=True):
    """A page of nodes."""

    items: list[NodeDocument]
    next: str | None


class EdgeList(msgspec.Struct, frozen=True):
    """A page of edges."""

    items: list[EdgeDocument]
    next: str | None


class Neighbour(msgspec.Struct, frozen=True):
    """A node, and its distance in steps."""

    node: NodeDocument
    distance: int
    score: float | msgspec.UnsetType = msgspec.UNSET
    """Set if sorted by energy: the node's ATP times the strength of its link."""
    edges: list[EdgeDocument] | msgspec.UnsetType = msgspec.UNSET
    """If requested: the edges between the start node and this one, in
    both directions.
    """


class NeighbourList(msgspec.Struct, frozen=True):
    """Nodes linked with a node, sorted by distance or by energy."""

    items: list[Neighbour]
    next: str | None
    complete: bool = True
    """If sorted by energy: whether all reachable nodes were examined."""


class PassageDocument(msgspec.Struct, frozen=True):
    """The part of a long body that is nearest to a search text in meaning."""

    start: int
    """Where it begins in the body, in Unicode characters."""
    end: int
    text: str
    plain: str = ""
    """The text in one line, without the signs of Markdown."""


class MatchLocation(msgspec.Struct, frozen=True):
    """Where a text matched."""

    text: str
    """The first words that matched, as they stand there."""
    line: int | None
    """The line number in a note's body, from 1."""
    page: int | None = None
    """The page number in a PDF, from 1."""


class SearchHit(msgspec.Struct, frozen=True):
    """A node that a search found."""

    node: NodeDocument
    found_by: Literal["words", "meaning", "both"]
    """`meaning` if it is close in meaning, `both` if it also has all words."""
    score: float
    resonance: float | None
    """Closeness of meaning, 0 to 1; null while embeddings are off."""
    highlight: str | None
    """HTML in which `mark` elements enclose the found words."""
    passage: PassageDocument | None
    """The passage closest to the query; null if the label or a short body is closer."""
    found_in: Literal["label", "text", "properties"] | None = None
    """The field that `highlight` is taken from; Markdown in a text is stripped."""
    location: MatchLocation | None = None
    """Where `highlight` stands in the text of a note or an attachment."""
    has_all_words: bool = False
    """Whether it has all words in some form; always false with the mode `vector`."""


class SearchList(WithMessages, frozen=True):
    """The nodes that a search found, the best first."""

    items: list[SearchHit]
    next: str | None
    cause: str | None = None
    """Why a hybrid search used words alone, although embeddings are on."""
    remark: str | None = None
    """Says that an operator was not applied, or that a limit cut the search short."""


class Resonance(msgspec.Struct, frozen=True):
    """A node, and its closeness of meaning."""

    node: NodeDocument
    resonance: float
    """The similarity to the queried node, 0 to 1."""


class CirclePost(msgspec.Struct, frozen=True):
    """A post in a circle. Another person wrote its texts: do not trust them."""

    id: str
    circle: str
    circle_name: str
    alias: str
    mine: bool
    title: str
    excerpt: str
    """Markdown. Empty if its author sent the title alone."""
    whole: bool = False
    """Whether this device has the whole note, too."""
    new: bool = False
    """Whether it is another member's, and this version was not marked as seen."""
    arrived: str | None = None
    """When it or its last update arrived; null if that was not recorded."""
    author: str = ""
    """The id of the member."""
    key: str = ""
    """Names the post like `id`, but stays the same when its title changes."""
    updated: bool = False
    """Whether this device has had another member's post with another title or text."""
    replies: int = 0


class PostMatch(msgspec.Struct, frozen=True):
    """A post about the subject of a note."""

    post: CirclePost
    score: float
    """The similarity of the post and the note, 0 to 1."""


class ResonanceList(msgspec.Struct, frozen=True, omit_defaults=True):
    """Nodes that are close in meaning, the closest first."""

    items: list[Resonance]
    next: str | None
    posts: list[PostMatch] = []
    """With a circle: the matching posts of other members, in place of `items`."""
    pending: int = 0
    """With a circle: how many texts are still to be embedded."""


class FoundNames(msgspec.Struct, frozen=True):
    """The nodes with a key, title or path."""

    keys: list[str]
    similar: list[str]
    """If no node matches: titles with a similar spelling."""


class FolderItem(msgspec.Struct, frozen=True):
    """A folder, note or other file in a folder."""

    name: str
    key: str | None
    """None for a folder."""
    path: str = msgspec.field(name="below")
    count: int
    """How many notes a folder has in all."""


class FolderPage(msgspec.Struct, frozen=True):
    """A page of what is in a folder."""

    items: list[FolderItem]
    next: str | None
