"""Keeps the baseline of each attachment when its folder is unshared.

The personal node is made from the shared node's description, with an `Ancestry`. The
vault's next cycle stores its bytes from the file.
"""

from msgspec.structs import replace

from crdt.graph.ancestry import MAX_VERSIONS, Ancestry, version_tag
from crdt.graph.origin import item_in
from crdt.graph.records import Node
from crdt.store.sources.notes_folders import UNMARKED, BaselineEntry
from daemon.attachments.described import described_file
from daemon.notes.folders.plan.versions import encode_state, state_of_file


def attachment_versions(shared: Node | None, entry: BaselineEntry) -> list[str]:
    """Return the `version_tag` of a file and of those that it replaced, newest first.

    Return none unless the file was last synced with the present version of its node.
    """
    file = None if shared is None else described_file(shared)
    if file is None or file.hash != entry.digest.hex():
        return []
    return [*map(version_tag, (file.hash, *file.before)[:MAX_VERSIONS])]


def unchanged_entry(heir: Node, ancestry: Ancestry) -> BaselineEntry | None:
    """Return a baseline entry for the version with which a personal attachment was
    made; None if that has been replaced since.
    """
    file, item = described_file(heir), item_in(heir.metadata) or ""
    if file is None or version_tag(file.hash) != ancestry.versions[0]:
        return None
    digest = bytes.fromhex(file.hash)
    return BaselineEntry(heir.key, item, item, UNMARKED, digest, state_of_file(file))


def paired_attachment(
    path: str, heir: Node, ancestry: Ancestry, shared: Node | None, own: BaselineEntry
) -> BaselineEntry:
    """Pair a file with the personal node that another computer has made.

    `own` is the file's entry in the shared folder. The later version wins; if neither
    computer has had the other's, the cycle makes a conflict copy.
    """
    tag, newest = version_tag(own.digest), ancestry.versions[0]
    is_behind = tag in ancestry.versions
    is_ahead = tag != newest and newest in attachment_versions(shared, own)
    base = unchanged_entry(heir, ancestry)
    if base and (tag == newest or (is_ahead and not is_behind)):
        return replace(base, path=path)
    state = encode_state(own.digest, {}) if is_behind and not is_ahead else own.state
    item = item_in(heir.metadata) or ""
    return BaselineEntry(heir.key, item, path, UNMARKED, own.digest, state)
