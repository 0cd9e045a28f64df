"""Checks the arguments of fields. Each function raises `InvalidError`."""

from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from typing import Annotated, Any, Final, cast

import strawberry

from consensus.embedding.published_models import PUBLISHED
from consensus.model_tag import MAX_DIMENSION, TAG_BYTES
from consensus.views.tree import WalkLimits
from crdt.errors import InvalidError

MAX_PAGE: Final = 100
MAX_HOURS: Final = 90 * 24
MAX_STEPS: Final = 4

AskingInfo = strawberry.Info[Any, Any]
First = Annotated[int, strawberry.argument(description=f"At most {MAX_PAGE}.")]
Hours = Annotated[
    int, strawberry.argument(description=f"How far to look back, at most {MAX_HOURS}.")
]
_MODELS: Final = (
    f"{', '.join(PUBLISHED)}, or a model's tag in {2 * TAG_BYTES} hexadecimal digits"
)
ModelName = Annotated[
    str, strawberry.argument(description=f"The model that made the vector: {_MODELS}.")
]


def described[Resolver](description: str) -> Callable[[Resolver], Resolver]:
    """Return `strawberry.field` with a description, in a type that mypy can follow."""
    field = strawberry.field(description=description)
    return cast("Callable[[Resolver], Resolver]", field)


def since_of(info: AskingInfo, hours: int) -> datetime:
    """Return the time `hours` hours before the request."""
    if not 0 < hours <= MAX_HOURS:
        raise InvalidError("hours", f"1 to {MAX_HOURS}")
    now = datetime.fromtimestamp(info.context["now_ms"] / 1000, UTC)
    return now - timedelta(hours=hours)


def page_size(first: int) -> int:
    """Validate the argument `first` as a page size."""
    if not 0 < first <= MAX_PAGE:
        raise InvalidError("first", f"1 to {MAX_PAGE}")
    return first


def model_in(text: str) -> bytes:
    """Return an embedding model's identifying hash, given its name or the hash
    in hex.
    """
    if text in PUBLISHED:
        return PUBLISHED[text].tag
    try:
        return bytes_in("model", text, TAG_BYTES)
    except InvalidError:
        raise InvalidError("model", f"write {_MODELS}") from None


def vector_in(text: str) -> bytes:
    """Parse a vector, whose dimension depends on its model."""
    return bytes_in("vector", text, min(max(len(text) // 2, 1), MAX_DIMENSION))


def bytes_in(field: str, text: str, count: int) -> bytes:
    """Parse exactly `count` bytes from hexadecimal digits."""
    try:
        found = bytes.fromhex(text)
    except ValueError:
        found = b""
    if len(found) != count:
        raise InvalidError(field, f"write {count} bytes as hexadecimal digits")
    return found


def walk_limits(steps: int, decay: float, first: int) -> WalkLimits:
    """Validate the limits of a tree traversal."""
    if not (0 <= steps <= MAX_STEPS and 0 < decay <= 1):
        raise InvalidError("steps", f"0 to {MAX_STEPS}, and a decay above 0, up to 1")
    return WalkLimits(depth=steps, decay=decay, min_score=0, limit=first)
