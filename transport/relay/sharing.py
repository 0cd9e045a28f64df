"""Both ends of the protocol that uploads an open circle's records to its relay.

Specification: docs/protocol/open-circle.md. Import this only when it is needed: it
loads OpenSSL.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from typing import Final

import msgspec

from crdt.circle_records.items import ItemKind, ItemName, SetSum
from crdt.errors import ForgedError, PeerError
from transport.circle_sync.comparing import LEAST_ROUNDS, NAMES_OF_ROUND
from transport.circle_sync.frames import Wanted
from transport.circle_sync.reconciliation import answer_ranges, opening_ranges
from transport.circle_sync.sorted_names import SortedNames, name_of
from transport.dialing.reasons import RelayFailure
from transport.protocol import OtherProtocolError
from transport.relay.failures import REFUSALS, RelayError
from transport.relay.greeting import (
    MAX_VISIT_BYTES,
    RelayWelcome,
    Signer,
    read_welcome,
    sign_exporter,
    verify_exporter,
)
from transport.relay.receiving import RelayKeys
from transport.relay.relay_address import LINK_PATH, RelayAddress
from transport.relay.sharing_messages import (
    MAX_BRANCHES,
    MAX_ITEMS,
    MAX_ITEMS_BYTES,
    MAX_REQUEST_BYTES,
    SHARED,
    SHARING_PATH,
    AnchorsHeld,
    AskBranches,
    AskNodes,
    AskRoot,
    BranchesHeld,
    BranchOnMap,
    BringAnchor,
    BringItems,
    CompareRanges,
    NodeOnMap,
    NodesHeld,
    OpenCircleHere,
    RangesCompared,
    SharedSums,
    SharingAnswer,
    SharingDone,
    SharingRefused,
    SharingRequest,
    read_sharing_answer,
    read_sharing_request,
)
from transport.relay.websocket import WebSocket
from transport.streams.connection import MessageSocket, SecureConnection

ANSWER_SECONDS: Final = 60
"""The time in which the relay must validate and store an upload."""
IDLE_SECONDS: Final = 60
"""A member has this time for the next request."""
MAX_NODE_PAGES: Final = 16
"""The most pages of a cell's nodes to fetch, so that no relay can exhaust memory."""


class BroughtItems(msgspec.Struct, frozen=True):
    """How many items a relay lacked, and how many of them it has refused."""

    sent: int
    refused: int


class MapRoot(msgspec.Struct, frozen=True):
    """The root of the collective map's tree of cells; childless if the map is empty."""

    height: int
    children: Mapping[int, bytes]
    cells: int
    """The number of cells below the root, as the relay claims."""


class OpenRelay:
    """A connection with a relay, as a member uses it."""

    def __init__(self, connection: SecureConnection, relay: RelayWelcome) -> None:
        self._connection = connection
        self.public_key: Final = relay.public_key
        """The relay has proved that it has this key."""
        self.sums: Mapping[ItemKind, SetSum] = {}
        """The relay's latest checksums of the circle's sets; empty before `open`."""

    async def open(self, founding: bytes, code: str = "") -> str:
        """Select or register a circle at the relay; return its receipt, if any.

        Raises `RelayError` if the relay does not take the circle.
        """
        return (await self._done(OpenCircleHere(founding, code))).receipt

    async def anchor(self, anchor: bytes, code: str = "") -> Sequence[bytes]:
        """Upload a member's anchor; return the newest anchor of each author.

        The relay has not checked that their authors are members. Raises `RelayError`.
        """
        answer = await self.ask(BringAnchor(anchor, code))
        if not isinstance(answer, AnchorsHeld):
            raise RelayError(RelayFailure.MALFORMED)
        return answer.anchors

    async def bring(
        self,
        kind: ItemKind,
        names: Sequence[ItemName],
        load: Callable[[Sequence[bytes]], Awaitable[Sequence[bytes]]],
    ) -> BroughtItems:
        """Upload the items that the relay lacks.

        `load` returns the contents of items by their ids. Raises `RelayError`.
        """
        lacking, sent, refused = await self._lacking(kind, names), 0, 0
        for start in range(0, len(lacking), MAX_ITEMS):
            for page in _pages(await load(lacking[start : start + MAX_ITEMS])):
                refused += (await self._done(BringItems(kind, page))).refused
                sent += len(page)
        return BroughtItems(sent, refused)

    async def root(self, model: bytes) -> MapRoot:
        """Return the top of a model's tree of centres. Raises `RelayError`."""
        answer = await self.ask(AskRoot(model))
        if not isinstance(answer, BranchesHeld):
            raise RelayError(RelayFailure.MALFORMED)
        if not answer.branches:
            return MapRoot(1, {}, 0)
        top = answer.branches[0]
        return MapRoot(top.height, dict(top.children), answer.cells)

    async def branches(self, ids: Sequence[int]) -> list[BranchOnMap]:
        """Fetch the branches with these ids, in the same order. Raises `RelayError`."""
        found: list[BranchOnMap] = []
        while wanted := ids[len(found) : len(found) + MAX_BRANCHES]:
            answer = await self.ask(AskBranches(tuple(wanted)))
            page = answer.branches if isinstance(answer, BranchesHeld) else ()
            if not page or [each.id for each in page] != [*wanted[: len(page)]]:
                raise RelayError(RelayFailure.MALFORMED)
            found += page
        return found

    async def nodes(self, cell: int) -> list[NodeOnMap]:
        """Return all collective nodes of a cell. Raises `RelayError`."""
        found: list[NodeOnMap] = []
        for _ in range(MAX_NODE_PAGES):
            after = found[-1].id if found else b""
            answer = await self.ask(AskNodes(cell, after))
            if not isinstance(answer, NodesHeld):
                break
            found += answer.nodes
            if not answer.has_more:
                return found
        raise RelayError(RelayFailure.MALFORMED)

    async def _lacking(self, kind: ItemKind, names: Sequence[ItemName]) -> list[bytes]:
        """Return the ids that the relay lacks. The cost grows with the difference."""
        held = await asyncio.to_thread(SortedNames.of, names)
        ranges, lacking = opening_ranges(held), set[bytes]()
        for _ in range(LEAST_ROUNDS + len(held) // NAMES_OF_ROUND):
            answer = await self.ask(CompareRanges(kind, tuple(ranges)))
            if not isinstance(answer, RangesCompared):
                break
            self._note(answer.sums)
            step = answer_ranges(held, answer.ranges)
            lacking.update(step.to_give)
            # A member takes nothing from the relay.
            ranges = [each for each in step.ranges if not isinstance(each, Wanted)]
            if not ranges:
                return [name_of(key).id for key in sorted(lacking)]
        raise RelayError(RelayFailure.MALFORMED)

    async def _done(self, request: SharingRequest) -> SharingDone:
        answer = await self.ask(request)
        if not isinstance(answer, SharingDone) or answer.sums is None:
            raise RelayError(RelayFailure.MALFORMED)
        self._note(answer.sums)
        return answer

    def _note(self, sums: SharedSums) -> None:
        self.sums = {
            kind: SetSum(int.from_bytes(each.total), each.count)
            for kind, each in zip(SHARED, sums, strict=True)
        }

    async def ask(self, request: SharingRequest) -> SharingAnswer:
        """Return the answer to any request. Raises `RelayError` for a refusal."""
        async with asyncio.timeout(ANSWER_SECONDS):
            await self._connection.send(msgspec.msgpack.encode(request))
            encoded = await self._connection.receive(MAX_REQUEST_BYTES)
        answer = read_sharing_answer(encoded)
        if isinstance(answer, SharingRefused):
            raise RelayError(REFUSALS[answer.cause])
        return answer


@asynccontextmanager
async def visiting_open_relay(address: RelayAddress) -> AsyncIterator[OpenRelay]:
    """Connect with the relay at an address. Raises `RelayError`, also in the block."""
    url = address.url.removesuffix(LINK_PATH) + SHARING_PATH
    async with greeting_open_relay(await WebSocket.connect(url)) as relay:
        yield relay


@asynccontextmanager
async def greeting_open_relay(socket: MessageSocket) -> AsyncIterator[OpenRelay]:
    """Handshake with a relay over an open socket, and yield the connection."""
    connection = SecureConnection(socket, is_server=False)
    try:
        async with asyncio.timeout(ANSWER_SECONDS):
            exporter = await connection.open()
            relay = read_welcome(await connection.receive(MAX_VISIT_BYTES))
        verify_exporter(relay.public_key, Signer.RELAY, relay.signature, exporter)
        yield OpenRelay(connection, relay)
    except OSError:  # a TimeoutError is one, too
        raise RelayError(RelayFailure.BROKE_OFF) from None
    except OtherProtocolError as error:
        failure = RelayFailure.OLDER if error.is_older else RelayFailure.NEWER
        raise RelayError(failure) from None
    except ForgedError:
        raise RelayError(RelayFailure.NOT_PROVED) from None
    except PeerError:
        raise RelayError(RelayFailure.MALFORMED) from None
    finally:
        await connection.aclose()


async def receive_member(
    socket: MessageSocket,
    keys: RelayKeys,
    answer: Callable[[SharingRequest], Awaitable[SharingAnswer]],
) -> None:
    """Handshake with a member, and answer its requests until it disconnects."""
    connection = SecureConnection(socket, is_server=True)
    try:
        with suppress(OSError, PeerError):  # a TimeoutError is an OSError
            async with asyncio.timeout(IDLE_SECONDS):
                exporter = await connection.open()
            proof = sign_exporter(keys.signing_key(), Signer.RELAY, exporter)
            welcome = RelayWelcome(keys.public_key, keys.hpke_key, proof)
            await connection.send(msgspec.msgpack.encode(welcome))
            while True:
                async with asyncio.timeout(IDLE_SECONDS):
                    encoded = await connection.receive(MAX_REQUEST_BYTES)
                found = await answer(read_sharing_request(encoded))
                await connection.send(msgspec.msgpack.encode(found))
                if isinstance(found, SharingRefused):
                    break
    finally:
        await connection.aclose()


def _pages(contents: Sequence[bytes]) -> list[tuple[bytes, ...]]:
    """Return contents in pages that fit into one request."""
    pages: list[list[bytes]] = []
    size = MAX_ITEMS_BYTES
    for content in contents:
        size += len(content)
        if size > MAX_ITEMS_BYTES:
            pages.append([])
            size = len(content)
        pages[-1].append(content)
    return [tuple(page) for page in pages]
