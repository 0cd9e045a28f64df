"""A class and a busy person stay within the limits of ntfy.sh."""

import json
import os
import signal
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest

from daemon.core.home.setup import initialise
from tests.networks.lab import Lab
from tests.networks.ntfy import URL, PublicServers, sent_by, wait_listening
from tests.support.daemons import circle, sleeping
from tests.support.daemons.daemons import wait_until
from transport.ntfy.quota import ANNOUNCING_MESSAGES

DAILY_LIMIT = "--visitor-message-daily-limit=250"
BAN_REFUSALS = 100
"""By default, ntfy bans an address for so many refusals in ten minutes."""


def person(servers, name, router, program, **variables):
    """Return a running device that has another program, and uses the server."""
    device = servers.device(name, router, **variables)
    initialise(device.home, name, "key-file", None)
    device.program = program
    device.start().api.request(
        "PATCH", "/v1/internet", {"enabled": True, "ntfy_servers": URL}
    )
    return device


@pytest.mark.timeout(1200)
def test_a_class_behind_one_router_joins(lab: Lab) -> None:
    """Each of 30 pupils gets a ticket within a minute, and sees the teacher's post."""
    servers = PublicServers(lab, DAILY_LIMIT)
    teacher = person(servers, "teacher", lab.home, circle.PROGRAM, **circle.VARIABLES)
    pupils = [servers.person(f"p{at}", lab.home) for at in range(30)]
    made = teacher.api.request("POST", "/v1/circles", {"name": "class", "alias": "t"})
    lesson = circle.Circle(made.document["id"], [teacher])
    lesson.publish(0, "mill", "The old mill should become a library")
    began = time.monotonic()

    with ThreadPoolExecutor(len(pupils)) as asking:
        for each in pupils:
            invited = teacher.api.request("POST", f"{lesson.route}/invites", {})
            wanted = {"ticket": invited.document["ticket"], "alias": each.home.name}
            asking.submit(each.api.request, "POST", "/v1/circles/join", wanted)
            time.sleep(1.8)

    def sees_post(pupil) -> bool:
        posts = pupil.api.request("GET", f"{lesson.route}/contributions?mine=false")
        return b"library" in posts.content

    waiting = pupils
    while waiting and time.monotonic() - began < 600:
        time.sleep(5)
        waiting = [each for each in waiting if not sees_post(each)]
    seconds, refusals = time.monotonic() - began, Counter(servers.refusals())
    print(f"{seconds:.0f} s, {len(servers.published())} messages, {refusals}")  # noqa: T201  # for -s
    assert [each.home.name for each in waiting] == []
    assert refusals.total() < BAN_REFUSALS


@pytest.mark.timeout(1200)
def test_a_busy_person_is_reached_in_the_evening(lab: Lab) -> None:
    """Ada has 10 spaces and 5 circles with Ben, who is off. She wakes up 30 times."""
    # Half an hour passes in seconds, so the server's burst must refill faster, too.
    servers = PublicServers(lab, DAILY_LIMIT, "--visitor-request-limit-replenish=15ms")
    day_ms = 48 * sleeping.SLEEP_MS
    morning_ms = day_ms - time.time_ns() // 10**6 % day_ms + 14 * sleeping.SLEEP_MS

    def set_clock(device, ahead_ms):
        device.program = sleeping.PROGRAM
        path = {"PYTHONPATH": circle.VARIABLES["PYTHONPATH"]}
        device.variables = {
            **device.variables,
            **path,
            sleeping.AHEAD_MS: str(ahead_ms),
        }
        device.start().command("internet", "on", "--ntfy", URL)

    def connections() -> int:
        return servers.log.read_text().count("WebSocket connection opened")

    def sleep_and_wake_up() -> None:
        before = connections()
        os.kill(ada.pid, signal.SIGUSR1)
        wait_until(lambda: connections() > before)

    ada, ben = (servers.person(e, lab.home, is_on=False) for e in ("ada", "ben"))
    spaces = [f"space{at}" for at in range(10)]
    for name in spaces:
        ada.command("space", "new", name, "--as", "Ada")
        invited = ada.command("--json", "space", "invite", name, "Ben", "--days", "7")
        ben.command("space", "join", json.loads(invited)["invitation"], "--yes")
    routes = [circle.found_circle([ada, ben], ["ada", "ben"]).route for _ in range(5)]
    for each in (ben, ada):
        each.stop()
    lab.move(ben, lab.away)

    set_clock(ada, morning_ms)
    sent = []
    for _ in range(30):
        wait_listening(ada)
        time.sleep(2)  # it announces itself
        sent.append(sent_by(ada))
        sleep_and_wake_up()
    for name in spaces:
        ada.command("add", "--space", name, "wombats dig burrows")
    set_clock(ben, morning_ms + 30 * sleeping.SLEEP_MS)

    for name in spaces:
        wait_until(lambda: "wombats" in ben.attempt("list", "--space", name).text)  # noqa: B023  # called at once
    wait_until(lambda: all(ben.api.get(each)["links"] for each in routes))
    print("messages after each wake-up:", sent, "in the end:", sent_by(ada))  # noqa: T201  # for -s
    assert sent[20] < sent[-1] <= ANNOUNCING_MESSAGES
    assert servers.refusals() == []
