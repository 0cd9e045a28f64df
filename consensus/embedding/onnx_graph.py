"""Writes a computation graph in the ONNX format, a Protocol Buffers message.

Specification: onnx/onnx.proto at github.com/onnx/onnx. The package `onnx` does this,
too, but importing it takes several times as long as loading a model.
"""

import struct
from typing import Any, Final

import numpy.typing as npt

type Attribute = int | float | list[int]
INPUT: Final = "input"
MICROSOFT: Final = "com.microsoft"
"""The domain of the operators that onnxruntime adds to the standard ones."""
_IR_VERSION: Final = 8
_OPERATOR_SETS: Final = {"": 17, MICROSOFT: 1}
_FLOAT: Final = 1
_ELEMENT_TYPES: Final = {"float32": _FLOAT, "int8": 3}


class OnnxGraph:
    """A graph with one input and one output, both of floats. Values go by name."""

    def __init__(self) -> None:
        self._fields: list[bytes] = []

    def constant(self, array: npt.NDArray[Any]) -> str:
        """Add an array of float32 or int8, and return its name."""
        name = f"constant{len(self._fields)}"
        little_endian = array.astype(array.dtype.newbyteorder("<"), copy=False)
        tensor = (
            *(_integer(1, size) for size in array.shape),
            _integer(2, _ELEMENT_TYPES[array.dtype.name]),
            _text(8, name),
            _nested(9, little_endian.tobytes()),
        )
        self._fields.append(_nested(5, *tensor))
        return name

    def apply(
        self, operator: str, *inputs: str, domain: str = "", **attributes: Attribute
    ) -> str:
        """Add an operation, and return the name of its result.

        An empty name stands for an optional input that is left out.
        """
        name = f"value{len(self._fields)}"
        node = (
            *(_text(1, each) for each in inputs),
            _text(2, name),
            _text(4, operator),
            *(_nested(5, _attribute(*each)) for each in attributes.items()),
            _text(7, domain),
        )
        self._fields.append(_nested(1, *node))
        return name

    def model(self, output: str) -> bytes:
        """Return the model that computes the value `output` from `INPUT`."""
        floats = _nested(2, _nested(1, _integer(1, _FLOAT)))
        graph = (
            *self._fields,
            _text(2, "graph"),
            _nested(11, _text(1, INPUT), floats),
            _nested(12, _text(1, output), floats),
        )
        operator_sets = (
            _nested(8, _text(1, domain), _integer(2, version))
            for domain, version in _OPERATOR_SETS.items()
        )
        return b"".join((_integer(1, _IR_VERSION), _nested(7, *graph), *operator_sets))


def _attribute(name: str, value: Attribute) -> bytes:
    """Return an AttributeProto; its field 20 says which other field has the value."""
    if isinstance(value, float):
        kind, content = 1, _varint(2 << 3 | 5) + struct.pack("<f", value)
    elif isinstance(value, int):
        kind, content = 2, _integer(3, value)
    else:
        kind, content = 7, b"".join(_integer(8, each) for each in value)
    return _text(1, name) + content + _integer(20, kind)


def _integer(field: int, value: int) -> bytes:
    return _varint(field << 3) + _varint(value)


def _text(field: int, text: str) -> bytes:
    return _nested(field, text.encode())


def _nested(field: int, *parts: bytes) -> bytes:
    length = _varint(sum(map(len, parts)))
    return b"".join((_varint(field << 3 | 2), length, *parts))


def _varint(value: int) -> bytes:
    """Encode a non-negative integer as a Protocol Buffers varint."""
    encoded = bytearray()
    while value >> 7:
        encoded.append(value & 0x7F | 0x80)
        value >>= 7
    return bytes((*encoded, value))
