"""Puts a member's name on the presences of their device.

An editor chooses its own state, so another person could use any name in it.
"""

import json

from msgspec.structs import replace

from daemon.sync.live.y_protocol import MAX_PRESENCE_BYTES, YPresence


def with_name(presence: YPresence, name: str) -> YPresence:
    """Return the presence with `name` as its `user.name`, which editors show.

    If its state cannot take the name, the client counts as gone.
    """
    if presence.state is None:
        return presence
    return replace(presence, state=_named_state(presence.state, name))


def _named_state(encoded: str, name: str) -> str | None:
    try:
        state = json.loads(encoded)
    except ValueError:  # a number with too many digits
        return None
    if not isinstance(state, dict):
        return None
    user = state.get("user")
    state["user"] = {**(user if isinstance(user, dict) else {}), "name": name}
    named = json.dumps(state, separators=(",", ":"))
    # Editors send back what they get, and a larger state would end their connection.
    return named if len(named) <= MAX_PRESENCE_BYTES else None
