"""Open circles of persons with thoughts, at a relay with a database of its own."""

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field

from consensus.records.contribution import contribute
from crdt.circle_records.items import ItemKind
from crdt.ids import CircleId
from relay.database.connecting import connect
from relay.database.mailbox import Mailbox
from relay.open_circles.circle_job import CircleJob
from relay.open_circles.open_circles import OpenCircles
from relay.open_circles.tables import OpenCircleTables
from relay.open_circles.work import WorkKind, ask_for
from relay.open_circles.working import work_once
from tests.support.circles.contributions import MODELS, reference, vector
from tests.support.circles.people import Circle
from tests.support.circles.records import Writer, writer

NOW_MS = 1_767_225_600_000
"""1 January 2026."""
NAMES = ("ada", "bob", "cleo", "dan")


@dataclass
class Clock:
    """A clock that stands until somebody moves it."""

    now_ms: int = NOW_MS

    def __call__(self) -> int:
        return self.now_ms


class ComputedCircles(OpenCircles):
    """Open circles with a worker that works only when a test says so."""

    def __init__(self, tables: OpenCircleTables, clock: Clock) -> None:
        super().__init__(tables, clock)
        self.job = CircleJob(clock)

    async def compute(self, circle: CircleId) -> bytes:
        """Do the work of a circle, asked for or not; return the hash of its result."""
        connection, jobs = await connect(self.tables.dsn), self.job.jobs()
        try:
            await ask_for(connection, WorkKind.CIRCLE, [circle])
            while await work_once(connection, jobs):
                pass
            found: bytes = await connection.fetchval(
                "SELECT result_hash FROM open_circle WHERE circle_id = $1", circle
            )
        finally:
            await connection.close()
        return found


@dataclass
class Town:
    """A circle that a relay may read."""

    circles: ComputedCircles
    clock: Clock
    circle: Circle = field(default_factory=lambda: Circle.of(*NAMES))

    @property
    def id(self) -> CircleId:
        """The circle's id."""
        return self.circle.id

    async def begin(self) -> None:
        """Bring the circle and its statements to the relay."""
        await self.circles.add(self.circle.founding.encoded)
        await self.tell()

    async def tell(self) -> None:
        """Bring all statements."""
        statements = [each.encoded for each in self.circle.everything()]
        await self.circles.keep(self.id, ItemKind.STATEMENT, statements)

    async def say(self, topic: int, names: Sequence[str] = NAMES[:3]) -> list[bytes]:
        """Let persons publish thoughts that resonate; return the records."""
        records = [thought(writer(self.circle, name), topic) for name in names]
        await self.circles.keep(self.id, ItemKind.CONTRIBUTION, records)
        return records


def thought(who: Writer, topic: int, sequence: int = 1, text: str = "") -> bytes:
    """Return a signed contribution about a topic, from 0 to 70."""
    return who.signed(
        contribute(
            who.who.circle,
            who.who.author_key,
            reference(topic),
            sequence,
            text=text or f"topic {topic} by {who.who.author.device_name}",
            model=MODELS[0],
            vector=vector(topic),
            epoch=2900,
        )
    )


@asynccontextmanager
async def town(dsn: str) -> AsyncIterator[Town]:
    """Run open circles on a database; the map is computed when a test asks for it."""
    clock = Clock()
    async with Mailbox(dsn) as mailbox:
        tables = OpenCircleTables(*mailbox.connections)
        async with ComputedCircles(tables, clock) as circles:
            found = Town(circles, clock)
            await found.begin()
            yield found
