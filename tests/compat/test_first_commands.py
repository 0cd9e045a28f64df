"""What 52c76a9 accepted and 501b8976 refused is accepted again."""

import json

import pytest

from tests.compat.programs import TODAY, ask
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import make_home, node_path, serving


@pytest.fixture(scope="module")
def daemon(tmp_path_factory):
    """Give one with a setting that only the first release had; it must still load."""
    home = tmp_path_factory.mktemp("first") / "home"
    make_home(home)
    (home / "config.toml").write_text('relay = "https://relay.example"\n')
    with serving(home, "--no-discovery") as running:
        yield running


def atp(daemon, key):
    return round(daemon.api.get(node_path(key))["energy"]["atp"], 1)


def test_a_number_after_one_key_is_an_amount_unless_it_names_a_node(daemon):
    """It names one if it is a whole key, or a row of the last list."""
    line = CommandLine(daemon.home)
    for key in ("1st", "2", "3d", "roof"):
        daemon.api.put_node(key)

    for amount in ("3", "0.5", "2"):
        assert line.run("pulse", "roof", amount).exit_code == 0
    assert [atp(daemon, key) for key in ("roof", "2", "3d")] == [5.5, 2, 1]
    first = json.loads(line.run("--json", "list").stdout)["items"][0]["key"]
    line.run("list")
    before = atp(daemon, first)
    row = line.run("pulse", "3d", "1")

    assert "--energy 1" in row.stderr
    assert atp(daemon, first) == before + 1


def test_an_edge_to_the_node_itself_is_an_edge_like_others(daemon, tmp_path):
    """It can be made, walked, renamed with its node, and exported as notes."""
    line = CommandLine(daemon.home)
    daemon.api.put_node("wheel")
    assert daemon.api.put_edge("wheel", "wheel", weight=2).status == 201

    for command in ("tree", "neighbours", "show"):
        assert line.run(command, "wheel").exit_code == 0
    assert line.run("rename", "wheel", "gear").exit_code == 0
    TODAY.run(daemon.home, "export", f"{tmp_path}/notes/")

    with serving(tmp_path / "other", "--no-discovery") as other:
        TODAY.run(other.home, "import", tmp_path / "notes")
        (edge,) = other.api.get("/v1/edges", **{"from": "gear"})["items"]
    assert (edge["to"], edge["weight"]) == ("gear", 2)


def test_to_link_again_keeps_the_metadata_of_the_edge(daemon):
    """Only the weight is replaced, as the help says."""
    for key in ("weir", "power"):
        daemon.api.put_node(key)
    daemon.api.put_edge("weir", "power", metadata={"why": "12 kW"})

    CommandLine(daemon.home).run("link", "weir", "power", "--weight", "3")

    (edge,) = ask(daemon, "GET", "/v1/edges?from=weir")["items"]
    assert (edge["weight"], edge["metadata"]) == (3, {"why": "12 kW"})
