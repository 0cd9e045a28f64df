"""Many notes are posted at once: two persons with real daemons, one with a vault."""

from pathlib import Path

import pytest

from tests.compat.programs import TODAY
from tests.support.daemons.circle import PROGRAM, VARIABLES, circle_of, found_circle
from tests.support.daemons.daemons import Daemon, environment, node_path, wait_until
from tests.support.daemons.device_groups import pair, start
from tests.support.replicas.replicas import scratch_folder

PAGING = "Paging maps memory to frames, unlike [[Segments]] or [[My diagnosis]].\n"
BOOK = """\
# Storage engines
A database has to store data and find it again.
## Hash indexes
The keys are kept in memory, as with [[Paging]].
```
# not a heading
```
## Summary
That was all there is to say.
### Log compaction
Old values of each key are thrown away.
"""
FILES = {
    "OS/OS.md": "An operating system shares one machine among programs.\n",
    "OS/Paging.md": PAGING,
    "OS/Segments.md": '---\nup: "[[Paging]]"\n---\nSegments have many sizes. #Memory\n',
    "OS/Chapter 2.md": "This chapter is about many things.\n",
    "OS/Templates/Lecture on a subject.md": "Write the subject down here.\n",
    "My diagnosis.md": "Nobody in the circle must know of this.\n",
    "Book.md": BOOK,
}


@pytest.fixture(scope="module")
def group():
    """Ada, who has the vault, and Ben."""
    with scratch_folder() as folder, circle_of(folder, "ada", "ben") as made:
        for name, text in FILES.items():
            file = folder / "Vault" / name
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
        api = made.members[0].api
        api.request("POST", "/v1/notes-folders", {"path": str(folder / "Vault")})
        wait_until(lambda: api.get("/v1/notes-folders")["items"][0]["in_step"])
        yield made


@pytest.fixture
def circle(group):
    """The same in a new circle, for an old one remembers its withdrawn posts."""
    for each in reversed(group.members):
        for old in each.api.get("/v1/circles")["items"]:
            each.api.request("DELETE", f"/v1/circles/{old['id']}")
    return found_circle(group.members, ("ada", "ben"))


def ask(circle, route, status=200, member=0, **body):
    path = f"{circle.route}/note-posts{route}"
    answer = circle.members[member].api.request("POST", path, body)
    assert answer.status == status, answer
    return answer.document


def preview(circle, **body):
    return {each["title"]: each for each in ask(circle, "/preview", **body)["items"]}


def posts(circle, member=0):
    return {each["title"]: each for each in circle.get(member, "note-posts")["items"]}


def sent(row, *more):
    return {name: row[name] for name in ("key", "heading", "title", "excerpt", *more)}


def post(circle, rows, *more, **body):
    items = [sent(each, *more) for each in rows if each["ticked"]]
    return ask(circle, "", items=items, **{"with_excerpts": True} | body)


def declined(circle, **body):
    rows = ask(circle, "/preview", **body)["items"]
    return {e["title"] for e in rows if e["reason"] == "declined" and not e["ticked"]}


def relatives(row):
    return row["parent"] and row["parent"]["title"], [e["title"] for e in row["links"]]


def write(circle, key, text, label=None):
    api = circle.members[0].api
    assert api.put_node(key, label or key).status in (200, 201)
    assert (
        api.request("PUT", node_path(key, "/body"), content=text.encode()).status < 300
    )


def test_a_folder_is_posted_as_it_was_shown(circle):
    """Members get the ticked titles; excerpts name and link only these."""
    rows = preview(circle, folder="Vault/OS")

    assert {title: each["reason"] for title, each in rows.items()} == {
        "Chapter 2": "says_nothing",
        "OS": None,
        "Paging": None,
        "Segments": None,
        "Lecture on a subject": "template",
    }
    assert post(circle, rows.values())["added"] == 3
    listed = posts(circle)
    assert listed["Paging"]["excerpt"] == (
        "Paging maps memory to frames, unlike Segments or …."
    )
    assert relatives(listed["Paging"]) == ("OS", ["Segments"])
    assert relatives(listed["Segments"])[0] == "Paging"
    for title, each in listed.items():
        assert (each["state"], each["excerpt"]) == ("posted", rows[title]["excerpt"])
        assert relatives(each) == relatives(rows[title])
    assert post(circle, rows.values())["unchanged"] == 3
    wait_until(lambda: circle.texts(1) == {"OS", "Paging", "Segments"})
    assert [*preview(circle, tag="#Memory")] == ["Segments"]
    assert len(ask(circle, "/withdraw", folder="Vault/OS")["ids"]) == 3
    wait_until(lambda: circle.texts(1) == set())


def test_an_unticked_note_does_not_leave(circle):
    """Neither if the preview knew of it, nor if a program just leaves its row out."""
    rows = preview(circle, folder="Vault/OS")
    unticked = [{"key": rows["Segments"]["key"]}]
    shown = preview(circle, folder="Vault/OS", unticked=unticked)["Paging"]

    post(circle, [rows["Paging"]])

    there = posts(circle)["Paging"]
    assert there["excerpt"] == "Paging maps memory to frames, unlike … or …."
    assert (shown["excerpt"], shown["links"]) == (there["excerpt"], [])
    assert (relatives(there), there["state"]) == ((None, []), "posted")


def test_without_consent_only_titles_leave(circle):
    """Whatever else the request has."""
    post(circle, preview(circle, folder="Vault/OS").values(), with_excerpts=False)

    left = [(e["excerpt"], e["parent"], e["links"]) for e in posts(circle).values()]
    assert left == [(None, None, [])] * 3


def test_a_bad_request_sends_nothing(circle):
    """One invalid item, or one beyond the quota, refuses all."""
    good = sent(preview(circle, folder="Vault/OS")["OS"])
    other = good | {"heading": "Other"}
    many = [good | {"heading": f"Heading {number}"} for number in range(501)]

    for status, items in [
        (422, [good, other | {"excerpt": "é" * 1001}]),
        (422, [good, other | {"title": "two\nlines"}]),
        (422, [good, good]),
        (404, [good, other | {"key": "absent"}]),
        (409, many),
    ]:
        refusal = ask(circle, "", status, items=items, with_excerpts=True)
    assert "Only 500 posts" in refusal["detail"]
    assert posts(circle) == {}


def test_a_change_is_shown_and_not_sent(circle):
    """Also one between the preview and the post. An edit of the excerpt is none."""
    for key in ("Locks", "Queues"):
        write(circle, key, "This is the first version.")
    rows = preview(circle, keys=["Locks", "Queues"])
    write(circle, "Locks", "This is the second version.")
    rows["Queues"]["excerpt"] = "In my own words."

    post(circle, rows.values(), "digest")

    def states():
        return {t: (e["excerpt"], e["changes"]) for t, e in posts(circle).items()}

    assert states() == {
        "Locks": ("This is the first version.", ["excerpt"]),
        "Queues": ("In my own words.", []),
    }
    write(circle, "Queues", "This is the third version.", "Fair queues")
    assert states()["Queues"] == ("In my own words.", ["title", "excerpt"])
    assert post(circle, preview(circle, changed=True).values())["updated"] == 2
    assert states() == {
        "Locks": ("This is the second version.", []),
        "Fair queues": ("In my own words.", []),
    }


def test_released_calls_send_the_title_alone(circle):
    """They leave headings alone, and say that a new title loses the excerpt."""
    api, path = circle.members[0].api, f"{circle.route}/contributions/Trees"
    write(circle, "Trees", "A tree has one root.\n## Red and black\n")
    post(circle, preview(circle, keys=["Trees"], headings=True).values())

    assert api.request("PUT", path).status == 201

    assert posts(circle).keys() == {"Red and black", "Trees"}
    assert posts(circle)["Trees"]["excerpt"] is None
    post(circle, preview(circle, keys=["Trees"]).values())
    assert api.request("PUT", path).status == 200
    assert posts(circle)["Trees"]["excerpt"] == "A tree has one root.\n## Red and black"
    api.put_node("Trees", "Search trees")
    assert "without one" in circle.get(0, "preview/Trees")["notice"]
    assert api.request("PUT", path).status == 201
    assert posts(circle)["Search trees"]["excerpt"] is None


def test_another_device_knows_headings_and_edits(circle):
    """It finds their notes, and does not take an edited excerpt for a change."""
    rows = preview(circle, keys=["Book"], headings=True)
    assert [*rows] == ["Storage engines", "Hash indexes", "Summary", "Log compaction"]
    rows["Hash indexes"]["excerpt"] = "In my own words."
    post(circle, rows.values(), declined=["OS/Paging"])
    here = posts(circle)
    assert relatives(here["Log compaction"]) == ("Storage engines", [])
    home = circle.members[0].home.parent / "phone"
    pair(circle.members[0], home)
    phone = Daemon(home, variables=environment(**VARIABLES), program=PROGRAM)
    circle.members.append(phone)
    try:
        start(phone)
        wait_until(lambda: phone.api.get("/v1/circles")["items"])

        def known(found):
            return {title: each | {"since": ""} for title, each in found.items()}

        wait_until(lambda: known(posts(circle, 2)) == known(here))
        assert {each["state"] for each in here.values()} == {"posted"}
        wait_until(lambda: declined(circle, folder="Vault/OS", member=2) == {"Paging"})
    finally:
        circle.members.pop().kill()


def test_the_commands(circle):
    """They show and ask before they post, update or withdraw."""

    def run(*words, typed="", check=True):
        home = circle.members[0].home
        return TODAY.run(home, "circle", *words, typed=typed, check=check)

    wish = ("post-notes", "--folder", "Vault/OS", "--excerpts", "--untick", "Segments")
    shown = run(*wish, "--dry-run").stdout
    assert "[ ] Chapter 2  (names no subject)" in shown
    assert "| Paging maps memory to frames, unlike … or ….\n    parent: OS" in shown
    assert run(*wish, typed="n\n", check=False).returncode == 1
    assert posts(circle) == {}
    assert "Added 2 posts" in run(*wish, typed="y\n").stdout
    assert "[ ] Segments  (you unticked" in run(*wish[:3], "--dry-run").stdout
    write(circle, "Heaps", "The smallest key is on top.")
    run("post-notes", "Heaps", "--excerpt", "In my own words.", "--yes")
    circle.members[0].api.put_node("Heaps", "Binary heaps")
    assert "changed: title" in run("my-posts").stdout
    assert "updated 1" in run("post-notes", "--changed", "--yes").stdout
    assert posts(circle)["Binary heaps"]["excerpt"] == "In my own words."
    run("withdraw-notes", "--folder", "Vault/OS", typed="y\n")
    assert [*posts(circle)] == ["Binary heaps"]


def affirm(circle):
    """Let Ben agree with the one post, once he is asked about it with its text."""
    wait_until(lambda: any(e["body"] for e in circle.get(1, "round")["items"]))
    (asked,) = circle.get(1, "round")["items"]
    vote = {"contribution": asked["id"], "vote": "affirm"}
    circle.members[1].api.request("POST", f"{circle.route}/votes", vote)
    wait_until(lambda: agreeing(circle, 0) == 1)
    return asked["body"]


def agreeing(circle, member):
    return sum(e["members"]["affirm"] for e in circle.get(member, "report")["texts"])


def test_a_vote_ends_with_the_words_that_its_voter_saw(circle):
    """Also beyond the excerpt. The author is told first, and the voter asked again."""
    start = "The roof is old. " * 40 + "\n\n" + "The wall is wet. " * 40 + "\n\n"
    wish = ("circle", "post-notes", "House", "--whole", "--yes")
    write(circle, "House", f"{start}We should sell.")
    TODAY.run(circle.members[0].home, *wish)
    wait_until(lambda: any(e["whole"] for e in circle.get(1, "posts")["items"]))
    assert affirm(circle).endswith("We should sell.")
    assert "loses" not in TODAY.run(circle.members[0].home, *wish).stderr
    assert agreeing(circle, 0) == 1

    write(circle, "House", f"{start}We must never sell.")
    assert preview(circle, changed=True)["House"]["changes"] == ["whole"]
    assert "loses 1 vote" in TODAY.run(circle.members[0].home, *wish).stderr

    assert agreeing(circle, 0) == 0
    wait_until(lambda: "never sell" in str(circle.get(1, "round")["items"]))
    assert circle.get(1, "report") == circle.get(0, "report")


def test_new_links_alone_cost_no_vote(circle):
    """The words are those that the voter saw."""
    write(circle, "Barn", "It is red.")
    write(circle, "Yard", "It is next to [[Barn|the red house]].")
    options = {"whole": True, "keys": ["Yard"]}
    post(circle, preview(circle, **options).values(), "whole", with_whole_notes=True)
    affirm(circle)

    rows = preview(circle, whole=True, keys=["Yard", "Barn"])
    done = post(circle, rows.values(), "whole", with_whole_notes=True)

    assert (done["updated"], rows["Yard"]["whole_changed"]) == (1, False)
    assert agreeing(circle, 0) == 1


def test_the_command_leaves_members_with_what_it_showed(circle):
    """No former text of a title that is sent alone, and no unticked post."""
    wish = ("circle", "post-notes", "--folder", "Vault/OS", "--yes")
    home = circle.members[0].home
    TODAY.run(home, *wish, "--whole")
    assert "Segments" in posts(circle)["Paging"]["excerpt"]

    shown = TODAY.run(home, *wish, "--whole", "--untick", "Segments").stderr
    assert "is withdrawn" in shown
    assert "Segments" not in str(posts(circle))

    assert "its whole note is removed" in TODAY.run(home, *wish).stderr
    wait_until(
        lambda: (
            {
                e["title"]: (e["excerpt"], e["whole"])
                for e in circle.get(1, "posts")["items"]
            }
            == dict.fromkeys(("OS", "Paging"), ("", False))
        )
    )


def test_a_renamed_note_stays_posted(circle):
    """With its headings, and also if a new note takes its former key."""
    text = "All of this is about graphs.\n## Shortest paths\n"
    write(circle, "graphs", text, "Graphs")
    for headings in (False, True):
        post(circle, preview(circle, keys=["graphs"], headings=headings).values())
    rename = {"op": "rename_node", "key": "graphs", "to": "networks"}
    assert circle.members[0].api.batch([rename]).status == 200
    write(circle, "graphs", text, "Charts")

    again = preview(circle, keys=["networks"], headings=True)
    post(circle, preview(circle, keys=["graphs"]).values())

    assert again["Shortest paths"]["state"] == "posted"
    assert {title: each["key"] for title, each in posts(circle).items()} == {
        "Graphs": "networks",
        "Shortest paths": "networks",
        "Charts": "graphs",
    }


def test_the_post_of_an_erased_note_is_withdrawn_by_the_person(circle):
    """The erasure names the posts beforehand, and says that they remain."""
    write(circle, "safe", "The safe opens with a long number.\n", "Our safe")
    post(circle, preview(circle, keys=["safe"]).values())

    asked = {"keys": ["safe"], "dry_run": True}
    plan = circle.members[0].api.request("POST", "/v1/erasures", asked).document
    erased = circle.members[0].api.request("POST", "/v1/erasures", {"keys": ["safe"]})
    left = posts(circle)["Our safe"]
    ask(circle, "/withdraw", ids=[left["id"]])

    assert [each["ids"] for each in plan["posts"]] == [[left["id"]]]
    assert any("circles" in each["text"] for each in erased.document["remains"])
    assert (left["state"], posts(circle)) == ("gone", {})


def test_erasing_withdraws_unless_the_posts_are_kept(circle):
    """The command names the circle before it asks, also for a note in the trash."""
    ada = circle.members[0]
    write(circle, "door", "The door opens with a long number.\n", "Our door")
    post(circle, preview(circle, keys=["door"]).values())
    assert ada.api.request("DELETE", node_path("door")).status < 300

    erase = (ada.home, "erase", "--trash")
    refused = TODAY.run(*erase, "--keep-posts", typed="n\n", check=False)
    assert ("Stays posted" in refused.stderr, [*posts(circle)]) == (True, ["Our door"])
    TODAY.run(*erase, "--yes")
    assert posts(circle) == {}


def test_the_posts_of_a_folder_or_a_map_are_found(circle):
    """Deleting a map deletes its topics."""
    api = circle.members[0].api
    api.put_node("rivers", "Rivers")
    api.put_node("rhine", "The Rhine", type="topic")
    assert api.put_edge("rivers", "rhine").status == 201
    post(circle, preview(circle, folder="Vault/OS", keys=["rhine"]).values())

    def found(**notes):
        answer = api.request("POST", "/v1/note-posts/find", notes).document
        return {title for each in answer["items"] for title in each["titles"]}

    assert found(folders=["Vault/OS"]) == {"OS", "Paging", "Segments"}
    assert (found(keys=["rivers"]), found(keys=["Book"])) == ({"The Rhine"}, set())


def test_a_whole_note_needs_its_own_consent(circle):
    """It is read, saved, updated and taken back; a row that is left out has no name."""
    text = "Sorting needs no [[Paging]] at all.\n\n```c\nsort(a);\n```"
    write(circle, "Sorting", text)
    write(circle, "Long", "A long note. " * 2000)
    rows = preview(circle, keys=["Sorting", "Long"], folder="Vault/OS", whole=True)
    assert (rows["Long"]["whole"], rows["Long"]["whole_too_long"]) == (None, True)
    assert "[Paging](post:" in rows["Sorting"]["whole"]
    post(circle, [rows["Sorting"]], "whole")
    assert not posts(circle)["Sorting"]["whole"]
    address = circle.get(0, "posts")["items"][0]["key"]
    ben, path = circle.members[1].api, f"{circle.route}/posts/{address}"

    def wait_for(text):
        wait_until(lambda: ben.request("GET", path).document.get("text") == text)

    post(circle, [rows["Sorting"]], "whole", with_whole_notes=True)
    wait_for(text.replace("[[Paging]]", "…"))
    first, again = (ben.request("POST", f"{path}/note").document for _ in "12")
    assert (first["added"], again) == (1, first | {"added": 0})
    assert b"> sort(a);" in ben.request("GET", node_path(first["key"], "/body")).content
    assert posts(circle)["Sorting"]["changes"] == []
    write(circle, "Sorting", text.replace("(a)", "(b)"))
    assert posts(circle)["Sorting"]["changes"] == ["whole"]
    TODAY.run(circle.members[0].home, "circle", "post-notes", "--changed", "--yes")
    wait_for(text.replace("[[Paging]]", "…").replace("(a)", "(b)"))
    post(circle, preview(circle, keys=["Sorting"]).values())
    wait_for(None)


def test_a_posted_folder_offers_its_new_notes(circle):
    """Once, as the folder was posted; an empty note is new when it gets its text."""
    folder = Path(circle.members[0].api.get("/v1/notes-folders")["items"][0]["path"])
    (folder := folder / "Birds").mkdir()
    for name, text in {"Owls": "Hunt.", "Gulls": "Steal.", "Terns": ""}.items():
        (folder / f"{name}.md").write_text(text)
    wait_until(lambda: len(preview(circle, folder="Vault/Birds")) == 3)
    owls = preview(circle, folder="Vault/Birds")["Owls"]
    choices = {"folders": ["Vault/Birds"], "declined": ["Birds/Terns"]}
    post(circle, [owls], with_excerpts=False, **choices)
    assert preview(circle, changed=True, with_new=True) == {}

    for name in ("Terns", "Swifts"):
        (folder / f"{name}.md").write_text("Fly far.")

    wait_until(lambda: circle.get(0, "note-posts")["new_notes"] == 2)
    rows = preview(circle, changed=True, with_new=True)
    assert {t: e["excerpt"] for t, e in rows.items()} == {"Swifts": None, "Terns": None}
    assert ([*posts(circle)], preview(circle, changed=True)) == (["Owls"], {})
    post(circle, [rows["Terns"]], declined=[rows["Swifts"]["key"]])
    ask(circle, "/withdraw", keys=[rows["Terns"]["key"]])
    assert circle.get(0, "note-posts")["new_notes"] == 0


@pytest.mark.parametrize("way", ["unticked", "omitted", "withdrawn", "unpublished"])
def test_a_declined_note_stays_unticked_in_every_preview(circle, way):
    """Also under a new name, and once its old name is reused; until it is posted."""
    api, folder = circle.members[0].api, f"Vault/{way}"
    files = circle.members[0].home.parent / folder
    files.mkdir()
    (files / "Marks.md").write_text(f"I failed. #{way}\n## The second try\nAgain.\n")
    (files / "Rivers.md").write_text(f"They beat [[{way}/Marks]]. #{way}\n")
    wait_until(lambda: len(preview(circle, tag=way)) == 2)
    marks, rivers = preview(circle, tag=way).values()
    if way == "unticked":
        post(circle, [rivers], unticked=[{"key": marks["key"]}])
    elif way == "omitted":
        post(circle, [rivers], folders=[folder])
    elif way == "withdrawn":
        post(circle, [marks, rivers])
        ask(circle, "/withdraw", keys=[marks["key"]])
    else:
        post(circle, [marks, rivers])
        api.request("DELETE", f"{circle.route}/contributions/{way}%2FMarks")

    keys = [marks["key"], rivers["key"]]
    for notes in (
        {"folder": folder},
        {"folder": "Vault"},
        {"tag": way},
        {"keys": keys},
    ):
        assert declined(circle, **notes) == {"Marks"}
    assert declined(circle, tag=way, headings=True) == {"The second try"}
    assert "Marks" not in preview(circle, tag=way)["Rivers"]["excerpt"]

    (files / "Marks.md").rename(files / "Grades.md")
    wait_until(lambda: "Grades" in preview(circle, folder=folder))
    assert declined(circle, folder=folder) == {"Grades"}
    assert circle.get(0, "note-posts")["new_notes"] == 0
    (files / "Marks.md").write_text("Signs on a trail.\n")
    wait_until(lambda: "Marks" in preview(circle, folder=folder))
    post(circle, [rivers])
    assert "Grades" in declined(circle, folder=folder)

    alone = preview(circle, keys=[preview(circle, tag=way)["Grades"]["key"]])
    assert post(circle, alone.values())["added"] == 1
    assert declined(circle, tag=way) == set()


def test_an_unticked_heading_or_update_stays_unticked(circle):
    """The note around the heading starts unticked too, but not its other headings."""
    write(circle, "Stacks", "The last one is first.")
    heading = {"key": "Book", "heading": "Hash indexes"}
    post(circle, preview(circle, keys=["Stacks"]).values(), unticked=[heading])
    for notes in ({"keys": ["Book"]}, {"folder": "Vault"}):
        assert declined(circle, headings=True, **notes) == {"Hash indexes"}
    assert declined(circle, folder="Vault") == {*preview(circle, keys=["Book"])}

    write(circle, "Stacks", "This is not for them.")
    ask(circle, "", items=[], unticked=[{"key": "Stacks"}])
    assert declined(circle, changed=True) == {"Stacks"}
    post(circle, preview(circle, changed=True, ticked=[{"key": "Stacks"}]).values())
    write(circle, "Stacks", "This is for them.")
    assert preview(circle, changed=True)["Stacks"]["ticked"]
