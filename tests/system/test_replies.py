"""Members answer and correct each other, by the API and by commands."""

import pytest

from tests.support.daemons.circle import circle_of
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.posting import post_notes
from tests.support.replicas.replicas import scratch_folder
from tests.system.test_reading_posts import ask

ADA, BEN, CLEO = range(3)


@pytest.fixture(scope="module")
def circle():
    with scratch_folder() as at, circle_of(at, "ada", "ben", "cleo") as made:
        yield made


def run(circle, number, *words, status=0):
    done = CommandLine(circle.members[number].home).run(
        "circle", *words, "--circle", circle.id
    )
    assert done.exit_code == status, done.output
    return done.output


def write(circle, key, text, title=None):
    api = circle.members[BEN].api
    api.put_node(key, title or key)
    api.request("PUT", node_path(key, "/body"), content=text.encode())


def arrived(circle, number, words):
    """Return the post with some words, once a member has its whole note."""

    def found():
        return [e for e in circle.get(number, "posts", q=words)["items"] if e["whole"]]

    wait_until(found)
    return found()[0]


def posted(circle, title, text):
    """Let Ben post a note; return its key once all have it."""
    post_notes(circle, BEN, {title: text}, whole=True)
    return [arrived(circle, each, title) for each in (ADA, CLEO)][-1]["key"]


def wait_replies(circle, number, texts, **query):
    wait_until(
        lambda: (
            [e["text"] for e in circle.get(number, "replies", **query)["items"]]
            == texts
        )
    )
    return circle.get(number, "replies", **query)["items"]


def test_a_reply_and_an_address_outlast_the_correction(circle):
    """The reply is news for the author alone, and the correction for the readers."""
    key = posted(circle, "Boilng", "Water boils at 90 degrees.")
    former = circle.get(CLEO, f"posts/{key}")["id"]
    assert "| Water boils" in run(circle, CLEO, "read", key[:12])
    run(circle, CLEO, "reply", key[:12], "At 100.\r\n", "--quote", "90 degrees")
    text = "> 90 degrees\n\nAt 100."
    wait_replies(circle, BEN, [text], new="true", note="Boilng")
    assert not wait_replies(circle, ADA, [text])[0]["before_update"]
    assert [circle.get(each)["new_replies"] for each in range(3)] == [0, 1, 0]

    write(circle, "Boilng", "Water boils at 100 degrees.", "Boiling")
    preview = run(circle, BEN, "post-notes", "--changed", "--yes")
    run(circle, BEN, "reply", key, "Thanks.")

    assert "- Water boils at 90 degrees.\n    + Water boils at 100" in preview
    post = arrived(circle, CLEO, "Boiling 100")
    assert (post["key"], post["new"], post["updated"]) == (key, True, True)
    assert circle.get(CLEO, f"posts/{former}")["title"] == "Boiling"
    replies = wait_replies(circle, CLEO, [text, "Thanks."], post=key)
    assert [each["before_update"] for each in replies] == [True, False]
    assert "Thanks." in run(circle, CLEO, "replies", "--new")
    run(circle, CLEO, "read", key)
    assert circle.get(CLEO)["new_replies"] == circle.get(CLEO)["new_posts"] == 0


def test_a_hidden_reply_stays_hidden_when_it_is_edited(circle):
    """Only an admin hides it, and only its author changes it."""
    post = posted(circle, "Frost", "It bites.")
    key = ask(
        circle, CLEO, "POST", f"posts/{post}/replies", {"text": "Rubbish"}
    ).document["key"]
    for each in (ADA, BEN):
        wait_replies(circle, each, ["Rubbish"], post=post)
    assert (
        ask(circle, BEN, "PUT", f"replies/{key}/hidden", {"hidden": True}).status == 409
    )
    assert ask(circle, ADA, "DELETE", f"replies/{key}").status == 404

    run(circle, ADA, "change-reply", key, "--hide")
    run(circle, CLEO, "change-reply", key, "--text", "Nonsense")

    assert wait_replies(circle, ADA, ["Nonsense"], post=post)[0]["hidden"]
    wait_replies(circle, BEN, [], post=post)
    assert circle.get(BEN, f"posts/{post}")["replies"] == 0
    run(circle, ADA, "change-reply", key, "--unhide")
    assert wait_replies(circle, BEN, ["Nonsense"], post=post)[0]["edited"]
    run(circle, CLEO, "change-reply", key, "--withdraw")
    wait_replies(circle, BEN, [], post=post)


@pytest.mark.parametrize(
    "text", [" \n", "\xe4" * 1001, "a\x1b[2J", "a\u202eb"], ids=len
)
def test_an_invalid_reply_is_refused(circle, text):
    """It is empty, too long, or has a control character."""
    post = posted(circle, "Hail", "It falls.")

    answer = ask(circle, CLEO, "POST", f"posts/{post}/replies", {"text": text})

    assert (answer.status, circle.get(CLEO, "replies", post=post)["total"]) == (422, 0)


def test_all_posts_of_a_member_are_saved_and_then_updated(circle):
    """The correction is at the end of a whole note, where search finds it too."""
    start = "The reading was taken twice, and written down.\n\n" * 40
    key = posted(circle, "Station", f"{start}The barometer broke.")
    count = circle.get(ADA, "posts")["total"]
    assert f"Added {count} note" in run(circle, ADA, "save", "--member", "ben")

    post_notes(circle, BEN, {"Station": f"{start}The hygrometer broke."}, whole=True)

    assert arrived(circle, ADA, "hygrometer")["updated"]
    (note,) = (e for e in circle.get(ADA, "saved-posts")["items"] if e["updated_posts"])
    assert note["post"] == key
    assert "Added 0 notes and updated 1" in run(circle, ADA, "save", "--member", "ben")
    text = CommandLine(circle.members[ADA].home).run("show", note["key"]).output
    assert ("hygrometer" in text, "barometer" in text) == (True, False)


def test_names_in_links_leave_only_by_choice(circle):
    """The choice is remembered; a new name is listed first; a plain call hides all."""

    def preview(**more):
        asked = {"keys": ["Basalt"], **more}
        answer = ask(circle, BEN, "POST", "note-posts/preview", asked).document
        return answer["items"][0]["whole"], [
            (*e.values(),) for e in answer["link_names"]
        ]

    write(circle, "Basalt", "It forms when [[Rocks/lava]] cools, see [[My marks]].")
    words = "post-notes", "Basalt", "--whole", "--yes", "--link-names", "--hide-name"
    run(circle, BEN, *words, "My mraks", status=5)
    run(circle, BEN, *words, "my marks")

    assert (
        arrived(circle, ADA, "Basalt")["excerpt"] == "It forms when lava cools, see …."
    )
    own = circle.get(BEN, "note-posts", key="Basalt")["items"][0]
    assert (own["state"], own["edited"]) == ("posted", False)
    write(circle, "Basalt", "From [[Lava]], [[My marks]] and [[water]].")
    assert preview(link_names={}) == (
        "From Lava, … and water.",
        [("water", True, True), ("Lava", True, False), ("My marks", False, False)],
    )
    assert preview()[0] == "From …, … and …."


def test_an_invited_admin_carries_on_without_the_founder(circle):
    """The only admin is warned, and a member cannot invite one."""
    ada, ben, cleo = (CommandLine(each.home) for each in circle.members)
    ada.json("circle", "found", "Choir")
    cleo.json(
        "circle",
        "join",
        ada.json("circle", "invite", "Choir")["ticket"],
        "--as",
        "cleo",
    )
    assert "Only a founder" in cleo.run("circle", "invite", "Choir", "--admin").output
    assert "only admin" in ada.run("circle", "leave", "Choir", input="n\n").output

    ben.json(
        "circle", "join", ada.json("circle", "invite", "Choir", "--admin")["ticket"]
    )

    assert "only admin" not in ada.run("circle", "leave", "Choir", "--yes").output
    wait_until(lambda: ben.json("circle", "show", "Choir")["is_only_admin"])
    left = ben.json("circle", "remove", "cleo", "--circle", "Choir", "--yes")
    assert left["counts"]["members"] == 1


def test_a_vote_takes_the_id_that_reading_shows(circle):
    """That is the post's key, which differs from the id of its present text."""
    key = posted(circle, "Salt raises the boiling point", "By a little.")
    line = CommandLine(circle.members[CLEO].home)

    answer = line.json("vote", key[:8], "affirm", "--circle", circle.id)

    assert answer["id"] == circle.get(CLEO, f"posts/{key}")["id"] != key
    assert answer["vote"] == "affirm"
