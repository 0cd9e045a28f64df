"""The course of the demonstration, step by step.

Four people start six devices, found a circle, publish thoughts and vote. Then two of
them are cut off from the others, and later linked again. At the end all vote on
single thoughts.
"""

import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import zip_longest
from typing import Final

from daemon.client import Document, ProblemError
from daemon.demo.looking import circle_of, consensus, is_in_step, read_town
from daemon.demo.sight import DemoScreen, TownView
from daemon.demo.statements import AGAINST, ASKED, CONTESTED, SAID_APART, SAID_TOGETHER
from daemon.demo.study_group import found_study_group
from daemon.demo.town import DemoDevice, Town, TownPlan, wait_for

LAPTOP: Final = "laptop"
PHONE: Final = "phone"
PERSONS: Final = tuple(SAID_TOGETHER)
OWNERS_OF_TWO: Final = ("Ada", "Chloe")
CUT_OFF: Final = ("Chloe", "Dario")
CIRCLE: Final = "The old mill"
_QUESTION: Final = "A demo with made-up people: what should become of the old mill?"
PAUSE_SECONDS: Final = 0.15
"""Pause between two statements, so that people can read them."""
_REFRESH_SECONDS: Final = 0.4
_STARTS_AT_ONCE: Final = 2
_NOT_YET: Final = frozenset({404, 409, 503})
"""Statuses of a device that does not have a thought or its embedding yet."""


class Story:
    """One run of the demonstration, shown on a screen while it happens."""

    def __init__(
        self, town: Town, screen: DemoScreen, *, pause_seconds: float = PAUSE_SECONDS
    ) -> None:
        self._town = town
        self._screen = screen
        self._pause_seconds = pause_seconds
        self._main: dict[str, DemoDevice] = {}
        self._phones: dict[str, DemoDevice] = {}
        self._circle: str | None = None
        self._said = 0
        self._refreshed = 0.0

    def run(self) -> TownView:
        """Run all parts; return the state at the end.

        Raises `StuckError` if an expected step does not happen in time.
        """
        self._begin()
        self._found()
        self._screen.begin_part("Everyone publishes; each device computes the topics")
        self._say(SAID_TOGETHER)
        self._wait_for_one_result()
        self._vote()
        self._cut_off()
        self._link_again()
        self._vote_on_texts()
        return self._end()

    def report(self) -> Document:
        """Return the report of the circle, after a run."""
        return self._report_of(self._main[PERSONS[0]])

    def study_address(self) -> str:
        """Create the study group's circle; return a sign-in URL that opens it."""
        circle = found_study_group(self._main)
        client = self._main[PERSONS[0]].client
        code = client.call("POST", "/v1/sessions")["code"]
        return f"http://127.0.0.1:{client.port}/#open={code}/circles/{circle}"

    def _begin(self) -> None:
        self._screen.begin_part("Four people start six devices; two people have two")
        laptops = [
            partial(self._town.found_person, TownPlan(person, LAPTOP, embeds=True))
            for person in PERSONS
        ]
        self._start(laptops, self._main)
        phones = [
            partial(
                self._town.add_device,
                TownPlan(person, PHONE, embeds=False),
                self._main[person],
            )
            for person in OWNERS_OF_TWO
        ]
        self._start(phones, self._phones)
        self._wait(self._are_pairs_in_step, "each person's devices to be in sync")

    def _start(
        self, starts: Iterable[Callable[[], DemoDevice]], kept: dict[str, DemoDevice]
    ) -> None:
        """Start devices, two at a time, and keep each under its person's name."""
        threads = ThreadPoolExecutor(_STARTS_AT_ONCE)
        try:
            for started in [threads.submit(start) for start in starts]:
                device = started.result()
                kept[device.plan.person] = device
                self._screen.add_line(
                    f"{device.title} is running on port {device.client.port}"
                )
                self._refresh(at_once=True)
        finally:
            threads.shutdown(cancel_futures=True)

    def _found(self) -> None:
        founder, *others = PERSONS
        self._screen.begin_part(
            f"{founder} founds the circle '{CIRCLE}' and invites the others"
        )
        client = self._main[founder].client
        made = client.call(
            "POST",
            "/v1/circles",
            {"name": CIRCLE, "alias": founder, "question": _QUESTION},
        )
        circle = self._circle = str(made["id"])
        for person in others:
            invite = client.call("POST", f"/v1/circles/{circle}/invites", {})
            joining = self._main[person].client
            ticket = {"ticket": invite["ticket"], "alias": person}
            joining.call("POST", "/v1/circles/join", ticket)
            self._screen.add_line(f"{person} joined with a ticket")
            self._refresh(at_once=True)
        self._wait(self._know_all_members, "every device to know all members")

    def _say(self, said: Mapping[str, Sequence[str]]) -> None:
        """Let each person publish one statement after another, in turns."""
        for turn in zip_longest(*said.values()):
            for person, text in zip(said, turn, strict=True):
                if text is not None:
                    self._publish(person, text)
                    self._refresh()
                    time.sleep(self._pause_seconds)

    def _publish(self, person: str, text: str) -> None:
        """Publish a thought on the laptop; write every second one on the phone first.

        The phone is used only if the person has one that is linked.
        """
        laptop = self._main[person].client
        phone = self._phones.get(person)
        self._said += 1
        if phone is None or phone.is_paused or self._said % 2:
            thought = {"text": text, "circle": self._circle, "publish": "always"}
            laptop.call("POST", "/v1/thoughts", thought)
            self._screen.add_line(f"{self._main[person].title}: {text}")
            return
        key = phone.client.call("POST", "/v1/thoughts", {"text": text})["node"]["key"]
        self._screen.add_line(f"{phone.title}: {text}")
        route = f"/v1/circles/{self._circle}/contributions/{key}"

        def published() -> bool:
            try:
                laptop.call("PUT", route)
            except ProblemError as problem:
                if problem.status not in _NOT_YET:
                    raise
                return False
            return True

        self._wait(published, f"a thought on {phone.title} to be published")

    def _vote(self) -> None:
        self._screen.begin_part(
            "Similar posts are not agreement: they vote on what divides them"
        )
        circle = str(self._circle)
        contested = self._contested(self._main[PERSONS[0]])
        for person, device in self._main.items():
            vote = "dissent" if person in AGAINST else "affirm"
            route = f"/v1/circles/{circle}/consensus/{contested['key']}/vote"
            device.client.call("POST", route, {"vote": vote})
            self._screen.add_line(f"{person}: {vote} '{contested['label']}'")
        wanted = (len(PERSONS) - len(AGAINST), len(AGAINST))

        def counted() -> bool:
            nodes = map(self._contested, self._town.devices)
            return all((each["affirm"], each["dissent"]) == wanted for each in nodes)

        self._wait(counted, "all votes to be counted on every device")

    def _cut_off(self) -> None:
        self._screen.begin_part(
            f"{' and '.join(CUT_OFF)} go offline; everyone keeps publishing"
        )
        before = self._now()
        self._pause(is_paused=True)
        self._say(SAID_APART)
        self._wait(self._are_parted, "the two sides to differ")
        self._screen.add_line(
            f"Different results on the devices: {self._now().result_count} now,"
            f" {before.result_count} before."
        )

    def _link_again(self) -> None:
        self._screen.begin_part("They reconnect; all devices compute the same result")
        self._pause(is_paused=False)
        self._wait_for_one_result()

    def _vote_on_texts(self) -> None:
        self._screen.begin_part("They vote on posts; all devices get the same report")
        route, before = f"/v1/circles/{self._circle}", self.report()["turnout"]["votes"]
        for text, others in ASKED.items():
            for person, device in self._main.items():
                query = {"mine": "false", "q": text}
                (told,) = device.client.get(f"{route}/contributions", query)["items"]
                vote = others.get(person, "affirm")
                content = {"contribution": told["id"], "vote": vote}
                device.client.call("POST", f"{route}/votes", content)
                self._screen.add_line(f"{person}: {vote} '{text}'")

        def is_one() -> bool:
            first, *rest = map(self._report_of, self._town.devices)
            is_whole = first["turnout"]["votes"] == before + len(ASKED) * len(PERSONS)
            return is_whole and all(each == first for each in rest)

        self._wait(is_one, "all devices to compute the same report")

    def _report_of(self, device: DemoDevice) -> Document:
        report: Document = device.client.get(f"/v1/circles/{self._circle}/report")
        return report

    def _end(self) -> TownView:
        self._wait(self._are_pairs_in_step, "each person's devices to be in sync")
        view = self._now()
        self._screen.show(view)
        result = view.devices[0].result
        self._screen.add_line(f"{len(view.devices)} devices, one result: {result}")
        return view

    def _pause(self, *, is_paused: bool) -> None:
        for device in self._town.devices:
            if device.plan.person in CUT_OFF:
                device.client.call("POST", "/v1/sync", {"paused": is_paused})
                device.is_paused = is_paused

    def _contested(self, device: DemoDevice) -> Document:
        """Return the consensus node on which the votes differ."""
        found = consensus(device.client, str(self._circle))
        return next(
            node
            for node in found
            if any(word in node["label"].lower() for word in CONTESTED)
        )

    def _wait_for_one_result(self) -> None:
        said = self._said

        def is_one() -> bool:
            view = self._now()
            return view.is_same_everywhere and view.devices[0].contributions == said

        self._wait(is_one, "all devices to have the same data and result")

    def _are_parted(self) -> bool:
        """Whether each side of the network partition has its own new posts, and none of
        the other side's.
        """
        view = self._now()
        mine = {device.title: device.contributions for device in view.devices}
        linked = [d for d in self._town.devices if not d.is_paused]
        apart = {p: len(said) for p, said in SAID_APART.items()}
        together = self._said - sum(apart.values())
        here = together + sum(n for p, n in apart.items() if p not in CUT_OFF)
        return all(mine[d.title] == here for d in linked) and all(
            mine[self._main[p].title] == together + apart[p] for p in CUT_OFF
        )

    def _are_pairs_in_step(self) -> bool:
        return all(
            is_in_step(self._main[person]) and is_in_step(self._phones[person])
            for person in self._phones
        )

    def _know_all_members(self) -> bool:
        circle = str(self._circle)
        circles = [circle_of(device.client, circle) for device in self._town.devices]
        return all(len(each.get("members", ())) == len(PERSONS) for each in circles)

    def _wait(self, holds: Callable[[], bool], what: str) -> None:
        """Wait until `holds` is true, and refresh the screen meanwhile."""

        def refresh_and_check() -> bool:
            self._refresh()
            return holds()

        wait_for(refresh_and_check, what)
        self._refresh(at_once=True)

    def _refresh(self, *, at_once: bool = False) -> None:
        """Show the current state, unless it was shown less than 0.4 s ago."""
        now = time.monotonic()
        if at_once or now >= self._refreshed + _REFRESH_SECONDS:
            self._screen.show(self._now())
            self._refreshed = time.monotonic()

    def _now(self) -> TownView:
        devices = sorted(self._town.devices, key=_in_order)
        return read_town(devices, self._circle, self._main[PERSONS[0]])


def _in_order(device: DemoDevice) -> tuple[int, str]:
    """Sort devices by their persons, a laptop before the phone."""
    return PERSONS.index(device.plan.person), device.plan.name
