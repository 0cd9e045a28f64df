"""A kept collective node has only votes that were given on the text beside them."""

from daemon.programs.graph_client import GraphClient
from daemon.programs.mcp_server import GraphTools
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Api, Daemon

FOR, AGAINST = "Sell the mill", "Do not sell the mill"
HOLDERS = [
    {"name": "north", "label": FOR, "people": 3, "affirm": 2, "dissent": 1},
    {"name": "south", "label": FOR, "people": 3, "affirm": 2, "dissent": 0},
    {"name": "west", "label": AGAINST, "people": 3, "affirm": 3, "dissent": 0},
]
FIGURES = {"relay": "relay.example.org", "score": 0.9, "circles": 3, "people": 9}


def keep(api: Api, digit: str, label: str, affirm: int, **more) -> dict:
    api.put_node("mill", "The mill")
    found = {"id": digit * 32, "label": label, "resonance": 0.8, **FIGURES}
    body = {**found, "affirm": affirm, "dissent": 1, **more}
    answer = api.request("POST", "/v1/nodes/mill/collective/keep", body)
    assert answer.status == 200, answer.document
    return answer.document


def test_the_votes_stay_with_the_kept_label(api: Api) -> None:
    """Also when the map has chosen the opposite text as the label since then."""
    first = keep(api, "a", FOR, 4, holders=HOLDERS)
    again = keep(api, "a", AGAINST, 3, dissent=0, holders=HOLDERS)

    for kept in (first, again):
        votes = [kept["metadata"][name] for name in ("affirm", "dissent", "holders")]
        assert (kept["label"], votes) == (FOR, [4, 1, HOLDERS])


def test_votes_without_holders_are_not_kept(api: Api) -> None:
    """They may be sums over different texts."""
    kept = keep(api, "b", FOR, 7)["metadata"]

    assert (kept["people"], kept.keys() & {"affirm", "dissent"}) == (9, set())


def test_sums_that_were_kept_are_explained(daemon: Daemon, api: Api) -> None:
    """They stay as they were stored, until the node is kept again."""
    key, stored = f"collective-{'c' * 32}", {**FIGURES, "affirm": 7, "dissent": 1}
    api.put_node(key, FOR, type="collective", metadata=stored)
    tools = GraphTools(lambda: GraphClient.of_home(daemon.home))

    def shown() -> list[str]:
        return [
            CommandLine(daemon.home).run("show", key).output,
            tools.read_thought(key),
        ]

    assert all("not votes on this text" in each for each in shown())
    assert api.get(f"/v1/nodes/{key}")["metadata"] == stored
    assert keep(api, "c", FOR, 4, holders=HOLDERS)["metadata"]["affirm"] == 4
    assert not any("not votes on this text" in each for each in shown())


def test_direction_controls_are_kept_escaped(api: Api) -> None:
    """A kept node is the person's own, so nothing escapes it later."""
    turned = {**HOLDERS[0], "name": "n\u202e", "label": "bus \u202eton"}
    kept = keep(api, "d", turned["label"], 2, holders=[turned])

    (holder,) = kept["metadata"]["holders"]
    assert [kept["label"], holder["label"]] == ["bus \\u202eton"] * 2
    assert (holder["name"], kept["metadata"]["affirm"]) == ("n\\u202e", 2)
