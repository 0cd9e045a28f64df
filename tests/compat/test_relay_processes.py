"""Two processes of a relay behind nginx serve devices, with kills."""

import json
import os
import signal
import subprocess
import urllib.request
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.compat.programs import TODAY, WITH_MODEL, ask
from tests.support.daemons.daemons import environment, node_path, wait_until
from tests.support.daemons.device_groups import start
from tests.support.relay.nginx import nginx
from tests.support.relay.running import relays
from tests.support.replicas.replicas import scratch_folder


class Cluster:
    """Two processes behind nginx. A third one only runs their PostgreSQL."""

    def __init__(self, ending: ExitStack) -> None:
        self.ending = ending
        self.folder = ending.enter_context(scratch_folder())
        (self.host,) = ending.enter_context(relays())
        self.processes = [self.host.another_process(name) for name in ("one", "two")]
        for each in self.processes:
            ending.callback(lambda each=each: each.process and each.stop())
            self.start(each)
        ports = [each.port for each in self.processes]
        port = ending.enter_context(nginx(self.folder, *ports, plain_host="127.0.0.1"))
        self.name = f"127.0.0.1:{port}"
        self.invitation = f"{self.name}#{self.host.invitation.partition('#')[2]}"

    def start(self, process) -> None:
        process.start("--dsn", self.host.dsn, "--behind-proxy", "--open-circles")

    def person(self, name: str, **variables):
        TODAY.init(self.folder / name)
        return TODAY.serve(self.ending, self.folder / name, **variables)


@pytest.fixture(scope="module")
def cluster():
    with ExitStack() as ending:
        found = Cluster(ending)
        yield found
        assert not any("Traceback" in each.log for each in found.processes)


def figure(process, name: str) -> float:
    with urllib.request.urlopen(f"http://127.0.0.1:{process.port}/metrics") as answer:
        lines = answer.read().decode().splitlines()
    return float(dict(line.split() for line in lines)[name])


def workers_of(pid: int) -> list[int]:
    return [*map(int, Path(f"/proc/{pid}/task/{pid}/children").read_text().split())]


def has_ended(pid: int) -> bool:
    try:
        return ") Z " in Path(f"/proc/{pid}/stat").read_text()
    except FileNotFoundError, ProcessLookupError:
        return True


def test_a_space_moves_to_the_process_that_is_left(cluster) -> None:
    """A device pairs from afar, and gets all that the relay acknowledged."""
    laptop = cluster.person("laptop")
    ask(laptop, "POST", "/v1/relays", {"address": cluster.invitation})
    wait_until(lambda: laptop.api.get("/v1/relays")["items"][0]["safe"])
    code, home = (
        ask(laptop, "POST", "/v1/pairing", {})["code"],
        cluster.folder / "phone",
    )
    TODAY.run(home, "join", code, "--at", cluster.name, "--name", "phone", "--key-file")
    phone = TODAY.serve(cluster.ending, home)
    wait_until(
        lambda: any(
            figure(x, "relay_devices_in_meetings") == 2 for x in cluster.processes
        )
    )
    phone.stop()

    for key in ("mill", "weir"):
        laptop.api.put_node(key)
        wait_until(
            lambda key=key: laptop.api.get(node_path(key))["sync"]["safe_on"] == 2
        )
        (holder,) = [x for x in cluster.processes if figure(x, "relay_open_spaces")]
        (other,) = [x for x in cluster.processes if x is not holder]
        if key == "weir":
            laptop.stop()
        holder.kill()
        if key == "weir":
            start(phone)
        wait_until(lambda other=other: figure(other, "relay_open_spaces"))
        cluster.start(holder)

    paths = [node_path(key) for key in ("mill", "weir")]
    wait_until(lambda: all(phone.api.request("GET", x).status == 200 for x in paths))
    phone.stop()


def test_a_map_is_made_whatever_is_killed(cluster) -> None:
    """Workers die with their process, and are started again when they alone die."""
    ada = cluster.person("ada", **WITH_MODEL)
    one, two = cluster.processes
    TODAY.run(ada.home, "circle", "found", "mill", "--open-at", cluster.invitation)
    circle = ada.api.get("/v1/circles/mill")["id"]

    def publish(key: str, count: int) -> None:
        ada.api.put_node(key, f"The {key} stands still")
        ask(ada, "PUT", f"/v1/circles/mill/contributions/{key}", {})
        stored = "SELECT count(*) FROM open_circles.contribution"
        wait_until(lambda: cluster.host.sql(stored) == count)

    def shown() -> int:
        query = json.dumps(
            {"query": f'{{ circle(id: "{circle}") {{ contributions }} }}'}
        )
        request = urllib.request.Request(
            f"http://{cluster.name}/v1/graphql",
            query.encode(),
            {"Content-Type": "application/json"},
        )
        with urllib.request.urlopen(request) as answer:
            return json.load(answer)["data"]["circle"]["contributions"]

    workers = [pid for each in cluster.processes for pid in workers_of(each.pid)]
    for pid in workers:
        os.kill(pid, signal.SIGSTOP)
    publish("mill", 1)
    assert (shown(), figure(one, "relay_work_waiting")) == (0, 1)
    assert figure(two, "relay_work_age_seconds") > 0
    for pid in workers:
        os.kill(pid, signal.SIGKILL)
    wait_until(lambda: shown() == 1)

    wait_until(lambda: workers_of(one.pid))
    (worker,) = workers_of(one.pid)
    one.kill()
    wait_until(lambda: has_ended(worker))
    two.stop()
    two.start("--dsn", cluster.host.dsn, "--open-circles", "--workers", "0")
    publish("weir", 2)
    two.kill()
    variables = environment(FRACTALITY_RELAY_DSN=cluster.host.dsn)
    with subprocess.Popen([*TODAY.command, "relay", "work"], env=variables) as working:
        counted = "SELECT contributions FROM open_circles.open_circle"
        try:
            wait_until(lambda: cluster.host.sql(counted) == 2)
        finally:
            working.terminate()
    assert working.returncode == 0
    for each in cluster.processes:
        cluster.start(each)


def test_another_relay_is_refused(cluster) -> None:
    """It was not given the keys."""
    folder = cluster.folder / "other"
    place = "--folder", folder, "--host", "127.0.0.1", "--port", "0"
    refused = TODAY.run(
        folder, "relay", "run", *place, "--dsn", cluster.host.dsn, check=False
    )

    assert refused.returncode != 0
    assert "A relay with other keys" in refused.stderr
