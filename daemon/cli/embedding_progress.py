"""Describes the progress of embedding, for `status` and `model`."""

from collections.abc import Mapping
from typing import Any, Final

from daemon.cli.text import duration

_WAITS: Final = {
    "power": "waiting for mains power (setting: embed_on_battery)",
    "device": "taking vectors from another device",
}


def progress_text(embeddings: Mapping[str, Any]) -> str | None:
    """Return a line about the `embeddings` of a status; None if none are queued."""
    fraction = embeddings.get("progress")
    if fraction is None or not embeddings.get("queued"):
        return None
    parts = [f"{min(99, int(100 * fraction))} % done"]
    if seconds := embeddings.get("seconds_left"):
        parts.append(f"about {duration(seconds)} left")
    if reason := _WAITS.get(embeddings.get("waits_for") or ""):
        parts.append(reason)
    return ", ".join(parts)
