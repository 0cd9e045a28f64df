"""Search by meaning through a real daemon and the real model."""

from collections.abc import Iterator
from typing import Any
from urllib.parse import quote

import pytest

from consensus.embedding.published_models import ENGLISH
from tests.support.daemons.daemons import (
    Api,
    Daemon,
    environment,
    make_home,
    serving,
    wait_until,
)

LOAD_SECONDS = 240.0
"""For loading the model on a busy machine."""
ZEBRA = "Striped horses of the savanna sleep while they stand."
MINUTES = "\n\n".join(
    (
        "The council met at noon and heard the accounts of last year. " * 6,
        "Then the members spoke about the budget for roads and bridges. " * 6,
        "The mayor thanked everybody who had repaired the town hall. " * 6,
        f"{ZEBRA} One animal of the herd stays awake, and watches for lions at night.",
        "At last the date of the next meeting was chosen by all of them. " * 6,
    )
)
LABELS = {
    "shelter": "Build a shelter where people wait for the bus",
    "roof": "The bus stop should have a roof",
    "cat": "My cat sleeps all day",
    "dog": "Dogs need a meadow to run",
    "bread": "Bake bread together on Sundays",
    "emoji": "🙂🎉🚀",
    "mixed": "bread 面包 хлеб",
    "dot": ".",
    "long": "the council minutes " * 200,
}


@pytest.fixture(scope="module")
def api(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Api]:
    """Return the API of a daemon that has embedded `LABELS`."""
    home = tmp_path_factory.mktemp("meaning") / "home"
    make_home(home)
    daemon = Daemon(home, variables=environment(FRACTALITY_EMBEDDINGS="true"))
    try:
        api = daemon.start("--peer-port", "0", "--no-discovery").api
        for key, label in LABELS.items():
            assert api.put_node(key, label).status == 201
        body = api.request("PUT", "/v1/nodes/long/body", content=MINUTES.encode())
        assert body.status in {200, 201, 204}
        wait_until(
            lambda: api.get("/v1/status")["embeddings"]["queued"] == 0, LOAD_SECONDS
        )
        yield api
        assert daemon.stop() == 0
        assert "Traceback" not in daemon.log
    finally:
        if daemon.process is not None:
            daemon.kill()


def keys(hits: list[dict[str, dict[str, str]]]) -> list[str]:
    return [hit["node"]["key"] for hit in hits]


def test_status_tells_that_it_works(api: Api) -> None:
    """The state, the model's tag and what waits are told."""
    embeddings = api.get("/v1/status")["embeddings"]

    assert embeddings["state"] == "ready"
    assert len(embeddings["model"]) == 16
    assert (embeddings["queued"], embeddings["cause"]) == (0, None)


def test_vector_search_finds_meaning_without_words(api: Api) -> None:
    """A text that shares no word is found, nearest first, with its resonance."""
    hits = api.get("/v1/search", q="kittens nap", mode="vector", limit=3)["items"]

    assert keys(hits)[0] == "cat"
    assert hits[0]["resonance"] == hits[0]["score"] > 0.4
    assert [hit["resonance"] for hit in hits] == sorted(
        (hit["resonance"] for hit in hits), reverse=True
    )


def test_a_long_body_is_found_by_its_passage(api: Api) -> None:
    """What it says late is found by meaning, and the hit names where it stands."""
    for mode in ("vector", "hybrid"):
        hit, *_ = api.get("/v1/search", q="how zebras rest", mode=mode, wait=30)[
            "items"
        ]
        passage = hit["passage"]

        assert (hit["node"]["key"], hit["found_by"]) == ("long", "meaning")
        assert MINUTES[passage["start"] : passage["end"]] == passage["text"]
        assert ZEBRA in passage["text"]
    (hit, *_) = api.get("/v1/search", q="kittens nap", mode="vector")["items"]
    assert hit["passage"] is None


def test_hybrid_search_has_words_and_meaning(api: Api) -> None:
    """What fits by both comes first; what only words found has a resonance, too."""
    wait_until(lambda: api.get("/v1/search", q="bread")["cause"] is None, LOAD_SECONDS)
    hits = api.get("/v1/search", q="bread")["items"]
    by_key = {hit["node"]["key"]: hit for hit in hits}

    assert set(keys(hits)[:2]) == {"bread", "mixed"}
    assert "<mark>" in by_key["bread"]["highlight"]
    assert by_key["bread"]["found_by"] == "both"
    assert all(
        hit["resonance"] >= ENGLISH.near_enough
        for hit in hits
        if hit["found_by"] == "meaning"
    )
    assert all(0 <= hit["resonance"] <= 1 for hit in hits)
    (worded, *_) = api.get("/v1/search", q="bread", mode="text")["items"]
    assert worded["resonance"] is None


def test_nothing_found_is_told(api: Api) -> None:
    """What is far from the question is left out, unless it is asked for."""
    for mode in ("vector", "hybrid"):
        question = {"q": "the tax on imported gravel", "mode": mode, "wait": 30}
        assert api.get("/v1/search", **question)["items"] == []
        far = api.get("/v1/search", **question, threshold=0)["items"]
        assert {hit["found_by"] for hit in far} == {"meaning"}


def test_resonant_nodes(api: Api) -> None:
    """Who is near a node, above a threshold, itself left out."""
    near = api.get("/v1/nodes/roof/resonant", threshold=0.3)["items"]

    assert keys(near) == ["shelter"]
    assert api.get("/v1/nodes/roof/resonant", threshold=0.99)["items"] == []
    assert api.request("GET", "/v1/nodes/nobody/resonant").status == 404
    answer = api.request("GET", "/v1/nodes/roof/resonant", query={"threshold": 2})
    assert answer.status in {400, 422}


def test_related_notes_do_not_begin_with_templates_or_empty_notes(tmp_path) -> None:
    """By default, a note that is only somewhat near is listed, but no unrelated one."""
    bees = "Bees collect nectar and make honey in their hive."
    for name, text in {
        "Bees": bees,
        "Templates/Bees": bees,
        "Honey bees": "",
        "Orchard": "Apple trees blossom in May, and insects pollinate the flowers.",
        "Taxes": "File the income tax return before July.",
    }.items():
        (tmp_path / "vault" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "vault" / f"{name}.md").write_text(text)
    make_home(tmp_path / "home")
    daemon = Daemon(
        tmp_path / "home", variables=environment(FRACTALITY_EMBEDDINGS="true")
    )
    try:
        api = daemon.start("--peer-port", "0", "--no-discovery").api
        api.request("POST", "/v1/notes-folders", {"path": str(tmp_path / "vault")})
        wait_until(lambda: len(api.get("/v1/nodes")["items"]) == 5)
        wait_until(
            lambda: not api.get("/v1/status")["embeddings"]["queued"], LOAD_SECONDS
        )

        found = api.get("/v1/nodes/Bees/resonant")["items"]
        first = api.get("/v1/nodes/Bees/resonant", limit=1)["items"]
    finally:
        daemon.stop()

    assert keys(found) == ["Orchard", "Honey bees", "Templates/Bees"]
    assert found[0]["resonance"] < 0.5 < found[1]["resonance"]
    assert keys(first) == ["Orchard"]


def test_odd_texts_are_embedded(api: Api) -> None:
    """Emoji, one character, several languages and 4 KiB have vectors like others."""
    for key in ("emoji", "mixed", "dot", "long"):
        assert len(api.get(f"/v1/nodes/{key}/resonant", threshold=0)["items"]) > 0


def test_a_thought_is_answered_at_once(api: Api) -> None:
    """The node is there before anything is found out; resonance follows."""
    thought = {"text": "A roof over the tram stop", "parent": "roof"}
    answer = api.request("POST", "/v1/thoughts", thought)
    assert answer.status == 201
    said = answer.document
    assert said["resonance"] is None
    assert said["node"]["key"].startswith("a-roof-")
    path = f"/v1/thoughts/{said['job']}"

    wait_until(lambda: api.get(path)["done"])

    known = api.get(path)
    assert known["nearest"] == "roof"
    assert known["resonance"] > 0.5
    assert known["wisdom"] == []
    assert [edge["to"] for edge in api.get("/v1/edges", **{"from": "roof"})["items"]]


def test_thoughts_are_refused_with_reasons(api: Api) -> None:
    """A taken key, an absent parent or circle, and publishing to none are told."""

    def said(**fields: object) -> int:
        return api.request("POST", "/v1/thoughts", {"text": "x", **fields}).status

    assert said(key="roof") == 409
    assert said(parent="nobody") == 404
    assert said(circle="garden") == 404
    assert said(publish=True) == 422
    assert api.request("GET", "/v1/thoughts/nothing").status == 404


def test_regions_have_every_node_once(api: Api) -> None:
    """Each embedded node is in one region, which is called by its central ones."""
    # Other tests have added nodes, and each new vector may change the regions.
    wait_until(lambda: api.get("/v1/status")["embeddings"]["queued"] == 0)
    regions = api.get("/v1/regions")["items"]

    found = [key for region in regions for key in region["nodes"]]
    assert len(found) == len(set(found))
    assert set(LABELS) <= set(found)
    for region in regions:
        assert region["key"] == region["nodes"][0]
        assert region["size"] == len(region["nodes"])
        assert 1 <= len(region["labels"]) <= 3
    assert api.get("/v1/regions")["items"] == regions


def test_patterns_of_a_quiet_graph(api: Api) -> None:
    """Some pulses are no pattern; a window that is none is refused."""
    for _ in range(5):
        api.request("POST", "/v1/nodes/cat/pulse", {"energy": 1})

    answer = api.get("/v1/patterns", window="7d")

    assert answer["items"] == []
    assert (answer["window"], answer["asked"]) == ("7d", 1)
    for window in ("0d", "7", "1000d", "week"):
        refused = api.request("GET", "/v1/patterns", query={"window": window})
        assert refused.status in {400, 422}


def test_without_embeddings_all_else_works(
    tmp_path_factory: pytest.TempPathFactory,
) -> None:
    """Off, status says so; vector search is 503, hybrid goes by words."""
    with serving(
        tmp_path_factory.mktemp("off") / "home", "--peer-port", "0", "--no-discovery"
    ) as daemon:
        api = daemon.api
        api.put_node("cat", LABELS["cat"])

        assert api.get("/v1/status")["embeddings"]["state"] == "off"
        answer = api.request("GET", "/v1/search", query={"q": "cat", "mode": "vector"})
        assert answer.status == 503
        assert "turned off" in answer.document["detail"]
        assert keys(api.get("/v1/search", q="cat")["items"]) == ["cat"]
        assert api.request("GET", "/v1/nodes/cat/resonant").status == 503
        assert api.request("GET", "/v1/regions").status == 503
        job = api.request("POST", "/v1/thoughts", {"text": "dogs"}).document["job"]
        wait_until(lambda: api.get(f"/v1/thoughts/{job}")["done"])
        assert "turned off" in api.get(f"/v1/thoughts/{job}")["cause"]


def test_a_text_is_compared_without_being_stored(api: Api) -> None:
    """Who is near it and where it would stand are told; the graph stays as it is."""
    before = api.get("/v1/status")["spaces"][0]["nodes"]

    def near() -> Any:
        return api.request("POST", "/v1/near", {"text": "Kittens nap"}).document

    wait_until(lambda: near()["place"] is not None, LOAD_SECONDS)

    assert near()["own"][0]["node"]["key"] == "cat"
    assert near()["own"][0]["resonance"] > 0.4
    assert near()["others"] == []
    assert api.get("/v1/status")["spaces"][0]["nodes"] == before


def test_a_program_finds_meaning_in_its_scope_only(api: Api) -> None:
    """Neither a search nor what resonates shows a program a node of another type."""
    api.put_node("secret", "A kitten naps in a secret place", type="diary")
    wait_until(lambda: api.get("/v1/status")["embeddings"]["queued"] == 0, LOAD_SECONDS)
    added = api.request("POST", "/v1/programs", {"name": "cats", "types": ["thought"]})
    program = Api(api.port, added.document["token"])

    for mode in ("vector", "hybrid"):
        asked = {"q": "kittens nap", "mode": mode}
        assert "secret" in keys(api.get("/v1/search", **asked)["items"])
        found = keys(program.get("/v1/search", **asked)["items"])
        assert "cat" in found
        assert "secret" not in found
    near = {"threshold": 0}
    assert "secret" in keys(api.get("/v1/nodes/cat/resonant", **near)["items"])
    assert "secret" not in keys(program.get("/v1/nodes/cat/resonant", **near)["items"])
    assert program.request("GET", "/v1/nodes/secret/resonant").status == 404
    api.request("DELETE", "/v1/nodes/secret")


def test_words_find_where_the_extension_cannot_be_loaded(tmp_path):
    """The status says so, and so does each search by meaning, also to a program."""
    package = tmp_path / "packages" / "sqlite_vec"
    package.mkdir(parents=True)
    (package / "__init__.py").touch()
    (package / "vec0.so").write_text("for another processor")
    make_home(tmp_path / "home")
    variables = environment(
        FRACTALITY_EMBEDDINGS="true", PYTHONPATH=str(package.parent)
    )
    daemon = Daemon(tmp_path / "home", variables=variables, is_forked=False)
    api = daemon.start("--no-discovery").api
    try:
        api.put_node("cat", "My cat sleeps all day")
        token = api.request("POST", "/v1/programs", {"name": "helper"}).document[
            "token"
        ]

        status = api.get("/v1/status")["embeddings"]

        assert status["state"] == "off"
        assert "sqlite-vec" in status["cause"]
        for asker in (api, Api(api.port, token)):
            found = asker.get("/v1/search", q="cat")
            assert (keys(found["items"]), found["cause"]) == (["cat"], status["cause"])
            for path in ("/v1/search?q=cat&mode=vector", "/v1/nodes/cat/resonant"):
                answer = asker.request("GET", path)
                assert answer.document["detail"] == status["cause"]
    finally:
        assert daemon.stop() == 0
    assert "Traceback" not in daemon.log


@pytest.mark.parametrize("mode", ["text", "vector", "hybrid"])
def test_a_search_is_limited_to_a_tag(api: Api, mode: str) -> None:
    """It finds the nodes with that tag or one below it, though others are nearer."""
    labels = {"oar": "An oar for the boat", "jib": "The boat needs a small front sail"}
    tags = {"tag:river": "#river", "tag:river/rig": "#river/rig"}
    for key, label in (labels | tags | {"boat": "boat"}).items():
        api.put_node(key, label)
    for source, target in (
        ("oar", "tag:river"),
        ("jib", "tag:river/rig"),
        ("tag:river/rig", "tag:river"),
    ):
        api.put_edge(source, target, type="tagged")
    wait_until(lambda: api.get("/v1/status")["embeddings"]["queued"] == 0, LOAD_SECONDS)

    def found(tag: str) -> set[str]:
        asked = {"q": "boat", "mode": mode, "limit": 2, "threshold": 0, "tag": tag}
        return {each["node"]["key"] for each in api.get("/v1/search", **asked)["items"]}

    try:
        assert found("#River") == {"oar", "jib"}
        assert found("river/rig") == {"jib"}
        assert found("sea") == found("") == set()
    finally:
        for key in *labels, *tags, "boat":
            api.request("DELETE", f"/v1/nodes/{quote(key, safe='')}")
