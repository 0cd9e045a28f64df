"""The whole relay on a real Citus cluster; see docs/quality/relay-capacity.md."""

import json
from contextlib import ExitStack
from pathlib import Path

import numpy as np
import pytest

from bench.mapped_circles import SAYING, MappedCircle
from tests.compat.programs import (
    RELEASE_0_5,
    TODAY,
    WITH_MODEL,
    Program,
    ProgramRelay,
    ask,
    released,
)
from tests.support.daemons.daemons import Daemon, wait_until
from tests.support.relay.citus import (
    CitusDatabase,
    citus_database,
    stopped_worker,
    worker_command,
)
from tests.support.relay.nginx import nginx
from tests.support.relay.visitors import MapVisitors
from tests.support.replicas.replicas import scratch_folder
from transport.dialing.reasons import RelayFailure
from transport.relay.failures import RelayError

pytestmark = pytest.mark.timeout(1200)
ON_COORDINATOR = {"migration", "process", "lease", "takedown"}
"""None of them grows with the map."""
PATIENCE_SECONDS = 400
SPLITTING = 180
"""So many subjects of three circles do not fit into one cell."""
TEXT = "The old mill should become a library"


class CitusRelay:
    """Two processes behind nginx, on one database of the cluster."""

    def __init__(self, ending: ExitStack, program: Program = TODAY) -> None:
        self.ending = ending
        self.database: CitusDatabase = ending.enter_context(citus_database())
        self.folder = ending.enter_context(scratch_folder())
        self.program = program
        self.command("distribute", "--open-circles")
        self.processes = [ProgramRelay(self.folder / "one")]
        ending.callback(self.stop)
        self.start()
        other = self.processes[0].another_process("two")
        self.processes.append(ProgramRelay(other.folder))
        self.start()
        ports = [each.port for each in self.processes]
        port = ending.enter_context(nginx(self.folder, *ports, plain_host="127.0.0.1"))
        self.visitors = MapVisitors(self.folder / "one", f"127.0.0.1:{port}")
        code = self.processes[0].invitation.partition("#")[2]
        self.invitation = f"{self.visitors.address}#{code}"

    def start(self, *flags: str) -> None:
        place = "--dsn", self.database.dsn, "--behind-proxy", "--open-circles"
        for each in self.processes:
            if each.process is None:
                each.command = self.program.command
                each.start(*place, *flags)

    def stop(self) -> None:
        for each in self.processes:
            if each.process is not None:
                each.stop()

    def command(self, name: str, *arguments: str | Path, check: bool = True):
        place = () if name == "distribute" else ("--folder", self.folder / "one")
        words = "relay", name, *arguments, *place, "--dsn", self.database.dsn
        return self.program.run(self.folder / "operator", *words, check=check)

    @property
    def log(self) -> str:
        return "".join(each.log for each in self.processes)

    def device(self, name: str, program: Program = TODAY) -> Daemon:
        program.init(self.folder / name)
        return program.serve(self.ending, self.folder / name, **WITH_MODEL)

    def circles(self, count: int) -> list[MappedCircle]:
        """Return new circles, which lie on the workers in turn."""
        machines, found = sorted(self.database.answering()), []
        while len(found) < count:
            circle = self.visitors.circle(f"circle {len(found)}")
            if self.machine_of(circle) == machines[len(found) % len(machines)]:
                found.append(circle)
        return found

    def machine_of(self, circle: MappedCircle) -> int:
        return self.database.machine_of("open_circle", circle.id)

    def settle(self) -> None:
        queue = "job" if self.program == TODAY else "work"
        done = f"SELECT count(*) = 0 FROM {queue}"
        wait_until(lambda: self.database.sql(done), PATIENCE_SECONDS)

    def strongest(self) -> dict[str, int]:
        """Return the circles of the map's strongest nodes, by their ids."""
        answer = self.visitors.graphql(
            "{ map { strongest(first: 100) { id circles } } }"
        )
        assert "errors" not in answer
        return {x["id"]: x["circles"] for x in answer["data"]["map"]["strongest"]}

    def nodes(self) -> set[bytes]:
        return set(self.database.sql("SELECT array_agg(node_id) FROM collective_node"))

    def rows(self) -> list[int]:
        """Return the sizes of some tables, none of which may be empty."""
        tables = "envelope", "contribution", "consensus_node", "cell_voice", "cell"
        rows = [self.database.sql(f"SELECT count(*) FROM {each}") for each in tables]
        assert all(rows)
        return rows

    def check_log(self) -> None:
        assert "Traceback" not in self.log
        assert "failed" not in self.log

    def found(self, words: str) -> set[str]:
        """Return the ids of the nodes that the search by words finds."""
        query = f'{{ map {{ search(words: "{words}") {{ nodes {{ id }} }} }} }}'
        nodes = self.visitors.graphql(query)["data"]["map"]["search"]["nodes"]
        return {each["id"] for each in nodes}

    def label(self, node: str) -> str:
        query = f'{{ map {{ node(id: "{node}") {{ label }} }} }}'
        return self.visitors.graphql(query)["data"]["map"]["node"]["label"]

    def number_in(self, node: str) -> str:
        """Return the word of a node's label that no other node has."""
        return self.label(node).split()[-1]

    def shown(self, circle: MappedCircle) -> dict:
        query = f'{{ circle(id: "{circle.id.hex()}") {{ contributions }} }}'
        return self.visitors.graphql(query)

    def texts(self, circle: MappedCircle) -> int:
        return self.shown(circle)["data"]["circle"]["contributions"]

    def subjects_from(self, device: Daemon, count: int) -> np.ndarray:
        """Let a device publish `TEXT`; return subjects, of which that is the first."""
        ask(device, "POST", "/v1/circles", {"name": "mill", "open_at": self.invitation})
        device.api.put_node("mill", TEXT)
        ask(device, "PUT", "/v1/circles/mill/contributions/mill", {})
        wait_until(self.has_text)
        subjects = self.visitors.subjects(count)
        subjects[0] = json.loads(
            self.database.sql("SELECT embedding::text FROM contribution")
        )
        return subjects

    def has_text(self) -> bool:
        return self.database.sql(
            f"SELECT count(*) FROM contribution WHERE text = '{TEXT}'"
        )

    def wisdom(self, device: Daemon) -> list[int]:
        """Return the circles of each node that a device finds for `TEXT`."""
        question = {"relay": self.visitors.address}
        found = ask(device, "POST", "/v1/nodes/mill/collective", question)["items"]
        return [each["circles"] for each in found if each["resonance"] > 0.8]


def test_a_map_is_backed_up_and_restored(ending: ExitStack) -> None:
    """What was taken down since the backup stays off, and so does a withdrawn text."""
    relay = CitusRelay(ending)
    ada, database = relay.device("ada"), relay.database
    ask(ada, "POST", "/v1/relays", {"address": relay.invitation})
    subjects = relay.subjects_from(ada, SPLITTING)
    for circle in relay.circles(3):
        relay.visitors.say(circle, subjects)
    relay.settle()
    nodes, strongest = relay.nodes(), relay.strongest()

    assert database.undistributed() == ON_COORDINATOR
    assert database.sql("SELECT count(*) FROM cell WHERE NOT is_split") > 1
    assert (len(nodes), len(strongest)) == (SPLITTING, 100)
    assert relay.wisdom(ada) == [3]
    for path in ("/map", f"/map/{min(strongest)}"):
        assert "What somebody thinks" in relay.visitors.get(path)[1]

    unwanted = next(each for each in strongest if len(relay.number_in(each)) > 1)
    word = relay.number_in(unwanted)
    assert relay.found(word) == {unwanted}

    relay.command("backup", relay.folder / "backup")
    relay.command("take-down", "node", unwanted)
    nodes.remove(bytes.fromhex(unwanted))
    assert relay.nodes() == nodes
    relay.settle()
    strongest = relay.strongest()
    assert unwanted not in strongest
    ask(ada, "DELETE", "/v1/circles/mill/contributions/mill")
    wait_until(lambda: not relay.has_text())
    relay.stop()
    relay.command("restore", relay.folder / "backup", "--replace")
    assert relay.has_text()
    assert relay.nodes() == nodes
    relay.start()

    wait_until(lambda: not relay.has_text(), PATIENCE_SECONDS)
    wait_until(lambda: ada.api.get("/v1/relays")["items"][0]["safe"])
    relay.settle()
    assert database.undistributed() == ON_COORDINATOR
    assert (relay.nodes(), relay.strongest()) == (nodes, strongest)
    assert not relay.found(word)
    assert relay.wisdom(ada) == [3]
    relay.check_log()


def test_the_jobs_of_a_circle_are_on_its_worker(ending: ExitStack) -> None:
    """So storing a change needs one machine."""
    relay = CitusRelay(ending)
    relay.stop()
    relay.start("--workers", "0")
    database, subjects = relay.database, relay.visitors.subjects(1)

    for circle in relay.circles(16):
        relay.visitors.say(circle, subjects)
        job = f"SELECT slice FROM job WHERE key = '\\x{circle.id.hex()}'"
        assert database.machine_of("job", database.sql(job)) == relay.machine_of(circle)


def test_a_stopped_worker_stops_only_its_circles(ending: ExitStack) -> None:
    """The others go on, and the map catches up when the worker is back."""
    worker_command()
    relay = CitusRelay(ending)
    visitors, circles = relay.visitors, relay.circles(6)
    subjects = visitors.subjects(3)
    for circle in circles:
        visitors.say(circle, subjects[:2])
    relay.settle()

    with stopped_worker():
        answering = relay.database.answering()
        running = [each for each in circles if relay.machine_of(each) in answering]
        stopped = [each for each in circles if each not in running]
        assert running
        assert stopped
        relay.processes[0].kill()
        relay.start()
        for circle in stopped:
            with pytest.raises(RelayError) as refusal:
                visitors.say(circle, subjects, first=2)
            assert refusal.value.failure is RelayFailure.BUSY
            (error,) = relay.shown(circle)["errors"]
            assert "database is not available" in error["message"]
        for circle in running:
            visitors.say(circle, subjects, first=2)
        wait_until(lambda: all(relay.texts(each) == 3 * SAYING for each in running))
        assert visitors.get("/healthz")[0] == 503
        assert visitors.get("/map")[0] in {200, 503}  # by where its nodes are
        backup = relay.command("backup", relay.folder / "backup", check=False)
        assert backup.returncode != 0
        assert "does not answer" in backup.stderr
        assert not (relay.folder / "backup").exists()

    for circle in stopped:
        assert relay.texts(circle) == 2 * SAYING
        visitors.say(circle, subjects, first=2)
    relay.settle()
    assert [*relay.strongest().values()] == [6, 6, 6]
    assert visitors.get("/map")[0] == visitors.get("/healthz")[0] == 200
    assert "Traceback" not in relay.log


@pytest.mark.parametrize(
    "way",
    [
        "distribute",
        pytest.param("run first", marks=pytest.mark.variant),
        pytest.param("restore", marks=pytest.mark.variant),
    ],
)
def test_a_database_of_0_5_0_is_upgraded(ending: ExitStack, way: str) -> None:
    """It keeps its rows and the text of a device, and its map grows on."""
    relay = CitusRelay(ending, released(RELEASE_0_5))
    ada, database = relay.device("ada", released(RELEASE_0_5)), relay.database
    ask(ada, "POST", "/v1/relays", {"address": relay.invitation})
    subjects = relay.subjects_from(ada, SPLITTING)
    relay.settle()
    wait_until(lambda: ada.api.get("/v1/relays")["items"][0]["safe"])
    ada.stop()
    relay.stop()
    relay.command("backup", relay.folder / "backup")
    assert {"work", "cell", "highlight"} < database.undistributed()
    rows = relay.rows()

    relay.program = TODAY
    if way == "run first":
        relay.start()
        relay.settle()
        assert relay.has_text()
        relay.stop()
    assert ("coordinator of Citus alone" in relay.log) == (way == "run first")
    if way == "restore":
        relay.command("restore", relay.folder / "backup", "--replace")
    else:
        relay.command("distribute")
    assert database.undistributed() == ON_COORDINATOR
    assert relay.rows() == rows
    relay.start()
    ada = TODAY.serve(ending, ada.home, **WITH_MODEL)
    for circle in relay.circles(3):
        relay.visitors.say(circle, subjects)
    relay.settle()

    assert relay.has_text()
    assert len(relay.nodes()) == SPLITTING
    assert relay.wisdom(ada) == [3]
    relay.check_log()
