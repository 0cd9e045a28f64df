"""Vectors between real daemons with the real model, of today and of releases."""

import pytest

from tests.compat.programs import (
    RELEASE_0_5,
    RELEASE_0_8,
    TODAY,
    WITH_MODEL,
    as_cases,
    ask,
    released,
    write,
)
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


@pytest.mark.parametrize("commit", [RELEASE_0_5, RELEASE_0_8])
def test_a_release_and_today_each_embed_and_keep_syncing(commit, tmp_path, ending):
    """0.5.0 ignores the frames about vectors, and 0.8.0 sees another model."""
    release = released(commit)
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
    assert "failed the check" not in old.log + new.log


@pytest.mark.parametrize(
    "commit", as_cases([RELEASE_0_5, RELEASE_0_8], in_ci={RELEASE_0_5})
)
def test_passages_of_a_release_are_found_after_the_upgrade(commit, tmp_path, ending):
    """They are embedded again, by the same model. A further start embeds nothing."""
    release = released(commit)
    release.init(tmp_path / "home")
    old = release.serve(ending, tmp_path / "home", **WITH_MODEL)
    ask(old, "PUT", "/v1/nodes/mill", {"label": "mill"})
    write(old, "mill", BODY)
    wait_until(lambda: not embeddings(old)["queued"])
    model = embeddings(old)["model"]
    assert old.stop() == 0

    new = TODAY.serve(ending, tmp_path / "home", **WITH_MODEL)

    assert finds_the_passage(new)
    wait_until(lambda: not embeddings(new)["queued"] and finds_the_passage(new))
    assert embeddings(new)["model"] == model
    assert new.stop() == 0
    again = embeddings(TODAY.serve(ending, tmp_path / "home", **WITH_MODEL))
    assert (again["state"], again["queued"]) == ("idle", 0)


def test_a_device_that_joins_gets_vectors_over_its_connection(tmp_path, ending):
    """After the first samples, new short notes there do not even start its model."""
    TODAY.init(tmp_path / "first")
    first = TODAY.serve(ending, tmp_path / "first", **WITH_MODEL)
    TODAY.join(first, tmp_path / "second")
    idle = {"FRACTALITY_EMBEDDING_IDLE_SECONDS": "1"}
    second = TODAY.serve(ending, tmp_path / "second", **WITH_MODEL, **idle)
    wait_in_step(first, second)

    def starts_the_model(number):
        wait_until(lambda: embeddings(second)["state"] == "idle")
        for n in range(8):
            label = f"thought {number} about the number {n}"
            ask(first, "PUT", f"/v1/nodes/n{number}-{n}", {"label": label})
        wait_in_step(first, second)
        wait_until(lambda: not embeddings(second)["queued"])
        return embeddings(second)["state"] != "idle"

    assert starts_the_model(0)
    # Eight notes have a random sample one time in eight.
    assert not all(starts_the_model(number) for number in range(1, 10))
