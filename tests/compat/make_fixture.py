"""Lets a released program make its fixture: python -m tests.compat.make_fixture COMMIT.

Run it once for a new release, as docs/testing.md says. It needs
`faketime`.

Ada has a laptop and a phone, and is in a circle with Ben. Her devices were in step,
then both wrote while apart, and the phone was killed. All that is expected of the
fixture was answered by the release itself, also what the two show after they have met.
"""

import json
import shutil
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

from tests.compat.fixtures import FIXTURES, NOT_COPIED, answers, graph
from tests.compat.make_features import make_features
from tests.compat.make_posting import WITH_MULTILINGUAL, make_posting
from tests.compat.make_sharing import make_sharing
from tests.compat.make_unsent import WITH_GRANITE, make_unsent
from tests.compat.make_vault import make_vault
from tests.compat.programs import (
    WITH_MODEL,
    Program,
    ask,
    read,
    released,
    write,
)
from tests.support.daemons.daemons import Daemon, node_path, wait_until
from tests.support.daemons.device_groups import QUIET, start, wait_in_step
from tests.support.relay.backups import released_commands, run_in_shell
from tests.support.replicas.replicas import scratch_folder

MILL = "# The mill 🌾\n\nIt grinds rye.\nThe wheel is of oak.\nNobody lives there.\n"
ODD_KEYS = ("Buy paint", "notes/Übung: 一?", "Tea", "tea", "a" * 255)
AT_FIXED_PLACE = {
    "sharing": make_sharing,
    "posting": make_posting,
    "unsent": make_unsent,
}


def begin_long_ago(program, home):
    """Write the first thought so long ago that its history goes to the archive."""
    earlier = Program(("faketime", "-m", "-f", "-200d", *program.command))
    words = earlier.init(home)
    daemon = Daemon(home, program=earlier.command, is_forked=False).start(*QUIET)
    daemon.api.put_node("mill", "A mill", type="place", metadata={"river": "Alb"})
    ask(daemon, "POST", "/v1/nodes/mill/pulse", {"energy": 500})
    pid = json.loads((home / "run.json").read_text())["pid"]
    subprocess.run(["kill", str(pid)], check=True)  # faketime passes on no signal
    daemon.process.communicate()
    return words


def write_graph(daemon):
    """Write some of each thing that a graph can have."""
    api = daemon.api
    for key in ("roof", "weir", "flood", "barn", "bakery", *ODD_KEYS):
        assert api.put_node(key, f"About {key[:20]}").status == 201
    for number in range(40):
        api.put_node(f"sack-{number}", f"Sack {number}", network="store")
        api.put_edge("mill", f"sack-{number}", type="holds", weight=number / 4)
    metadata = {"built": 1742, "owners": [{"name": "Öz", "share": 0.5}], "river": None}
    ask(daemon, "PATCH", "/v1/nodes/mill", {"label": "The mill", "metadata": metadata})
    write(daemon, "mill", MILL.replace("rye", "wheat and much more"))
    write(daemon, "mill", MILL)
    write(daemon, "roof", "---\nnot: front matter\n---\r\nSee [[weir]] #repair\r\n")
    write(daemon, "flood", "It took the weir.")
    ask(daemon, "PUT", node_path(ODD_KEYS[1], "/body"), content="水車\n".encode())
    for target in ("roof", "weir", "flood", *ODD_KEYS):
        api.put_edge("mill", target, metadata={"why": target[:9]})
    api.put_edge("flood", "weir", type="broke", weight=2.5)
    removed = api.put_edge("roof", "weir").document["id"]
    ask(daemon, "DELETE", f"/v1/edges/{removed}")
    for key in ("flood", "barn"):
        ask(daemon, "DELETE", node_path(key))
    ask(daemon, "POST", "/v1/nodes/barn/restore", {})
    ask(daemon, "PUT", "/v1/networks/store", {"half_life_hours": 8760})
    for key in ("mill", "roof", "sack-3"):
        ask(daemon, "POST", node_path(key, "/pulse"), {"energy": 3})


def found_circle(ada, ben, relay):
    founding = {"name": "The old mill", "alias": "Ada", "open_at": relay.invitation}
    route = f"/v1/circles/{ask(ada, 'POST', '/v1/circles', founding)['id']}"
    ticket = ask(ada, "POST", f"{route}/invites", {})["ticket"]
    joining = {"ticket": ticket, "alias": "Ben", "accepts_reader": True}
    ask(ben, "POST", "/v1/circles/join", joining)
    ben.api.put_node("mill", "A mill by the river that is old")
    for each in (ada, ben):
        ask(each, "PUT", f"{route}/contributions/mill")
    told = f"{route}/contributions"
    wait_until(lambda: len(ada.api.get(told, mine="false")["items"]) == 2)


def use_all_else(program, laptop, relay, work):
    """Use a relay, a shared folder, a notes folder, an attachment and a program."""
    (work / "drop").mkdir()
    (work / "notes").mkdir()
    (work / "notes" / "Rye.md").write_text("---\nprice: 3\n---\nFor [[Bread]].\n")
    (work / "wheel.txt").write_text("A drawing of the wheel.\n")
    program.run(laptop.home, "relay", "add", relay.invitation)
    program.run(laptop.home, "relay", "add", work / "drop")
    program.run(laptop.home, "folder", "add", work / "notes")
    program.run(laptop.home, "attach", work / "wheel.txt", "--to", "mill")
    program.run(laptop.home, "programs", "add", "helper", "--type", "place")
    wait_until(lambda: read(laptop, "notes%2FRye") or read(laptop, "Rye"))


def keep_places(program, laptop, relay, work, out):
    """Keep the shared folder and the relay when both have all that the laptop has."""
    program.run(laptop.home, "sync")

    def have_all():
        listed = program.run(laptop.home, "relay", "list").stdout
        return "in sync" in listed and "has all changes" in listed

    wait_until(have_all)
    wait_until(lambda: relay.sql("SELECT count(*) FROM open_circles.contribution") == 2)
    (out / "synced.jsonl").write_bytes(laptop.api.export())
    with laptop.standing_still():
        shutil.copytree(work / "drop", out / "drop")
    (out / "relay").mkdir()
    dump = "pg_dump --inserts --no-owner --schema=relay --schema=open_circles"
    connect = released_commands(out).connect
    run_in_shell(relay.folder, f"{connect}{dump} --file={out}/relay/database.sql")
    for name in ("relay.keys", "access-code"):
        shutil.copy(relay.folder / name, out / "relay")
    relay.stop()
    shutil.rmtree(work / "drop")


def keep(daemon, out):
    """Keep what a daemon answers."""
    name = daemon.home.name
    (out / f"{name}.jsonl").write_bytes(daemon.api.export())
    (out / f"{name}.json").write_text(json.dumps(answers(daemon.api), indent=1) + "\n")


def write_on_laptop(laptop):
    laptop.api.put_node("sluice", "Only on the laptop")
    laptop.api.put_edge("sluice", "weir")
    write(laptop, "mill", MILL.replace("rye", "rye and spelt"))
    ask(laptop, "PATCH", "/v1/nodes/roof", {"label": "Who pays for the roof?"})
    ask(laptop, "DELETE", "/v1/nodes/sack-7")
    ask(laptop, "POST", "/v1/nodes/weir/pulse", {"energy": 2})


def write_on_phone(phone):
    phone.api.put_node("heron", "Only on the phone", metadata={"seen": True})
    phone.api.put_edge("mill", "heron")
    write(phone, "heron", "It stands at the weir.\n")
    write(phone, "mill", MILL.replace("Nobody lives there.\n", "An owl lives here.\n"))
    ask(phone, "PATCH", "/v1/nodes/roof", {"metadata": {"cost": 9000}})
    ask(phone, "DELETE", "/v1/nodes/bakery")
    ask(phone, "POST", "/v1/nodes/weir/pulse", {"energy": 5})


def make(commit, work, out, ending):
    program = released(commit)
    (out / "words").write_text(begin_long_ago(program, work / "laptop") + "\n")
    laptop = program.serve(ending, work / "laptop", **WITH_MODEL)
    wait_until(lambda: any(laptop.home.glob("*.archive")))
    write_graph(laptop)
    program.join(laptop, work / "phone")
    phone = program.serve(ending, work / "phone")
    program.init(work / "ben")
    ben = program.serve(ending, work / "ben", **WITH_MODEL)
    wait_in_step(laptop, phone)
    write(phone, "weir", "It turns 12 kW.\n")
    relay = program.relay(ending, work / "relay", "--open-circles")
    use_all_else(program, laptop, relay, work)
    found_circle(laptop, ben, relay)
    wait_until(lambda: graph(laptop.api.export()) == graph(phone.api.export()))
    keep_places(program, laptop, relay, work, out)
    assert phone.stop() == ben.stop() == 0
    write_on_laptop(laptop)
    keep(laptop, out)
    program.run(laptop.home, "backup", out / "backup")
    for name in ("export.graphml", "markdown/"):
        program.run(laptop.home, "export", f"{out}/{name}")
    assert laptop.stop() == 0
    write_on_phone(start(phone))
    keep(phone, out)
    phone.kill()
    for each in (laptop, phone):
        shutil.copytree(each.home, out / each.home.name, ignore=NOT_COPIED)
    start(laptop), start(phone)
    wait_until(lambda: laptop.api.space()["digest"] == phone.api.space()["digest"])
    (out / "merged.jsonl").write_bytes(laptop.api.export())


def link_models(work):
    """Name the models by links in `work`, since a store keeps the path of its model."""
    for variables in (WITH_MODEL, WITH_MULTILINGUAL, WITH_GRANITE):
        model = Path(variables["FRACTALITY_MODEL"])
        (work / model.name).symlink_to(model)
        variables["FRACTALITY_MODEL"] = str(work / model.name)


def main(commit):
    if (FIXTURES / commit / "words").exists():
        sys.exit(f"{commit} has its fixture. A fixture is never made anew.")
    with scratch_folder() as work, ExitStack() as ending:
        (work / "out").mkdir()
        link_models(work)
        make(commit, work, work / "out", ending)
        features = work / "features", work / "out" / "features"
        make_features(released(commit), *features, ending)
        make_vault(released(commit), work / "vault", work / "out" / "vault", ending)
        for name, make_folder in AT_FIXED_PLACE.items():
            with ExitStack() as own_ending:  # each needs the fixed place
                make_folder(released(commit), work / "out" / name, own_ending)
        shutil.copytree(work / "out", Path(FIXTURES, commit), dirs_exist_ok=True)


if __name__ == "__main__":
    main(sys.argv[1])
