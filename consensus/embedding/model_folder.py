"""Finds the folder of a model, and computes the model's tag from its files.

Models with a name are kept in the person's data folder, where no upgrade removes them.
Nothing here downloads them: `model_download` does, when a person asks for it.
"""

import hashlib
import os
import sys
import time
from contextlib import suppress
from pathlib import Path
from typing import Final

import msgspec

from consensus.embedding.published_models import (
    ENGLISH,
    PUBLISHED,
    TOKENIZER,
    WEIGHTS,
    PublishedFile,
    PublishedModel,
    tag_of_files,
)
from fractality_client import platform

MODELS: Final = platform.models_folder(os.environ)
BESIDE_PROGRAM: Final = Path(sys.prefix) / "share" / "fractality" / "models"
"""Models for all who use this installation, such as the machine's service."""
_TRUSTED_SECONDS: Final = 7 * 24 * 3600


def published_folder(model: PublishedModel) -> Path:
    """Return the folder in which a published model is, or would be, installed."""
    own, shared = MODELS / model.name, BESIDE_PROGRAM / model.name
    return shared if os.path.isdir(shared) and not os.path.isdir(own) else own


def find_model(named: str | None) -> Path | None:
    """Return the folder of the model to use, None if it has to be downloaded first.

    `named` is a published model or a folder. A folder is returned unchecked: if it is
    broken, the person shall be told so instead of getting another model.
    """
    model = PUBLISHED.get(named or ENGLISH.name)
    if model is None:
        return Path(named or "").expanduser()
    folder = published_folder(model)
    return folder if os.path.isdir(folder) else None


def file_digest(path: Path) -> bytes:
    """Return the SHA-256 of a file."""
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").digest()


class _KnownDigest(msgspec.Struct, frozen=True):
    """A cached SHA-256 of a file, with the file's size and times when it was hashed."""

    digest: bytes
    size: int
    modified_ns: int
    changed_ns: int
    """The ctime, which programs cannot set, unlike the modification time."""
    computed_s: float


def _known_digest(path: Path) -> bytes:
    """Return the SHA-256 of a file, cached if the file is in one of our model folders.

    Reading all weights is the slowest part of opening a model. The cache expires after
    `_TRUSTED_SECONDS`, to detect disk corruption.
    """
    state, cache_file = path.stat(), path.with_suffix(".digest")
    file_stat = state.st_size, state.st_mtime_ns, platform.touched_ns(str(path), state)
    with suppress(OSError, msgspec.DecodeError):
        known = msgspec.msgpack.decode(cache_file.read_bytes(), type=_KnownDigest)
        is_same = file_stat == (known.size, known.modified_ns, known.changed_ns)
        if is_same and 0 <= time.time() - known.computed_s < _TRUSTED_SECONDS:
            return known.digest
    digest = file_digest(path)
    if path.parent.parent in (MODELS, BESIDE_PROGRAM):
        known = _KnownDigest(digest, *file_stat, time.time())
        with suppress(OSError):  # the program may be installed for reading only
            cache_file.write_bytes(msgspec.msgpack.encode(known))
    return digest


def folder_tag(folder: Path) -> bytes | None:
    """Return the hash that identifies a folder's model; None if files are missing.

    It covers the tokenizer and all weights, including those in subfolders.
    """
    try:
        weights = _known_digest(folder / WEIGHTS)
        parts = [file_digest(each) for each in sorted(folder.glob(f"*/{WEIGHTS}"))]
        if parts:
            weights = hashlib.sha256(weights + b"".join(parts)).digest()
        return tag_of_files(weights, _known_digest(folder / TOKENIZER))
    except OSError:
        return None


def is_whole(path: Path, file: PublishedFile) -> bool:
    """Whether a file is there, and is the one that was published."""
    return path.is_file() and file_digest(path) == bytes.fromhex(file.digest)


def is_damaged(folder: Path, tag: bytes | None) -> bool:
    """Whether the files in a published model's folder differ from the published ones.

    `tag` is what `folder_tag` returns, so large files are not read again.
    """
    model = PUBLISHED.get(folder.name)
    if model is None or folder.parent not in (MODELS, BESIDE_PROGRAM):
        return False
    return tag != model.tag or not all(
        is_whole(folder / name, file)
        for name, file in model.files.items()
        if name not in (WEIGHTS, TOKENIZER)
    )
