"""People who do not write English, with the real models."""

from contextlib import ExitStack

import pytest

from tests.support.daemons.circle import found_circle
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import (
    Daemon,
    environment,
    make_home,
    node_path,
    wait_until,
)
from tests.support.daemons.device_groups import QUIET
from tests.support.daemons.posting import post_notes

NOTES = {
    "Борщ": "Свёклу тушат отдельно, чтобы суп не потерял цвет.",
    "Вулканы": "Магма поднимается там, где расходятся плиты.",
    "Налоги": "Декларацию нужно подать до конца апреля.",
}
SAME = "Теорема Пифагора", "Теорема Пифагора", "Доказательство теоремы Пифагора"
OTHERS = "Крепостное право", "Ремонт велосипеда", "Строение клетки"


@pytest.fixture
def serve(tmp_path):
    def started(name, **more):
        make_home(tmp_path / name)
        variables = environment(FRACTALITY_EMBEDDINGS="true", **more)
        daemon = Daemon(tmp_path / name, variables=variables)
        ending.callback(daemon.kill)
        return daemon.start(*QUIET)

    with ExitStack() as ending:
        yield started


def write(api, notes):
    for title, text in notes.items():
        api.put_node(title, title)
        api.request("PUT", node_path(title, "/body"), content=text.encode())


def test_a_circle_takes_the_language_of_its_founders_notes(serve, tmp_path):
    """Its topics make sense, and `verify` finds the same result."""
    members = [serve(name) for name in "abc"]
    write(members[0].api, NOTES)
    circle = found_circle(members, "abc")
    for number, titles in enumerate(zip(SAME, OTHERS, strict=True)):
        post_notes(circle, number, {title: f"{title}." for title in titles})
    wait_until(lambda: circle.get(0)["counts"]["contributions"] == 6)
    circle.wait_for_one_result()

    (topic,) = circle.get(0, "topics")["items"]
    assert {each["title"] for each in topic["posts"]} == {*SAME}
    shown = circle.get(0)
    assert (shown["preset"], shown["language_warning"]) == ("granite", None)
    line, file = CommandLine(members[0].home), tmp_path / "inputs.jsonl"
    file.write_text(line.run("circle", "records").stdout, "utf-8")
    verified = line.run("verify", str(file), "--preset", "granite").stdout
    assert shown["result_hash"] in verified


def test_an_english_circle_says_when_its_posts_are_not(serve):
    """English posts alone get no warning."""
    circle = found_circle([serve("a")], "a")
    post_notes(circle, 0, {f"Roof {n}": "It is the roof of the mill." for n in "xyz"})
    assert (circle.get(0)["preset"], circle.get(0)["language_warning"]) == (
        "strict",
        None,
    )

    post_notes(circle, 0, NOTES)

    assert "create a new one" in circle.get(0)["language_warning"]
    assert (
        "not in English"
        in CommandLine(circle.members[0].home).run("circle", "show").stdout
    )


def test_by_meaning_notes_come_before_placeholders_and_tags(serve):
    """Also if these are nearer to the query; the pages do not overlap."""
    api = serve("a", FRACTALITY_MODEL="granite").api
    write(api, {"Sistemi operativi": "Due processi aspettano ciascuno una risorsa."})
    for key, type_ in ("stallo", "placeholder"), ("stalli", "tag"):
        assert (
            api.request("PUT", node_path(key), {"label": key, "type": type_}).status
            == 201
        )
    wait_until(lambda: api.get("/v1/status")["embeddings"]["queued"] == 0)
    query = {"q": "stallo", "mode": "vector", "threshold": 0, "limit": 2}

    first = api.get("/v1/search", **query)
    second = api.get("/v1/search", **query, cursor=first["next"])

    found = [each["node"]["key"] for each in first["items"] + second["items"]]
    assert found == ["Sistemi operativi", "stallo", "stalli"]
