"""Makes the folder `unsent` of a fixture: what releases store from 0.10.0 on.

Ada has a vault on her desk and her tablet, and shares its folder `family`. While the
tablet was off, she moved a note into that folder, and wrote three more. The first has
reached her relay, the second also her transfer folder, and the third is only at home.
The tablet has renamed the moved note and edited another, and has sent neither.

She is in a `granite` circle with Ben, who has replied to a post that she has updated
since. His second reply waits at the relay.

The layout is that of the folder `sharing`.
"""

import json
import shutil
import time

from tests.compat.fixtures import NOT_COPIED
from tests.compat.make_posting import (
    join_circle,
    post_whole,
    preview,
    share_family,
    whole_posts,
)
from tests.compat.make_sharing import fixed_place, keep_device, wait_quiet
from tests.compat.make_vault import CIRCLE
from tests.compat.programs import MODEL, WITH_MODEL, ask, read
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.households import files_of, save, vault, wait_calm
from tests.support.daemons.spaces import in_space
from tests.support.relay.seen import wait_safe

WITH_GRANITE = WITH_MODEL | {"FRACTALITY_MODEL": str(MODEL.with_name("granite"))}
PORT = 9464
"""A roster names its relay for good. No other test and no client gets this port."""
PLAN = "Dig {}.\n\nWater daily.\n\nHarvest in {}.\n".format
BOILING = "Water boils at {} degrees.\n".format
SCANS = ("first scan", "second scan", "third scan")
SCAN_HISTORY = node_path("scan.png", "/history")
FILES = {
    "Plan.md": PLAN("a bed", "July"),
    "Boiling.md": BOILING(90),
    "Flight.md": "It leaves at nine.\n",
    "scan.png": SCANS[0],
    "family/Menu.md": "We have soup.\n",
}
AT_RELAY = {"Relay.md": "It waits at the relay.\n"}
IN_FOLDER = {
    "Stick.md": "It waits in the transfer folder.\n",
    "stick.png": "a picture that waits",
    "family/Menu.md": "We have stew.\n",
}
AT_HOME = {"Plan.md": PLAN("two beds", "July")}
ON_TABLET = {"Plan.md": PLAN("a bed", "August")}
REPLIES = ("At 100.", "Thanks for the correction.")


def replies(daemon):
    return daemon.api.get(f"{CIRCLE}/replies")["items"]


def reply(daemon, text):
    (post,) = whole_posts(daemon).values()
    ask(daemon, "POST", f"{CIRCLE}/posts/{post['key']}/replies", {"text": text})


def save_and_wait(daemon, files):
    """Write files into the vault, and return when the daemon has read them."""
    save(daemon, files)
    wait_quiet(daemon)


def replace_scan(desk, tablet):
    for content in SCANS[1:]:
        save(desk, {"scan.png": content})
        wait_until(lambda content=content: files_of(tablet)["scan.png"] == content)


def use_circle(desk, ben):
    """Ben reads a post and replies. Then Ada updates it. Return its former id."""
    founding = {"name": "choir", "alias": "Ada", "preset": "granite"}
    ask(desk, "POST", "/v1/circles", founding)
    join_circle(desk, ben)
    row = preview(desk, keys=["Boiling"], whole=True)["Boiling"]
    post_whole(desk, [row | {"title": "Boilng"}])
    wait_until(lambda: whole_posts(ben))
    post = whole_posts(ben)["Boilng"]["id"]
    ask(ben, "POST", f"{CIRCLE}/posts/seen", {"ids": [post]})
    reply(ben, REPLIES[0])
    wait_until(lambda: replies(desk))
    save_and_wait(desk, {"Boiling.md": BOILING(100)})
    row = preview(desk, keys=["Boiling"], whole=True)["Boiling"]
    post_whole(desk, [row | {"title": "Boiling"}])
    wait_until(lambda: any("100" in e["text"] for e in whole_posts(ben).values()))
    return post


def describe_member(daemon):
    return {
        "circle": {e: daemon.api.get(CIRCLE)[e] for e in ("id", "preset", "counts")},
        "whole_posts": whole_posts(daemon),
        "replies": replies(daemon),
        "result_hash": daemon.api.get(f"{CIRCLE}/consensus")["result_hash"],
    }


def leave_at_relay(program, desk, ben, relay, out):
    """Move the note, write another, and let Ben reply while the desk is off."""
    (vault(desk) / "Flight.md").rename(vault(desk) / "family/Flight.md")
    wait_until(lambda: read(desk, "Flight") is None)
    save_and_wait(desk, AT_RELAY)
    wait_safe(desk, relay)
    assert desk.stop() == 0
    boxed = "SELECT count(*) FROM relay.box_item"
    wait_until(lambda: ben.api.get(CIRCLE)["in_step"])
    before = relay.sql(boxed)
    reply(ben, REPLIES[1])
    wait_until(lambda: relay.sql(boxed) > before and ben.api.get(CIRCLE)["in_step"])
    relay.stop()
    backup = "relay", "backup", out / "relay-backup", "--folder", relay.folder
    program.run(desk.home, *backup)


def leave_in_folder(desk, space, drop, out):
    """Keep the transfer folder when it has all, and take it away."""
    save_and_wait(desk, IN_FOLDER)
    for api in (desk.api, in_space(desk, space)):
        wait_until(lambda api=api: api.get("/v1/folders")["items"][0]["complete"])
    assert desk.stop() == 0
    shutil.move(drop, out / "drop")


def make_unsent(program, out, ending):
    work = ending.enter_context(fixed_place())
    out.mkdir()
    said = {"time": int(time.time()), "words": program.init(work / "desk")}
    desk = program.serve(ending, work / "desk", **WITH_GRANITE)
    program.join(desk, work / "tablet")
    tablet = program.serve(ending, work / "tablet")
    program.init(work / "ben")
    ben = program.serve(ending, work / "ben", **WITH_GRANITE)
    save(desk, FILES)
    said["space"] = space = share_family(program, desk, tablet, FILES)
    relay = program.relay(ending, work / "relay", f"--port={PORT}")
    program.run(desk.home, "relay", "add", relay.invitation)
    (drop := work / "drop").mkdir()
    for each in (desk, tablet):
        program.run(each.home, "relay", "add", drop, "--all-spaces")
    replace_scan(desk, tablet)
    said["former_post"] = use_circle(desk, ben)
    wait_calm(desk, tablet)
    wait_safe(tablet, relay)
    assert tablet.stop() == 0
    leave_at_relay(program, desk, ben, relay, out)
    said["ben"] = describe_member(ben)
    assert ben.stop() == 0
    shutil.copytree(ben.home, out / "ben", ignore=NOT_COPIED)
    leave_in_folder(start(desk), space, drop, out)
    save_and_wait(start(desk), AT_HOME)
    said["scans"] = desk.api.get(SCAN_HISTORY)["items"]
    program.run(desk.home, "backup", out / "backup", "--with-attachments")
    said["desk"] = describe_member(desk) | keep_device(desk, space, out)
    (vault(start(tablet)) / "Flight.md").rename(vault(tablet) / "Journey.md")
    save_and_wait(tablet, ON_TABLET)
    said["tablet"] = keep_device(tablet, space, out)
    (out / "answers.json").write_text(json.dumps(said, indent=1) + "\n")
