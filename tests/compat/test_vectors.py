"""Vectors between real daemons with the real model, of today and 0.5.0."""

from tests.compat.programs import RELEASE_0_5, TODAY, WITH_MODEL, ask, released, write
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import wait_in_step

BODY = (
    "The mill grinds rye for the village. " * 20 + "\n\n" + "A **zebra** crosses. " * 11
)


def embeddings(daemon):
    return daemon.api.get("/v1/status")["embeddings"]


def finds_the_passage(daemon):
    answer = daemon.api.request(
        "GET", "/v1/search", query={"q": "zebra", "mode": "vector"}
    )
    hits = answer.document.get("items", [])
    return bool(hits) and "zebra" in (hits[0].get("passage") or {}).get("text", "")


def test_0_5_0_and_today_each_embed_and_keep_syncing(tmp_path, ending):
    """The release ignores the frames about vectors, and is not waited for."""
    release = released(RELEASE_0_5)
    release.init(tmp_path / "old")
    old = release.serve(ending, tmp_path / "old", **WITH_MODEL)
    TODAY.join(old, tmp_path / "new")
    new = TODAY.serve(ending, tmp_path / "new", **WITH_MODEL)
    wait_in_step(old, new)

    ask(old, "PUT", "/v1/nodes/mill", {"label": "mill"})
    write(old, "mill", BODY)
    ask(new, "PUT", "/v1/nodes/bread", {"label": "bread"})
    wait_in_step(old, new)

    wait_until(lambda: not any(embeddings(each)["queued"] for each in (old, new)))
    assert finds_the_passage(old)
    assert finds_the_passage(new)
    assert "sync session ended" not in old.log + new.log


def test_passages_of_0_5_0_are_found_after_the_upgrade(tmp_path, ending):
    """They were embedded with their markup, and are embedded again without it."""
    release = released(RELEASE_0_5)
    release.init(tmp_path / "home")
    old = release.serve(ending, tmp_path / "home", **WITH_MODEL)
    ask(old, "PUT", "/v1/nodes/mill", {"label": "mill"})
    write(old, "mill", BODY)
    wait_until(lambda: not embeddings(old)["queued"])
    assert old.stop() == 0

    new = TODAY.serve(ending, tmp_path / "home", **WITH_MODEL)

    wait_until(lambda: not embeddings(new)["queued"] and finds_the_passage(new))


def test_a_device_that_joins_gets_vectors_over_its_connection(tmp_path, ending):
    """After the first samples, a new note there does not even start its model."""
    TODAY.init(tmp_path / "first")
    first = TODAY.serve(ending, tmp_path / "first", **WITH_MODEL)
    TODAY.join(first, tmp_path / "second")
    idle = {"FRACTALITY_EMBEDDING_IDLE_SECONDS": "1"}
    second = TODAY.serve(ending, tmp_path / "second", **WITH_MODEL, **idle)
    wait_in_step(first, second)

    def starts_the_model(number):
        wait_until(lambda: embeddings(second)["state"] == "idle")
        lines = [f"thought {number} about the number {n}" for n in range(8)]
        ask(first, "PUT", f"/v1/nodes/n{number}", {"label": "numbers"})
        write(first, f"n{number}", "\n\n".join(f"{line}. " * 6 for line in lines))
        wait_in_step(first, second)
        wait_until(lambda: not embeddings(second)["queued"])
        return embeddings(second)["state"] != "idle"

    assert starts_the_model(0)
    # A note has a random sample one time in seven.
    assert not all(starts_the_model(number) for number in range(1, 10))
