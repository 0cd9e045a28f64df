"""A phone without a browser: docs/protocol/phone.md, spoken to a daemon on loopback."""

import asyncio
import base64
import json
import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from hashlib import sha256
from itertools import count
from typing import Any

from crdt.keys.crypto import (
    Domain,
    SigningKey,
    derive,
    hpke_public_key,
    open_once,
    open_sealed,
    seal_once,
)
from tests.support.daemons.daemons import Answer, Api
from transport.links.description import Candidate, CandidateKind, Description
from transport.links.ice_lite import DataChannel, public_certificate
from transport.links.ice_servers import IceServers
from transport.links.rtc_parts import Ice
from transport.links.webrtc import RtcConnection, new_certificate
from transport.phones.frames import (
    PART_BYTES,
    WINDOW_PARTS,
    FrameKind,
    phone_frame,
    read_phone_frame,
)
from transport.phones.sealing import ice_password
from transport.protocol import PROTOCOL

APP = "https://notes.example.org/"


class LoopbackIce(Ice):
    """Sends from loopback only."""

    async def _gather_host_candidates(self, component, addresses):
        await super()._gather_host_candidates(component, ["127.0.0.1"])


def fingerprint(certificate: Any) -> str:
    return certificate.getFingerprints()[0].value.replace(":", "")


@asynccontextmanager
async def open_data_channel(port: int, secret: bytes) -> AsyncIterator[DataChannel]:
    """Yield a data channel to a ICE-lite listener, as a browser gets it."""
    own, theirs = new_certificate(), bytes.fromhex(fingerprint(public_certificate()))
    listener = Candidate(CandidateKind.HOST, bytes([127, 0, 0, 1]), port, 1, "1")
    error = None
    async with asyncio.TaskGroup() as tasks:
        ice = LoopbackIce(ice_controlling=True)
        connection = RtcConnection(own, IceServers(), tasks, is_offerer=True, ice=ice)
        connection._dtls._set_role("client")  # noqa: SLF001  # as a browser
        try:
            await connection.gather()
            await connection.connect(
                Description(fingerprint(own), ice_password(secret), theirs, (listener,))
            )
            connection.attach(channel := DataChannel(connection))
            yield channel
        except Exception as raised:  # noqa: BLE001  # the group would wrap it
            error = raised
        finally:
            await connection.aclose()
    if error is not None:
        raise error


class ScriptedLink:
    """The phone's end of a link, with one request at a time."""

    def __init__(self, socket: Any, key: bytes) -> None:
        self.socket, self._key = socket, key
        self._sent, self._received, self._requests = count(), count(), count(1)

    async def send(self, kind: FrameKind, number: int = 0, content: Any = b"") -> None:
        content = (
            content if isinstance(content, bytes) else json.dumps(content).encode()
        )
        key = derive(self._key, "phone says", context=next(self._sent).to_bytes(8))
        await self.socket.send(seal_once(key, phone_frame(kind, number, content)))

    async def receive(self, *kinds: FrameKind) -> tuple[int, bytes]:
        """Return the next frame of some kinds, or raise `ConnectionError`."""
        while True:
            sealed, number = await self.socket.receive(), next(self._received)
            key = derive(self._key, "daemon says", context=number.to_bytes(8))
            kind, _, content = read_phone_frame(open_once(key, sealed))
            if kind in kinds:
                return kind, content

    async def standing(self) -> dict[str, Any]:
        return json.loads((await self.receive(FrameKind.STANDING))[1])

    async def begin(self, method: str, path: str, size: int = 0, **headers: str) -> int:
        head = {"method": method, "path": path, "size": size, "headers": headers}
        await self.send(FrameKind.HEAD, number := next(self._requests), head)
        return number

    async def request(
        self, method: str, path: str, body: bytes = b"", **headers: str
    ) -> Answer:
        number = await self.begin(method, path, len(body), **headers)
        for index, at in enumerate(range(0, len(body), PART_BYTES)):
            if index >= WINDOW_PARTS:
                await self.receive(FrameKind.TAKEN)
            await self.send(FrameKind.PART, number, body[at : at + PART_BYTES])
        head, content = json.loads((await self.receive(FrameKind.HEAD))[1]), b""
        while (frame := await self.receive(FrameKind.PART, FrameKind.END))[1]:
            content += frame[1]
        return Answer(head["status"], head["headers"], content)


class ScriptedPhone:
    """Its keys, and how many entries it has made."""

    def __init__(self, secret: bytes = b"", port: int = 0, seed: bytes = b"") -> None:
        self.key, self.secret, self.port = (
            SigningKey(seed or os.urandom(32)),
            secret,
            port,
        )
        self.entries, self.outbox = 0, os.urandom(16)
        self.protocol = PROTOCOL

    @classmethod
    def invited(cls, api: Api) -> ScriptedPhone:
        made = api.request("POST", "/v1/phones/invitation", {}).document
        port = int(made["address"].rpartition(":")[2])
        return cls(made["code"].replace("-", "").encode(), port)

    @classmethod
    async def paired(cls, api: Api, outbox: bytes = b"") -> ScriptedPhone:
        phone = cls.invited(api)
        phone.outbox = outbox or phone.outbox
        async with phone.linked() as link:
            check = (await link.standing())["check"]
            assert api.request("POST", "/v1/phones", {"check": check}).status == 204
            phone.secret = base64.b64decode((await link.standing())["secret"])
        return phone

    @asynccontextmanager
    async def linked(self) -> AsyncIterator[ScriptedLink]:
        async with open_data_channel(self.port, self.secret) as channel:
            yield await self.prove(channel)

    async def prove(
        self, socket: Any, signer: SigningKey | None = None
    ) -> ScriptedLink:
        seed = os.urandom(32)
        await socket.send(hello := hpke_public_key(seed))
        welcome = await socket.receive()
        fresh = open_sealed(seed, b"fractality/1 phone welcome", welcome)
        transcript = sha256(hello + welcome).digest()
        key = derive(self.secret, "phone link", context=transcript, salt=fresh)
        link = ScriptedLink(socket, key)
        signature = (signer or self.key).sign(Domain.PHONE_LINK, transcript)
        proof = {
            "key": self.key.public_key,
            "signature": signature,
            "outbox": self.outbox,
        }
        written = {
            name: base64.b64encode(each).decode() for name, each in proof.items()
        }
        await link.send(
            FrameKind.PROOF,
            0,
            {**written, "agent": "Android Firefox/", "protocol": self.protocol},
        )
        return link

    def entry(
        self, kind: str, key: str, label: str, file: bytes = b"", **more: Any
    ) -> bytes:
        """Return its next entry, signed."""
        self.entries += 1
        said = {"kind": kind, "number": self.entries, "time": 10**12, "key": key}
        head = json.dumps({**said, "label": label, **more}).encode()
        entry = len(head).to_bytes(4) + head + file
        digest = sha256(more.get("space", "").encode() + entry).digest()
        return self.key.sign(Domain.PHONE_ENTRY, digest) + entry

    def item(self, number: int, entry: bytes) -> bytes:
        """Return the name and the sealed bytes of a short entry, for a relay."""
        name, salt = number.to_bytes(8) + bytes(4) + (1).to_bytes(4), os.urandom(16)
        key = derive(self.secret, "phone outbox", context=name, salt=salt)
        return name + salt + seal_once(key, entry)
