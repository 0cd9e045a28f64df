"""An operator takes things off the map of a real relay, by its commands."""

import json
import re
import urllib.request
from urllib.error import HTTPError

from tests.compat.programs import TODAY, ask
from tests.support.daemons.daemons import wait_until
from tests.support.relay.map_town import CIRCLES, of_map, on_map, town_on_map

WORDS = "path to the school"


def page(relay, path: str) -> str:
    try:
        with urllib.request.urlopen(f"http://{relay.name}{path}") as answer:
            return answer.read().decode()
    except HTTPError as error:
        with error:
            if error.code not in {404, 410}:
                raise
            return error.read().decode()


def showing(relay, asker, node: dict) -> dict[str, bool]:
    """Return for each way to ask the map whether its answer has the node's text."""
    answers = {
        "page": page(relay, f"/map/{node['id']}"),
        "inputs": page(relay, node["inputs"]),
        "strongest": on_map(relay),
        "node": of_map(relay, f'node(id: "{node["id"]}") {{ label }}'),
        "search": of_map(relay, 'search(words: "school") { nodes { label } }'),
        "found": re.sub("</?mark>", "", page(relay, "/map/search?words=school")),
        "device": ask(asker, "POST", "/v1/nodes/path/collective", {}),
    }
    forms = WORDS, WORDS.encode().hex()  # inputs are in hex
    return {way: any(f in str(said) for f in forms) for way, said in answers.items()}


def operator(relay, *words: str) -> str:
    done = relay.run(*words)
    assert done.returncode == 0, done.stderr
    return done.stdout + done.stderr


def test_a_takedown_holds_until_it_is_undone() -> None:
    """Through a vote that computes its circle again, and an older backup."""
    with town_on_map() as (relay, (ada, *_)):
        (node,) = on_map(relay)
        assert all(showing(relay, ada, node).values())
        backup = str(relay.folder.with_name("backup"))
        operator(relay, "backup", backup)

        said = operator(relay, "take-down", "text", node["label"])

        assert not any(showing(relay, ada, node).values())
        wait_until(lambda: WORDS not in page(relay, "/map"))  # it is cached
        relay.stop()
        warned = operator(relay, "restore", backup, "--replace")
        assert "withdrawn" in warned
        relay.start("--open-circles")
        assert not any(showing(relay, ada, node).values())
        assert of_map(relay, "removed { texts }")["removed"]["texts"] == 1

        for circle in CIRCLES:
            (own,) = ask(ada, "GET", f"/v1/circles/{circle}/consensus")["items"]
            assert own["label"] == node["label"]
            path = f"/v1/circles/{circle}/consensus/{own['key']}/vote"
            ask(ada, "POST", path, {"vote": "affirm"})
        voted = "SELECT sum(affirm) FROM open_circles.circle_voice"
        wait_until(lambda: relay.sql(voted) == len(CIRCLES), 60)
        assert not any(showing(relay, ada, node).values())

        listing = "--json", "relay", "takedowns", "--folder", relay.folder
        (decision,) = json.loads(TODAY.run(ada.home, *listing).stdout)["items"]
        assert f"undo-takedown {decision['id']}" in said
        operator(relay, "undo-takedown", decision["id"])
        wait_until(lambda: on_map(relay), 60)
        assert all(showing(relay, ada, node).values())
        assert WORDS not in relay.log

        # A founder's hiding takes the text off the map, too.
        (own,) = ask(ada, "GET", f"/v1/circles/{CIRCLES[0]}/consensus")["items"]
        path = f"/v1/circles/{CIRCLES[0]}/hidden"
        hidden = ask(ada, "POST", path, {"contribution": own["key"], "hidden": True})
        wait_until(lambda: not on_map(relay), 60)
        ask(ada, "POST", path, {"contribution": hidden["id"], "hidden": False})
        wait_until(lambda: on_map(relay), 60)


def test_a_node_a_circle_and_a_code_are_taken_down_by_commands() -> None:
    """The operator copies the address and the circle's id from the node's page."""
    with town_on_map() as (relay, (ada, *_)):
        (node,) = on_map(relay)
        address = f"http://{relay.name}/map/{node['id']}"
        circle = re.findall("[0-9a-f]{64}", page(relay, f"/map/{node['id']}"))[-1]

        for kind, subject in (("node", address), ("circle", circle)):
            said = operator(relay, "take-down", kind, subject)
            assert not any(showing(relay, ada, node).values())
            assert of_map(relay, f"removed {{ {kind}s }}")["removed"] == {f"{kind}s": 1}
            operator(
                relay, "undo-takedown", re.findall(r"undo-takedown (\w+)", said)[0]
            )
            wait_until(lambda: on_map(relay), 60)
            (node,) = on_map(relay)

        code = re.findall(r"late\.\w+", operator(relay, "map-code", "late"))[0]
        operator(relay, "revoke-code", "late")
        wish = {"name": "late", "open_at": f"{relay.name}#{code}", "on_map": True}
        refused = ada.api.request("POST", "/v1/circles", wish)
        assert (refused.status, "code" in refused.document["detail"]) == (409, True)
