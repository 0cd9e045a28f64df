"""Whatever a processor does to sums, members accept each other's vectors.

An instruction set decides in which order the products of a sum are added, and whether
each is rounded before. No order is off by more than n * u times the sum of magnitudes,
with n products and u = 2 ** -24 (Higham, "Accuracy and Stability of Numerical
Algorithms", 2002, section 3.1). Here every sum is off by so much, up or down.
"""

import base64
import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final

import numpy as np
import pytest

from consensus.embedding import numpy_encoder
from consensus.embedding.model_folder import find_model
from consensus.embedding.numpy_encoder import NumpyEncoder
from consensus.embedding.published_models import PUBLISHED
from consensus.embedding.tensor_file import Tensor, read_tensors
from consensus.embedding.vector_check import MIN_SIMILARITY, similarity

GOLDEN: Final[dict[str, Any]] = json.loads(
    Path(__file__).parents[3].joinpath("vectors", "sentences.json").read_text()
)
ROUNDING: Final = np.float32(2.0**-24)
EXP_ERROR: Final = 8
"""In units of `ROUNDING`; numpy promises less than 3 in the last place."""
LENGTH_ERROR: Final = 384
"""Divisors are roots of sums of squares, which are off by at most half of this."""


class WorstFloats(np.ndarray[Any, Any]):
    """Floats that each operation makes as wrong as a processor may."""

    dice = np.random.default_rng(1)

    def __array_ufunc__(
        self, ufunc: np.ufunc, method: str, *inputs: Any, **options: Any
    ) -> Any:
        """Compute as usual, then add the greatest error, up or down by chance."""
        given = [plain(each) for each in inputs]
        out = options.pop("out", None)
        options = {name: plain(each) for name, each in options.items()}
        place = {} if out is None else {"out": tuple(map(plain, out))}
        found = getattr(ufunc, method)(*given, **options, **place)
        error = greatest_error(ufunc, method, given, found, options)
        if error is not None:
            found += error * self.dice.choice((-1, 1), found.shape).astype(np.float32)
        return found.view(WorstFloats) if out is None else out[0]


def plain(value: Any) -> Any:
    """Return an array with the usual arithmetic, anything else as it is."""
    return value.view(np.ndarray) if isinstance(value, WorstFloats) else value


def greatest_error(
    ufunc: np.ufunc,
    method: str,
    given: list[Any],
    found: Any,
    options: Mapping[str, Any],
) -> Any:
    """Return how wrong a result may be, None if all processors agree on it."""
    if ufunc is np.matmul:
        left, right = map(np.abs, given)
        return left.shape[-1] * ROUNDING * (left @ right)
    if ufunc is np.add and method != "__call__":
        magnitudes = getattr(ufunc, method)(np.abs(given[0]), *given[1:], **options)
        return max(given[0].shape) * ROUNDING * magnitudes
    if ufunc is np.exp:
        return EXP_ERROR * ROUNDING * np.abs(found)
    if ufunc is np.divide:
        return LENGTH_ERROR * ROUNDING * np.abs(found)
    return None


@pytest.fixture
def worst(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let encoders that are opened now compute with `WorstFloats`."""

    def tensors(path: Path, **options) -> Mapping[str, Tensor]:
        return {
            name: each.view(WorstFloats)
            for name, each in read_tensors(path, **options).items()
        }

    monkeypatch.setattr(numpy_encoder, "read_tensors", tensors)


@pytest.mark.parametrize("name", PUBLISHED)
@pytest.mark.usefixtures("worst")
def test_the_worst_processor_makes_vectors_that_are_accepted(name: str) -> None:
    """They are even nearer than that: so no attack can hide in the tolerance."""
    folder = find_model(name)
    assert folder is not None
    encoder = NumpyEncoder(folder)

    near = [
        similarity(encoder.encode([text]), base64.b64decode(golden))
        for text, golden in zip(GOLDEN["texts"], GOLDEN["vectors"][name], strict=True)
    ]

    assert (
        MIN_SIMILARITY
        < (9_980 if PUBLISHED[name].centre else 9_990)
        <= min(near)
        < 10_000
    )
