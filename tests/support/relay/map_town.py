"""Three real devices, whose three circles have one node on the map of a real relay."""

import json
import urllib.request
from contextlib import ExitStack, contextmanager

from tests.compat.programs import TODAY, WITH_MODEL, ask
from tests.support.daemons.daemons import wait_until
from tests.support.relay.running import relays
from tests.support.replicas.replicas import scratch_folder

TEXTS = (
    "We need a safe cycle path to the school",
    "A safe cycle path to the school is needed",
    "There should be a safe bicycle path to the school",
)
CIRCLES = ("north", "south", "west")


def on_map(relay) -> list[dict]:
    return of_map(relay, "strongest { id label circles inputs key }")["strongest"]


def of_map(relay, fields: str) -> dict:
    question = json.dumps({"query": f"{{ map {{ {fields} }} }}"})
    request = urllib.request.Request(
        f"http://{relay.name}/v1/graphql",
        question.encode(),
        {"Content-Type": "application/json"},
    )
    with urllib.request.urlopen(request) as answer:  # the relay of this test
        return json.load(answer)["data"]["map"]


@contextmanager
def town_on_map():
    """Let three persons say the same in three circles, each of another sponsor."""
    with (
        relays(1, "--open-circles") as (relay,),
        scratch_folder() as folder,
        ExitStack() as ending,
    ):
        people = []
        for name in ("ada", "ben", "cleo"):
            TODAY.init(folder / name)
            people.append(TODAY.serve(ending, folder / name, **WITH_MODEL))
        ada = people[0]
        for name in CIRCLES:
            code = TODAY.run(
                ada.home, "relay", "map-code", name, "--folder", relay.folder
            )
            address = f"{relay.name}#{code.stdout.strip()}"
            TODAY.run(
                ada.home, "circle", "found", name, "--open-at", address, "--on-map"
            )
            ticket = ask(ada, "POST", f"/v1/circles/{name}/invites", {"uses": 2})[
                "ticket"
            ]
            told = people[1].api.request(
                "POST", "/v1/circles/join", {"ticket": ticket, "accepts_reader": True}
            )
            assert (told.status, told.document["field"]) == (409, "accepts_map")
            for each in people[1:]:
                ask(
                    each,
                    "POST",
                    "/v1/circles/join",
                    {"ticket": ticket, "accepts_map": True},
                )
            for each, text in zip(people, TEXTS, strict=True):
                each.api.put_node("path", text)
                ask(each, "PUT", f"/v1/circles/{name}/contributions/path", {})
        wait_until(lambda: on_map(relay), 120)
        yield relay, people
