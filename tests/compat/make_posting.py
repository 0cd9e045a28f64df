"""Makes the folder `posting` of a fixture: what releases store from 0.9.0 on.

Ada has posted whole notes of her folder `Birds` in a multilingual circle. Ben writes in
German, and has seen one of her posts. Both search with the multilingual model. Cleo
writes in Polish; her home is not kept.

Her shared folder `family` withholds a file. On her desk she has moved notes into that
folder and out of it. Her tablet has missed the moves, and has edited one of the notes.

The layout is that of the folder `sharing`.
"""

import json
import shutil

from tests.compat.fixtures import NOT_COPIED
from tests.compat.make_sharing import fixed_place, keep_device, posts, wait_quiet
from tests.compat.make_vault import CIRCLE
from tests.compat.programs import MODEL, WITH_MODEL, ask, read, write
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.households import files_of, save, vault, wait_calm
from tests.support.daemons.spaces import in_space
from tests.support.replicas.remains import in_home

WITH_MULTILINGUAL = WITH_MODEL | {
    "FRACTALITY_MODEL": str(MODEL.with_name("multilingual"))
}
BIRDS = "notes/Birds"
RELATED = node_path("Birds/Owls", "/resonant")
FILES = {
    "Birds/Owls.md": "Owls hunt mice at night. %% zzqcomment %%\n\n```\nhoot\n```\n",
    "Birds/Terns.md": f"They fly, like [[Owls]].\n\n```\n{'kree ' * 2500}\n```\n",
    "Birds/Gulls.md": "Gulls steal food, zzqunposted.\n",
    "Birds/Crows.md": "Crows use tools.\n",
    "Bread.md": "The baker kneads the dough and puts it into the oven.\n",
    "Flight.md": "It leaves at nine.\n",
    "Hotel.md": "We have two rooms.\n",
    "family/Menu.md": "We have soup.\n",
    "family/Diary.md": "It rained all day.\n",
}
WITHHELD = {"family/Lawyer.md": "zzqprivate letter\n"}
MOVES = {
    "Flight.md": "family/Flight.md",
    "Hotel.md": "family/Hotel.md",
    "family/Diary.md": "Diary.md",
}
"""`space move` moved the hotel, and a file manager the others."""
TABLET_EDIT = {"Flight.md": "It leaves at seven, zzqpersonal.\n"}


def preview(daemon, **selection):
    """Return the rows of a preview by title."""
    answer = ask(daemon, "POST", f"{CIRCLE}/note-posts/preview", selection)
    return {each["title"]: each for each in answer["items"]}


def offered(daemon):
    """Return the changed posts and the new notes of posted folders, by title."""
    return preview(daemon, changed=True, with_new=True)


def post_whole(daemon, rows, **more):
    fields = "key", "title", "excerpt", "whole", "digest"
    items = [{name: row[name] for name in fields} for row in rows]
    consent = {"with_excerpts": True, "with_whole_notes": True}
    ask(daemon, "POST", f"{CIRCLE}/note-posts", {"items": items, **consent, **more})


def whole_posts(daemon):
    """Return the posts that have a whole note, with its text, by title."""
    listed = daemon.api.get(f"{CIRCLE}/posts")["items"]
    return {
        each["title"]: daemon.api.get(f"{CIRCLE}/posts/{each['id']}")
        for each in listed
        if each["whole"]
    }


def withheld(daemon, space):
    (folder,) = in_space(daemon, space).get("/v1/notes-folders")["items"]
    return [*folder["left_out"]]


def matches(daemon):
    """Return the titles of the posts that match each note, once all are embedded."""
    wait_until(lambda: not daemon.api.get(f"{CIRCLE}/matches")["pending"])
    listed = daemon.api.get(f"{CIRCLE}/matches")["items"]
    return {
        each["key"]: [e["post"]["title"] for e in each["matches"]] for each in listed
    }


def share_family(program, desk, tablet, files):
    """Add the vault on both devices, share `family`, and return the space's id."""
    vault(tablet).mkdir(parents=True)
    for each in (desk, tablet):
        program.run(each.home, "folder", "add", vault(each), "--source", "notes")
    wait_until(lambda: files_of(tablet) == files)
    sharing = "--json", "space", "share", vault(desk) / "family", "--as", "Ada", "--yes"
    space = json.loads(program.run(desk.home, *sharing).stdout)["space"]
    wait_until((vault(tablet) / "family" / ".fractality-space").exists)
    wait_calm(desk, tablet)
    return space


def post_birds(desk):
    """Post the folder without the gulls, and withdraw the crows.

    Of three later notes, Ada posts the storks and declines the swifts. The herons are
    still offered.
    """
    rows = preview(desk, folder=BIRDS, whole=True)
    post_whole(desk, (rows[e] for e in ("Owls", "Terns", "Crows")), folders=[BIRDS])
    ask(desk, "POST", f"{CIRCLE}/note-posts/withdraw", {"keys": [rows["Crows"]["key"]]})
    later = {
        "Birds/Storks.md": "Storks nest on roofs.\n",
        "Birds/Swifts.md": "Swifts sleep in the air, zzqunposted.\n",
        "Birds/Herons.md": "Herons wait for fish.\n",
    }
    save(desk, later)
    wait_until(lambda: len(offered(desk)) == len(later))
    rows = offered(desk)
    post_whole(desk, [rows["Storks"]], declined=[rows["Swifts"]["key"]])
    assert [*offered(desk)] == ["Herons"]


def join_circle(founder, member):
    ticket = ask(founder, "POST", f"{CIRCLE}/invites", {})["ticket"]
    joining = {"ticket": ticket, "alias": member.home.name.title()}
    ask(member, "POST", "/v1/circles/join", joining)


def join_and_post(founder, member, title, text):
    join_circle(founder, member)
    member.api.put_node(title, title)
    write(member, title, text)
    post_whole(member, preview(member, keys=[title], whole=True).values())


def use_circle(desk, ben, cleo):
    """All three post a note on bread, and these become one topic."""
    founding = {"name": "choir", "alias": "Ada", "preset": "multilingual"}
    ask(desk, "POST", "/v1/circles", founding)
    post_birds(desk)
    join_and_post(desk, ben, "Brot", "Der Bäcker schiebt den Teig in den Ofen.\n")
    join_and_post(desk, cleo, "Chleb", "Piekarz wkłada ciasto do pieca.\n")
    post_whole(desk, preview(desk, keys=["Bread"], whole=True).values())
    wait_until(lambda: len(whole_posts(desk)) == len(whole_posts(ben)) == 6)
    ask(ben, "POST", f"{CIRCLE}/posts/seen", {"ids": [whole_posts(ben)["Owls"]["id"]]})
    wait_until(lambda: "Bread" in matches(desk) and "Brot" in matches(ben))
    for each in (desk, ben):
        wait_until(lambda e=each: e.api.get(f"{CIRCLE}/consensus")["items"])
    assert cleo.stop() == 0


def move_notes(program, desk, space):
    program.run(desk.home, "space", "move", "Hotel", "--to", space)
    for name in ("Flight.md", "family/Diary.md"):
        (vault(desk) / name).rename(vault(desk) / MOVES[name])
    wait_until(lambda: read(desk, "Flight") is None)
    wait_quiet(desk)
    assert all(files_of(desk)[new] == FILES[old] for old, new in MOVES.items())


def describe_member(daemon):
    """Return what a daemon answers about the circle and its model."""
    wait_until(lambda: not daemon.api.get("/v1/status")["embeddings"]["queued"])
    return {
        "model": daemon.api.get("/v1/status")["embeddings"]["model"],
        "matches": matches(daemon),
        "own_posts": posts(daemon),
        "whole_posts": whole_posts(daemon),
        "consensus": daemon.api.get(f"{CIRCLE}/consensus"),
    }


def make_posting(program, out, ending):
    work = ending.enter_context(fixed_place())
    out.mkdir()
    said = {"words": program.init(work / "desk")}
    desk = program.serve(ending, work / "desk", **WITH_MULTILINGUAL)
    program.join(desk, work / "tablet")
    tablet = program.serve(ending, work / "tablet")
    program.init(work / "ben")
    ben = program.serve(ending, work / "ben", **WITH_MULTILINGUAL)
    save(desk, FILES | WITHHELD | {".fractalityignore": "/family/Lawyer.md\n"})
    said["space"] = space = share_family(program, desk, tablet, FILES)
    program.init(work / "cleo")
    use_circle(desk, ben, program.serve(ending, work / "cleo", **WITH_MULTILINGUAL))
    wait_calm(desk, tablet)
    assert desk.stop() == 0
    save(tablet, TABLET_EDIT)
    wait_until(lambda: read(tablet, "Flight") == TABLET_EDIT["Flight.md"])
    wait_quiet(tablet)
    said["tablet"] = keep_device(tablet, space, out)
    move_notes(program, start(desk), space)
    save(desk, {".fractalityignore": "*.log\n"})
    wait_until(lambda: withheld(desk, space) == ["Lawyer.md"])
    assert not in_home(desk.home, "zzqprivate", space=space)
    said["ben"], said["desk"] = describe_member(ben), describe_member(desk)
    said["related"] = desk.api.get(RELATED, threshold=0)["items"]
    program.run(desk.home, "backup", out / "backup")
    said["desk"] |= keep_device(desk, space, out)
    (out / "ben.jsonl").write_bytes(ben.api.export())
    assert ben.stop() == 0
    shutil.copytree(ben.home, out / "ben", ignore=NOT_COPIED)
    (out / "answers.json").write_text(json.dumps(said, indent=1) + "\n")
