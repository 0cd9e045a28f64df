"""The setting "Connect over the internet", and the servers that it lets devices use.

Rule: while it is off, neither an ntfy server nor its STUN server is contacted.
"""

import asyncio
import hashlib
import logging
from collections.abc import Callable, Iterable, Iterator
from contextlib import AsyncExitStack, contextmanager, suppress
from pathlib import Path
from typing import Final

import msgspec

from crdt.confidential import Confidential
from crdt.errors import FractalityError
from crdt.store.private_files import write_private
from daemon.core.home.config import Config, change_settings
from daemon.core.home.home import NTFY_QUOTA_NAME
from daemon.sync.store_and_forward.visits import Visits
from transport.discovery.local_addresses import local_addresses
from transport.lifetime import RunningPart
from transport.links.ice_servers import (
    StunServer,
    TurnServer,
    parse_stun_server,
    parse_turn_server,
)
from transport.ntfy.client import NtfyClient, NtfySubscriber
from transport.ntfy.quota import NtfyQuota
from transport.ntfy.refusals import NtfyFailure
from transport.ntfy.servers import NtfyServer, as_addresses, parse_servers

logger = logging.getLogger(__name__)

DEFAULT_NTFY: Final = "https://ntfy.sh"
DEFAULT_STUN: Final = "stun.cloudflare.com:3478"


class InternetSettings(Confidential, frozen=True):
    """The settings for connecting over the internet, named as in `Config`."""

    internet: bool = False
    ntfy_servers: str | None = None
    stun_server: str | None = None
    turn_server: str | None = None

    @property
    def servers(self) -> list[NtfyServer]:
        return parse_servers(self.ntfy_servers or DEFAULT_NTFY)

    @property
    def stun(self) -> StunServer:
        return parse_stun_server(self.stun_server or DEFAULT_STUN)

    @property
    def turn(self) -> TurnServer | None:
        return parse_turn_server(self.turn_server) if self.turn_server else None

    def with_servers(self, urls: Iterable[str]) -> InternetSettings:
        """Return settings that are on, and also use the servers of an invitation.

        Those replace a default that the person never agreed to.
        """
        known = self.servers if self.internet or self.ntfy_servers else []
        new = [each for each in urls if each not in {own.url for own in known}]
        listed = " ".join((*(each.setting for each in known), *new))
        servers = None if listed == DEFAULT_NTFY else listed or None
        return msgspec.structs.replace(self, internet=True, ntfy_servers=servers)


class Internet(RunningPart):
    """Holds the connections to ntfy servers that all spaces and circles share."""

    def __init__(
        self,
        config: Config = Config(),  # noqa: B008  # it is frozen
        home: Path | None = None,
        read_config: Callable[[], Config] = Config,
        wall_ms: Callable[[], int] = int,
    ) -> None:
        """Without a `home`, it stays off."""
        self.settings = msgspec.convert(config, InternetSettings, from_attributes=True)
        self.wall_ms: Final = wall_ms
        self._home = home
        self._read_config = read_config
        self._running: dict[NtfyClient, asyncio.Task[None]] = {}
        self._subscribers: set[NtfySubscriber] = set()
        self._quotas: dict[str, NtfyQuota] = {}
        self._watchers: list[Callable[[], None]] = []
        self._saving = asyncio.Lock()
        self._tasks = asyncio.TaskGroup()

    async def _start(self, parts: AsyncExitStack) -> None:
        if self._home is not None:
            with suppress(OSError, msgspec.DecodeError):
                saved = (self._home / NTFY_QUOTA_NAME).read_bytes()
                self._quotas = msgspec.json.decode(saved, type=dict[str, NtfyQuota])
        await parts.enter_async_context(self._tasks)
        parts.callback(self._use, ())
        self._follow_settings()

    @property
    def clients(self) -> list[NtfyClient]:
        """One for each ntfy server; none while the setting is off."""
        return [*self._running]

    @property
    def addresses(self) -> tuple[str, ...]:
        """The entries by which an invitation names the ntfy servers in use."""
        return as_addresses(each.server.url for each in self._running)

    @property
    def failure(self) -> NtfyFailure | None:
        """Why no ntfy server can be used; None if one can, or the setting is off."""
        failures = [each.failure for each in self._running]
        return failures[0] if failures and all(failures) else None

    def change(self, settings: InternetSettings) -> None:
        """Save and apply settings. Raises `InvalidError` or `ConflictError`."""
        _ = settings.servers, settings.stun, settings.turn  # they must parse
        before = msgspec.structs.asdict(self.settings)
        values = msgspec.structs.asdict(settings).items()
        changed = {name: value for name, value in values if value != before[name]}
        if changed and self._home is not None:
            change_settings(self._home, self._read_config, changed)
            self.settings = settings
            self._use(())  # so that peers hear of a new STUN or TURN server, too
            self._follow_settings()

    @contextmanager
    def subscribed(self, subscriber: NtfySubscriber) -> Iterator[None]:
        """Deliver a topic from all ntfy servers until the block ends."""
        self._subscribers.add(subscriber)
        self.check_now()
        try:
            yield
        finally:
            self._subscribers.remove(subscriber)
            self.check_now()

    @contextmanager
    def watching(self, check_network: Callable[[], None]) -> Iterator[None]:
        """Call `check_network` when any space notices a change of the network.

        Thus all spaces notice it together, and each announces itself only once.
        """
        self._watchers.append(check_network)
        try:
            yield
        finally:
            self._watchers.remove(check_network)

    def check_now(self) -> None:
        """Try at once the servers that were not reached."""
        for each in self._running:
            each.check_now()

    def network_changed(self) -> None:
        """Connect anew: this machine woke up or has other addresses."""
        for client in self._running:
            client.quota.enter(_network())
            client.network_changed()
        for check in self._watchers if self._running else ():
            check()

    def _follow_settings(self) -> None:
        self._use(self.settings.servers if self.settings.internet else ())

    def _use(self, servers: Iterable[NtfyServer]) -> None:
        while self._running:
            client, task = self._running.popitem()
            client.network_changed()
            task.cancel()
        for server in servers:
            client = NtfyClient(
                server,
                self._subscribers,
                self._quotas.setdefault(server.url, NtfyQuota()),
                wall_ms=self.wall_ms,
                save_quota=self._save_quotas,
            )
            client.quota.enter(_network())
            listening = Visits("a connection to an ntfy server").succeed(client.run)
            self._running[client] = self._tasks.create_task(listening)

    async def _save_quotas(self) -> None:
        async def save(path: Path) -> None:
            async with self._saving:
                content = msgspec.json.encode(self._quotas)
                try:
                    await asyncio.to_thread(write_private, path, content)
                except FractalityError as error:
                    logger.warning("could not save a quota: %s", type(error).__name__)

        if self._home is not None:
            await asyncio.shield(save(self._home / NTFY_QUOTA_NAME))


def _network() -> str:
    """Return a text that differs when this machine has other addresses."""
    listed = " ".join(sorted(map(str, local_addresses())))
    return hashlib.sha256(listed.encode()).hexdigest()[:16]
