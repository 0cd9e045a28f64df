"""Vectors between real daemons with the real model."""

from tests.compat.programs import TODAY, WITH_MODEL, ask
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import wait_in_step


def embeddings(daemon):
    return daemon.api.get("/v1/status")["embeddings"]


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
