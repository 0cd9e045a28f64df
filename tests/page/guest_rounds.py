"""A real relay and a founder, for tests of the pages of guests and founders."""

import itertools
import json
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass

from playwright.sync_api import expect

from consensus.guests.signed import read_guest_vote
from tests.compat.programs import TODAY, WITH_MODEL, ask
from tests.support.daemons.browser import note_fault
from tests.support.daemons.daemons import Daemon, wait_until
from tests.support.relay.guests import RoundAt
from tests.support.relay.running import relays
from tests.support.replicas.replicas import scratch_folder

PHONE = (390, 664)
"""What a phone's browser leaves of its screen."""
QUESTION = "What should become of the market square?"
DESCRIPTION = "The council decides in March. Tell us what you agree with."
TEXTS = (
    "The square should be free of cars on Saturdays",
    "We need more benches in the shade",
    "The weekly market should stay where it is",
)
_NUMBERS = itertools.count(1)


@contextmanager
def relay_and_founder(*flags):
    with (
        relays(1, "--open-circles", *flags) as (relay,),
        scratch_folder() as folder,
        ExitStack() as ending,
    ):
        TODAY.init(folder / "ada")
        yield relay, TODAY.serve(ending, folder / "ada", **WITH_MODEL)


@dataclass
class FoundedRound:
    """A circle with guests, as its founder's API and as the relay show it."""

    founder: Daemon
    id: str
    at: RoundAt

    def ask(self, method, path, document=None):
        return ask(self.founder, method, f"/v1/circles/{self.id}/{path}", document)

    def set(self, **settings):
        self.ask("PUT", "guests", settings)
        wait_until(lambda: settings.items() <= self.at.ask()[1].items())

    def tell(self, *texts):
        for text in texts:
            key = f"text-{next(_NUMBERS)}"
            self.founder.api.put_node(key, text)
            self.ask("PUT", f"contributions/{key}", {})
        wait_until(lambda: len(self.at.texts()) >= len(texts))

    def stances(self):
        """Return the stances that the relay has stored, sorted."""
        path = f"/v1/circles/{self.id}/guests/records"
        lines = self.founder.api.request("GET", path).content.splitlines()
        items = (json.loads(line).get("guest_vote") for line in lines)
        round_id = bytes.fromhex(self.at.ask()[1]["round"])
        votes = (read_guest_vote(round_id, bytes.fromhex(x)) for x in items if x)
        return sorted(each.stance.value for each in votes if each.stance)


def opened_round(relay, founder, texts=TEXTS, access="link"):
    founding = {
        "name": "Millbrook town meeting",
        "open_at": relay.invitation,
        "guests": True,
        "question": QUESTION,
        "description": DESCRIPTION,
    }
    id_ = ask(founder, "POST", "/v1/circles", founding)["id"]
    url = ask(founder, "GET", f"/v1/circles/{id_}/guests")["url"]
    found = FoundedRound(founder, id_, RoundAt(url))
    found.set(access=access, is_open=True)
    found.tell(*texts)
    return found


@contextmanager
def as_guest(browser, url, script=None, **options):
    """Open a link on a new phone; fail on an error, a cookie or another host."""
    width, height = PHONE
    with browser.new_context(
        viewport={"width": width, "height": height},
        is_mobile=True,
        has_touch=True,
        **options,
    ) as context:
        faults, asked = [], []
        context.on("weberror", lambda error: faults.append(repr(error.error)))
        context.on("console", lambda said: note_fault(said, faults))
        context.on("request", lambda request: asked.append(request.url))
        if script:
            context.add_init_script(script)
        page = context.new_page()
        page.goto(url)
        expect(page.get_by_role("main")).to_be_visible()
        yield page
        relay = url.partition("/round/")[0] + "/"
        assert [each for each in asked if not each.startswith(relay)] == []
        assert (faults, context.cookies()) == ([], [])


def tap(page, name):
    page.get_by_role("button", name=name, exact=True).first.tap()


def follow(page, name):
    page.get_by_role("link", name=name).first.click()
