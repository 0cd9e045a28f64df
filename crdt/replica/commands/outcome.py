"""The result of a command."""

import msgspec


class Outcome(msgspec.Struct, frozen=True):
    """The result of a command."""

    key: str
    """Key of the node or id of the edge."""
    is_created: bool = False
    is_changed: bool = True
    is_merged: bool = False
    """Whether an imported item was merged with local edits of its node."""
    unlinked: tuple[str, ...] = ()
    """Keys of nodes to which an item of a source links no longer."""
    step: int | None = None
    """The step to undo, for commands that report it."""
    tag: str = ""
    """The hash (`text_tag`) of the body after an `EditText` command."""
