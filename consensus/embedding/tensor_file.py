"""Reads the weights of a model from a file in the safetensors format.

File := <length of the header (8 bytes, little-endian)> <header (JSON)> <numbers>
The numbers stay on the disk until somebody uses them, and processes with the same model
share them in memory. But those of 16 bits are widened in a copy.
"""

import math
import os
import weakref
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Annotated, Final

import msgspec
import numpy as np
import numpy.typing as npt

from fractality_client import platform

type Tensor = npt.NDArray[np.float32]
_LENGTH_BYTES: Final = 8
_MAX_HEADER_BYTES: Final = 1024 * 1024
_FLOAT_BYTES: Final = {"F32": 4, "BF16": 2}
_METADATA: Final = "__metadata__"
type _Natural = Annotated[int, msgspec.Meta(ge=0, lt=2**40)]


class _Entry(msgspec.Struct):
    """A tensor's type, shape and byte offsets after the header."""

    dtype: str
    shape: Annotated[list[_Natural], msgspec.Meta(max_length=4)]
    data_offsets: tuple[_Natural, _Natural]


def read_tensors(path: Path, without: str = "") -> Mapping[str, Tensor]:
    """Return the float tensors in a file by name, `without` one; do not change them.

    Raises `ValueError` if the file is damaged, `OSError` if it cannot be read.
    """
    begin, entries = _read_header(path)
    content = np.memmap(path, np.uint8, "r", offset=begin)
    if any(not _is_within(each, len(content)) for each in entries.values()):
        raise ValueError("the file is shorter than its header says")
    return {
        name: _floats(content[slice(*each.data_offsets)], each.dtype).reshape(
            each.shape
        )
        for name, each in entries.items()
        if name != without
    }


class MatrixRows:
    """A matrix in a file, whose rows are read on demand.

    The system would keep 64 KiB in memory for each row of a mapped matrix.
    """

    def __init__(self, path: Path, name: str) -> None:
        """Open a matrix; the errors are those of `read_tensors`, and `KeyError`."""
        begin, entries = _read_header(path)
        self._count, columns = entries[name].shape
        self._begin = begin + entries[name].data_offsets[0]
        self._type = entries[name].dtype
        self._row_bytes = columns * _FLOAT_BYTES[self._type]
        self._file = platform.open_file(path, os.O_RDONLY)
        weakref.finalize(self, os.close, self._file)

    def read(self, numbers: Sequence[int]) -> Tensor:
        """Return the rows with these numbers. Raises `IndexError`, `OSError`."""
        if not 0 <= min(numbers) <= max(numbers) < self._count:
            raise IndexError("the matrix has no such row")
        size = self._row_bytes
        content = b"".join(
            platform.read_at(self._file, size, self._begin + size * each)
            for each in numbers
        )
        return _floats(np.frombuffer(content, np.uint8), self._type).reshape(
            len(numbers), -1
        )


def _read_header(path: Path) -> tuple[int, dict[str, _Entry]]:
    """Return the offset of the tensor data, and the entries of all float tensors."""
    with path.open("rb") as file:
        length = int.from_bytes(file.read(_LENGTH_BYTES), "little")
        if not 0 < length <= _MAX_HEADER_BYTES:
            raise ValueError("the header has no valid length")
        header = msgspec.json.decode(file.read(length), type=dict[str, msgspec.Raw])
    header.pop(_METADATA, None)
    entries = {
        name: msgspec.json.decode(each, type=_Entry) for name, each in header.items()
    }
    floats = {
        name: each for name, each in entries.items() if each.dtype in _FLOAT_BYTES
    }
    return _LENGTH_BYTES + length, floats


def _is_within(entry: _Entry, length: int) -> bool:
    begin, end = entry.data_offsets
    size = _FLOAT_BYTES[entry.dtype] * math.prod(entry.shape)
    return end <= length and end - begin == size


def _floats(content: npt.NDArray[np.uint8], type_: str) -> Tensor:
    if type_ == "F32":
        return np.asarray(content).view("<f4")
    # A bfloat16 is the upper half of a float32.
    wide = np.asarray(content).view("<u2").astype(np.uint32)
    wide <<= 16
    return wide.view(np.float32)
