"""Circles on the map of a relay process, whose records come by the real protocol."""

import asyncio
import hashlib
import json
import urllib.error
import urllib.request
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import numpy as np

from bench.mapped_circles import MappedCircle
from crdt.circle_records.items import ItemKind, ItemName
from crdt.roster.circle_roster import ReadingRelay
from relay.collective.collective_map import map_code
from relay.server.relay_home import RelayHome
from transport.relay.relay_address import parse_relay_address
from transport.relay.sharing import visiting_open_relay


class MapVisitors:
    """Founds circles at one address, brings their records, and asks its pages."""

    def __init__(self, folder: Path, address: str) -> None:
        """`folder` has the keys of the relay."""
        self.address = address
        self._keys = RelayHome(folder).keys()
        self._rng = np.random.default_rng(1)

    def subjects(self, count: int) -> np.ndarray:
        """Return vectors that have nothing in common."""
        return self._rng.standard_normal((count, 384), np.float32)

    def circle(self, name: str) -> MappedCircle:
        """Return a circle of five members, which the relay does not know yet."""
        reader = ReadingRelay(self.address, self._keys.public_key, is_on_map=True)
        return MappedCircle(name, 5, reader)

    def say(self, circle: MappedCircle, subjects: np.ndarray, first: int = 0) -> None:
        """Bring a circle with its texts on the subjects from `first` on."""
        records = circle.records(subjects, self._rng)
        new = records[len(records) // len(subjects) * first :]
        asyncio.run(self._bring(circle, new))

    async def _bring(self, circle: MappedCircle, records: Sequence[bytes]) -> None:
        async with visiting_open_relay(parse_relay_address(self.address)) as relay:
            await relay.open(circle.founding, map_code(self._keys, circle.id.hex()[:8]))
            for kind, items in (
                (ItemKind.STATEMENT, circle.statements),
                (ItemKind.CONTRIBUTION, records),
            ):
                by_id = {hashlib.sha256(each).digest(): each for each in items}

                async def load(ids: Sequence[bytes], by_id=by_id) -> Sequence[bytes]:
                    wanted = set(ids)
                    return [each for name, each in by_id.items() if name in wanted]

                await relay.bring(kind, [ItemName(0, each) for each in by_id], load)

    def get(self, path: str, body: bytes | None = None) -> tuple[int, str]:
        """Return the status and the text of an answer."""
        request = urllib.request.Request(
            f"http://{self.address}{path}", body, {"Content-Type": "application/json"}
        )
        try:
            with urllib.request.urlopen(request, timeout=60) as answer:
                return answer.status, answer.read().decode()
        except urllib.error.HTTPError as error:
            with error:
                return error.code, error.read().decode()

    def graphql(self, query: str) -> dict[str, Any]:
        """Return the whole answer to a query, with its errors."""
        status, text = self.get("/v1/graphql", json.dumps({"query": query}).encode())
        assert status == 200, text
        return json.loads(text)
