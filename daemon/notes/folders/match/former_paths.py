"""Says whether a file is an editor's save of a note that has left the file's path."""

from collections.abc import Iterable, Sequence
from typing import Final

from msgspec.structs import replace

from daemon.notes.imports.renames import BY_LINES, own_text

_SAME_NOTE: Final = replace(BY_LINES, of=max)


def is_late_save(
    saved: bytes,
    versions: Sequence[bytes],
    *,
    other: bytes | None,
    is_repeated: bool,
) -> bool:
    """Whether the bytes `saved` at a renamed note's former path are an edit of it.

    `versions` are the note's contents, the newest first. `other` is the synced content
    of the note that has the path now. A save `is_repeated` if one came there before.
    """
    if other is None and not is_repeated:
        # An unchanged text may be a copy that was made on purpose.
        return saved not in versions and is_save_of(saved, versions)
    # A repeated save has no new line, and must not replace the other note either.
    return is_of_former_note(saved, versions, other or b"")


def is_of_former_note(saved: bytes, versions: Iterable[bytes], other: bytes) -> bool:
    """Whether a save resembles a note's `versions`, and not the `other` note."""
    return resembles_any(saved, versions) and not resembles(saved, other)


def is_save_of(saved: bytes, versions: Sequence[bytes]) -> bool:
    """Whether a file is a note's last version, edited or not.

    Any other one without a new line is more likely the next note from its template.
    """
    new, *old = ({*_own(each).splitlines()} for each in (saved, *versions))
    is_old = [new] != old[:1] and not new.difference(*old)
    return bool(versions) and resembles(saved, versions[0]) and not is_old


def resembles(one: bytes, other: bytes) -> bool:
    return _SAME_NOTE.holds(_own(one), _own(other))


def resembles_any(content: bytes, versions: Iterable[bytes]) -> bool:
    return any(resembles(content, each) for each in versions)


def _own(content: bytes) -> str:
    return own_text(content.decode(errors="replace"), frozenset())
