"""Makes the folder `features` of a fixture: what releases store from 0.6.0 on.

Ada has a desk and a tablet. She shares a space with Ben, and runs a round with guests.
"""

import json
import shutil
import time

from consensus.opinions.stances import Stance
from tests.compat.fixtures import NOT_COPIED
from tests.compat.programs import WITH_MODEL, ask, read, write
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import start, wait_in_step
from tests.support.daemons.mind_maps import edit, move, new_map
from tests.support.daemons.spaces import in_space, join_space, listed, wait_equal
from tests.support.relay.guests import RoundAt

SCAN = bytes(range(256)) * 12
SECRET = "zzqerasedsecret"
GUESTS = "/v1/circles/park/guests"
PORT = 9463
"""A circle names its relay for good. No other test and no client gets this port."""


def attach(api, key):
    path = f"/v1/nodes/{key}/files?name=scan.bin"
    assert api.request("POST", path, content=SCAN).status == 201
    return api.get(f"/v1/nodes/{key}/files")["items"][0]["hash"]


def draw_map(desk):
    """The order of its siblings is neither that of their keys nor of their age."""
    key = new_map(desk.api, "ra", "rb", "rc", "rd", "de", "rf")
    moves = move(key, "c", "r", "d"), move(key, "a", "r", "r", "d")
    assert edit(desk.api, key, *moves).status == 200
    return key("r")


def erase(desk, tablet):
    """The tablet can still bring back what the desk has erased."""
    desk.api.put_node("pin")
    write(desk, "pin", SECRET)
    wait_until(lambda: read(tablet, "pin") == SECRET)
    ask(desk, "POST", "/v1/erasures", {"keys": ["pin"]})
    wait_until(lambda: tablet.api.get("/v1/erasures")["count"] == 1)
    return tablet.api.get("/v1/erasures")["pending"]


def share(program, desk, ben, out):
    """Ben is stopped with a change that Ada lacks."""
    founded = ask(desk, "POST", "/v1/spaces", {"name": "family", "member": "Ada"})
    space = founded["space"]["id"]
    hers, his = in_space(desk, space), join_space(desk, space, ben, "Ben", "writer")
    hers.put_node("trip", "A trip to the sea")
    attach(hers, "trip")
    his.put_node("tent", "Ben brings the tent")
    wait_equal(hers, his)
    assert desk.stop() == 0
    assert his.put_edge("trip", "tent").status == 201
    (out / "space-ben.jsonl").write_bytes(his.export())
    assert ben.stop() == 0
    (out / "space-desk.jsonl").write_bytes(in_space(start(desk), space).export())
    flags = "--with-attachments", "--space", "family"
    program.run(desk.home, "backup", out / "space-backup", *flags)
    return {**listed(desk, space), "words": founded["words"]}


def run_round(program, desk, relay):
    """It has votes, a hidden text, a waiting proposal, and a code that is not used."""

    def run(*words):
        return program.run(desk.home, *words, "--circle", "park").stdout

    founding = {"name": "park", "open_at": relay.invitation, "guests": True}
    ask(desk, "POST", "/v1/circles", {**founding, "question": "What of the park?"})
    codes = [line.split()[0] for line in run("guests", "codes", "4").splitlines()]
    run("guests", "open", "--access", "codes")
    park = RoundAt(desk.api.get(GUESTS)["url"])
    wait_until(lambda: park.outcome() == "ok")
    guests = [park.guest() for _ in Stance]
    for guest, code, text in zip(
        guests, codes, ("More benches", "A pond", "Spam"), strict=False
    ):
        assert park.use_code(guest, code) == park.propose(guest, text) == "ok"
    run("guests", "accept", "--all")
    wait_until(lambda: len(park.texts()) == 3)
    texts = park.texts()
    for guest, stance in zip(guests, Stance, strict=True):
        assert park.vote(guest, texts["More benches"], stance) == "ok"
        assert park.vote(guest, texts["A pond"], Stance.AFFIRM) == "ok"
    run("circle", "hide", texts["Spam"].hex())
    wait_until(lambda: len(park.texts()) == 2)
    assert park.propose(guests[0], "Swings") == "ok"
    return {
        "url": park.url,
        "port": relay.port,
        "codes": codes,
        "shown": park.ask()[1],
        "report": desk.api.get(f"{GUESTS}/report"),
        "proposals": desk.api.get(f"{GUESTS}/proposals"),
    }


def make_features(program, work, out, ending):
    work.mkdir()
    out.mkdir()
    said = {"time": int(time.time()), "words": program.init(work / "desk")}
    desk = program.serve(ending, work / "desk", **WITH_MODEL)
    program.join(desk, work / "tablet")
    program.init(work / "ben")
    tablet, ben = (program.serve(ending, work / name) for name in ("tablet", "ben"))
    relay = program.relay(ending, work / "relay", "--open-circles", f"--port={PORT}")
    desk.api.put_node("deed")
    said |= {"root": draw_map(desk), "scan": attach(desk.api, "deed")}
    said["map"] = desk.api.get(f"/v1/mind-maps/{said['root']}")["topics"]
    said["erasures"] = erase(desk, tablet)
    said["round"] = run_round(program, desk, relay)
    wait_in_step(desk, tablet)
    assert tablet.stop() == 0
    said["space"] = share(program, desk, ben, out)
    (out / "desk.jsonl").write_bytes(desk.api.export())
    program.run(desk.home, "backup", out / "backup", "--with-attachments")
    assert desk.stop() == 0
    relay.stop()
    backup = "relay", "backup", out / "relay-backup", "--folder", relay.folder
    program.run(desk.home, *backup)
    for each in (desk, tablet, ben):
        shutil.copytree(each.home, out / each.home.name, ignore=NOT_COPIED)
    (out / "answers.json").write_text(json.dumps(said, indent=1) + "\n")
