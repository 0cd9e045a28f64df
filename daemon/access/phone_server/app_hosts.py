"""Finds the relays that serve the phone app.

Rule: finding one changes no setting. The app's host is trusted, and a relay may be
someone else's, so only the person can choose it.
"""

import asyncio
from collections.abc import Iterable

from crdt.errors import ConflictError
from daemon.access.phone_server.app_files import check_host
from transport.relay.relay_address import RelayAddress


async def apps_at(relays: Iterable[RelayAddress]) -> list[str]:
    """Return the app's address at each of the relays that serves it over HTTPS."""
    addresses = sorted({f"{each}/app/" for each in relays if each.is_https})
    found = await asyncio.gather(*map(_has_app, addresses))
    return [each for each, has_app in zip(addresses, found, strict=True) if has_app]


async def _has_app(address: str) -> bool:
    try:
        await asyncio.to_thread(check_host, address)
    except ConflictError:
        return False
    return True
