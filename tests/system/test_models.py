"""A model of another dimension, and a change of the model while the daemon runs."""

from pathlib import Path
from typing import Any, Final

import pytest

from consensus.embedding.published_models import MULTILINGUAL, TOKENIZER, WEIGHTS
from daemon.programs.mcp_server import GraphTools
from fractality_client import FractalityError, GraphClient
from tests.support.circles.stand_in_model import HANGS
from tests.support.daemons.circle import PROGRAM, VARIABLES, circle_of
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import (
    Api,
    Daemon,
    environment,
    make_home,
    wait_until,
)
from tests.support.daemons.device_groups import QUIET

MILL: Final = "the old mill should become a place for everybody"
TEXTS: Final = 3_000
LAST: Final = f"word{TEXTS - 1}"


def found(api: Api, text: str, mode: str = "vector") -> list[str]:
    """Return the keys of what a search finds."""
    hits = api.get("/v1/search", q=text, mode=mode, limit=3)["items"]
    return [hit["node"]["key"] for hit in hits]


def test_a_circle_has_the_dimension_of_its_rule(tmp_path: Path) -> None:
    """With vectors of 100 numbers, persons search, publish, and have one result."""
    with circle_of(
        tmp_path, "ada", "ben", "cleo", model="/nowhere/model-100"
    ) as circle:
        for number in range(3):
            circle.publish(number, "mill", f"{MILL} {number}")
        wait_until(lambda: all(len(circle.texts(each)) == 3 for each in range(3)))
        circle.wait_for_one_result()

        (node,) = circle.get(0, "consensus")["items"]
        assert node["contributor_count"] == 3
        api = circle.members[0].api
        wait_until(lambda: api.get("/v1/status")["embeddings"]["queued"] == 0)
        assert found(api, "old mill") == ["mill"]
        checks = circle.get(0)["checks"]
        assert (checks["forged"], checks["cause"]) == (0, None)


def test_a_search_says_why_it_used_words_alone(tmp_path: Path) -> None:
    """A model that is late does not hold up a search by both; it is told, though."""
    home, model = tmp_path / "home", tmp_path / "model"
    make_home(home)
    model.mkdir()
    for name in (WEIGHTS, TOKENIZER):
        (model / name).touch()
    variables = environment(**VARIABLES | {"FRACTALITY_MODEL": str(model)})
    daemon = Daemon(home, variables=variables, program=PROGRAM)
    try:
        api = daemon.start(*QUIET).api
        api.put_node("painting", f"{HANGS} it on the wall")
        wait_until(lambda: api.get("/v1/status")["embeddings"]["queued"] == 0)

        late = api.get("/v1/search", q=HANGS)

        assert [hit["found_by"] for hit in late["items"]] == ["words"]
        assert "did not answer in time" in late["cause"]
        assert "Only full-text search" in CommandLine(home).run("search", HANGS).stderr
        assert api.get("/v1/search", q=HANGS, mode="text")["cause"] is None
        with pytest.raises(FractalityError, match="did not answer in time"):
            GraphClient.of_home(home).search(HANGS, mode="vector", wait=0.01)
        tools = GraphTools(lambda: GraphClient.of_home(home))
        assert tools.search(HANGS).startswith("Only words were searched. The model")
    finally:
        if daemon.process is not None:
            daemon.kill()


def test_the_model_changes_while_the_daemon_runs(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Searches go on by words and by the former model; a kill delays the new one."""
    monkeypatch.delenv("FRACTALITY_MODEL", raising=False)
    home = tmp_path / "home"
    make_home(home)
    variables = {name: VARIABLES[name] for name in VARIABLES if "MODEL" not in name}
    daemon = Daemon(home, variables=environment(**variables), program=PROGRAM)

    def embeddings() -> Any:
        return daemon.api.get("/v1/status")["embeddings"]

    def has_changed() -> bool:
        return (embeddings()["model"], embeddings()["queued"]) == (
            MULTILINGUAL.tag.hex(),
            0,
        )

    try:
        api = daemon.start(*QUIET).api
        labels = {f"n{number}": f"word{number} text" for number in range(TEXTS)}
        puts = [{"op": "put_node", "key": k, "label": v} for k, v in labels.items()]
        assert api.batch(puts).status == 200
        wait_until(lambda: embeddings()["queued"] == 0)
        command_line = CommandLine(home)

        told = command_line.run("model", "multilingual").stdout

        assert "now embedding all texts with the model multilingual" in told
        shown = {each["name"]: each for each in command_line.json("model")}
        assert shown["multilingual"]["is_used"]
        assert found(api, LAST) == found(api, LAST, "text") == [f"n{TEXTS - 1}"]
        daemon.kill()
        daemon.start(*QUIET)
        wait_until(has_changed)
        assert found(daemon.api, LAST) == [f"n{TEXTS - 1}"]
        assert command_line.json("model")[1]["is_searched"]
    finally:
        if daemon.process is not None:
            daemon.kill()
