"""Homes connect by one switch and one invitation, through a real ntfy server."""

import json
import secrets
import time

import pytest

from tests.networks.lab import Lab, link_of, wait_for_edit, wait_for_link
from tests.networks.ntfy import (
    TURN,
    URL,
    PublicServers,
    pair_over_internet,
    sent_by,
    wait_listening,
)
from tests.support.daemons.daemons import wait_until
from transport.ntfy.quota import DAILY_MESSAGES


@pytest.fixture
def servers(lab: Lab) -> PublicServers:
    return PublicServers(lab)


def two_computers(servers):
    desk = servers.person("desk", servers.lab.home)
    laptop = servers.device("laptop", servers.lab.away)
    pair_over_internet(desk, laptop)
    return desk, laptop


def told(device, other: str, cause: str) -> str:
    """Return what `why` says, once it names this cause."""
    wait_until(lambda: cause in device.attempt("why", other).text, 60)
    return device.attempt("why", other).text


def invite_to_space(ada, member: str = "Ben", *flags: str) -> str:
    if len(ada.api.get("/v1/spaces")["items"]) == 1:
        ada.command("space", "new", "quokkas", "--as", "Ada")
    words = "space", "invite", "quokkas", member, "--days", "7", *flags
    said = ada.command("--json", *words)
    return json.loads(said)["invitation"]


def found_circle(founder, uses: int) -> tuple[str, str]:
    """Return the route of a new circle, and a ticket."""
    made = founder.api.request(
        "POST", "/v1/circles", {"name": "windmill", "alias": "a"}
    )
    route = f"/v1/circles/{made.document['id']}"
    ticket = founder.api.request("POST", f"{route}/invites", {"uses": uses}).document
    assert ticket["anywhere"]
    return route, ticket["ticket"]


def wait_for_links(route: str, count: int, *devices) -> None:
    def links() -> list:
        return [e.api.request("GET", route).document.get("links") for e in devices]

    wait_until(lambda: links() == [count] * len(devices), 60)


@pytest.mark.parametrize(
    ("nats", "extra", "link"),
    [
        ("cone:cone", None, "webrtc"),
        ("cone:cone", "upnp", "webrtc"),
        ("sym:sym", "upnp", "tcp"),
        ("sym:sym", "ipv6", "webrtc"),
        ("sym:sym", "turn", "webrtc"),
        ("cone:sym", None, "the routers allow no direct link"),
        ("sym:sym", None, "the routers allow no direct link"),
        ("cone:cone", "no udp", "this network may block UDP"),
        ("cone:cone", "no udp, upnp", "tcp"),
        ("sym:sym", "closed port", "a firewall drops the port"),
    ],
)
def test_each_kind_of_router_gives_a_link_or_its_cause(servers, extra, link) -> None:
    """Pairing works behind all of them."""
    lab, extra = servers.lab, extra or ""
    desk, laptop = servers.person("desk", lab.home), servers.device("laptop", lab.away)
    if "upnp" in extra:
        lab.home.map_ports("upnp")
        desk.command("peers", "--map-port", "on")
    if "no udp" in extra:
        lab.away.block_udp()
    if extra == "ipv6":
        lab.add_ipv6(desk, laptop)
    if extra == "turn":
        desk.command("internet", "--turn", TURN)
    if extra == "closed port":
        desk.command("peers", "--outer", f"{lab.home.outer}:7374")

    pair_over_internet(desk, laptop)

    if " " in link:
        told(laptop, "desk", link)
    else:
        wait_for_edit(desk, laptop)
        wait_for_link(laptop, desk, link)


def test_a_peer_that_is_off_costs_one_announcement(servers) -> None:
    """`why` says that it is off. When it is back, or elsewhere, sync resumes."""
    desk, laptop = two_computers(servers)
    wait_for_edit(desk, laptop)
    before = sent_by(desk)

    laptop.stop()
    assert "Both must be on" in told(desk, "laptop", "it is off")
    time.sleep(35)  # longer than any pause between two dials
    assert sent_by(desk) == before + 1

    wait_for_edit(desk, laptop.start())
    servers.lab.move(desk, servers.lab.away)
    servers.lab.move(laptop, servers.lab.home)
    wait_for_edit(laptop, desk)


def test_a_link_outlives_the_server(servers) -> None:
    """Without it no new link is made, and `why` says so, until it is back."""
    desk, laptop = two_computers(servers)
    wait_for_edit(desk, laptop)

    servers.stop()
    wait_for_edit(laptop, desk)
    laptop.stop()
    told(laptop.start(), "desk", "the ntfy server does not answer")

    servers.start()
    wait_for_edit(desk, laptop)


def test_a_request_waits_for_an_inviter_over_restarts(servers) -> None:
    """For a space and a circle. The server sees no name, id or text."""
    lab = servers.lab
    ada = servers.person("ada", lab.home)
    ben = servers.person("ben", lab.away, is_on=False)
    invitation, (route, ticket) = invite_to_space(ada), found_circle(ada, 1)
    ada.command("add", "--space", "quokkas", "--key", "first", "wombats dig burrows")
    assert "--internet" in ben.attempt("space", "join", invitation, "--yes").text
    ada.stop()

    assert "is off" in ben.command("space", "join", invitation, "--yes", "--internet")
    assert "queued" in ben.command("circle", "join", f"Join us! {ticket} Bye")
    ben.stop()
    wait_listening(ben.start())
    ada.start()

    wait_until(lambda: "wombats" in ben.attempt("list", "--space", "quokkas").text, 60)
    wait_for_links(route, 1, ada, ben)
    log, listed = servers.log.read_text(), ada.api.get("/v1/spaces")["items"]
    ids = [each["id"] for each in listed] + [route.rpartition("/")[2]]
    hidden = ["quokkas", "windmill", "wombats", "192.168.", invitation[20:50], *ids]
    assert [each for each in hidden if each in log] == []
    assert log.count("Cache: no") >= len(servers.published()) > 0
    assert log.count("Firebase: no") == log.count("Cache: no")
    assert listed[1]["invitations"] == []


def test_members_forward_the_offers_of_a_circle(servers) -> None:
    """A device that comes back answers one offer through ntfy, and links with all."""
    lab = servers.lab
    homes = (lab.home, lab.away, lab.away, lab.away)
    people = [servers.person(f"p{at}", each) for at, each in enumerate(homes)]
    route, ticket = found_circle(people[0], 3)
    for each in people[1:]:
        each.command("circle", "join", ticket)
    wait_for_links(route, 3, *people)
    people[0].command("circle", "invite", "--revoke")
    people[0].stop()
    wait_for_links(route, 2, *people[1:])
    time.sleep(5)  # one of them announces the lost link
    before = len(servers.published())

    people[0].start()

    wait_for_links(route, 3, *people)
    assert len(servers.published()) - before == 3


@pytest.mark.timeout(1200)
def test_a_day_costs_a_device_at_most_80_messages(lab: Lab) -> None:
    """Two computers, a shared space and a circle of ten; each wakes up five times."""
    servers = PublicServers(
        lab, "--visitor-request-limit-burst=9999"
    )  # a day in minutes
    desk, laptop = two_computers(servers)
    homes = (lab.home, lab.away, lab.add_home())
    others = [servers.person(f"p{at}", homes[at % 3]) for at in range(9)]
    others[1].command("space", "join", invite_to_space(desk), "--yes")
    route, ticket = found_circle(desk, 9)
    for each in others:
        each.command("circle", "join", ticket)
    devices = [desk, others[0], laptop, *others[1:]]

    def is_in_step(device) -> bool:
        circle = device.api.request("GET", route).document
        return circle.get("links", 0) >= 4 and circle["in_step"]

    wait_until(lambda: all(map(is_in_step, devices)))
    before, asleep = [*map(sent_by, devices)], None

    for device in (*devices * 5, None):
        if device is not None:
            device.stop()
        if asleep is not None:
            asleep.start()
            wait_until(lambda woken=asleep: is_in_step(woken))
        asleep = device

    sent = [sent_by(each) - first for each, first in zip(devices, before, strict=True)]
    print("messages for joining:", before, "in the day:", sent)  # noqa: T201  # for -s
    assert max(sent) <= 80


def test_a_removed_device_costs_nothing_and_a_late_one_returns(servers) -> None:
    """The third device was off during the removal, so it lacks the new key."""
    desk, laptop = two_computers(servers)
    third = servers.device("third", servers.lab.away)
    pair_over_internet(desk, third)
    wait_for_edit(desk, third)
    wait_for_link(desk, third, "webrtc")  # so that no second offer is due
    third.stop()
    laptop.stop()
    desk.command("revoke", "laptop", "--yes")
    time.sleep(5)  # the desk announces the lost links
    before, tried = sent_by(desk), len(servers.published())

    laptop.start()
    wait_until(lambda: len(servers.published()) > tried)
    time.sleep(3)
    assert (sent_by(desk), link_of(laptop, desk)) == (before, None)

    laptop.stop()
    wait_for_edit(desk, third.start())


def test_a_restored_device_finds_the_others(servers) -> None:
    """They have never heard of it."""
    lab = servers.lab
    desk, backup = servers.person("desk", lab.home), lab.folder / "backup"
    spare = servers.device("spare", lab.home)
    pair_over_internet(desk, spare)
    desk.command("backup", str(backup))
    desk.stop()
    new = servers.device("new", lab.away)
    new.command("restore", str(backup), "--name", "new", "--key-file", typed=lab.words)

    new.start().command("internet", "on", "--ntfy", URL)
    new.command("sync", "--resume")

    wait_for_edit(spare, new)


def members_in_two_homes(servers, *flags: str):
    """Return Ada and Ben, who share a space that has one note."""
    ada = servers.person("ada", servers.lab.home)
    ben = servers.person("ben", servers.lab.away)
    ben.command("space", "join", invite_to_space(ada, "Ben", *flags), "--yes")
    wait_for_shared_edit(ada, ben)
    return ada, ben


def wait_for_shared_edit(writer, reader) -> None:
    word = secrets.token_hex(8)
    writer.command("add", "--space", "quokkas", word)
    wait_until(lambda: word in reader.attempt("list", "--space", "quokkas").text, 90)


@pytest.mark.parametrize(
    ("flags", "is_ada_on"), [((), True), ((), False), (("--admin",), True)]
)
def test_a_restored_member_returns_to_a_space(servers, flags, is_ada_on) -> None:
    """The lost computer is removed from it, too."""
    lab, (ada, ben) = servers.lab, members_in_two_homes(servers, *flags)
    backup = str(lab.folder / "backup")
    ben.command("backup", backup)
    ben.stop()
    if not is_ada_on:
        ada.stop()
    new = servers.device("new", lab.away)
    new.command("restore", backup, "--name", "new", "--key-file", typed=lab.words)

    new.start().command("internet", "on", "--ntfy", URL)
    new.command("sync", "--resume")
    new.command("sync", "--resume", "--space", "quokkas")
    new.command("revoke", "ben", "--yes")
    if not is_ada_on:
        wait_until(lambda: sent_by(new) > 0)  # its question finds nobody
        listed = new.command("--json", "devices", "--space", "quokkas")
        assert "not in the space yet" in listed
        assert "was removed" not in listed
        ada.start()

    wait_until(lambda: "not in the space" not in new.attempt("status").text, 90)
    wait_for_shared_edit(ada, new)
    wait_for_shared_edit(new, ada)
    wait_until(lambda: "can still read" not in new.attempt("status").text, 60)
    assert sent_by(new) < 20


@pytest.mark.parametrize("is_ada_first", [True, False])
def test_a_role_changed_in_its_absence_reaches_a_device(servers, is_ada_first) -> None:
    """The space no longer listens to the key that the device still uses."""
    ada, ben = members_in_two_homes(servers)
    wait_for_shared_edit(ben, ada)  # Ada now has Ben's next key
    ben.stop()
    ada.command("space", "role", "quokkas", "Ben", "reader")
    ada.stop()

    for each in (ada, ben) if is_ada_first else (ben, ada):
        before = len(servers.published())
        each.start()
        wait_until(lambda: len(servers.published()) > before)  # noqa: B023  # called at once

    wait_for_shared_edit(ada, ben)


def test_a_second_computer_follows_into_a_space_and_a_circle(servers) -> None:
    """It is in another network, and has none of their keys at first."""
    desk, laptop = two_computers(servers)
    invite_to_space(desk)
    desk.command("add", "--space", "quokkas", "wombats dig burrows")
    route, _ = found_circle(desk, 1)

    wait_until(
        lambda: "wombats" in laptop.attempt("list", "--space", "quokkas").text, 60
    )
    wait_for_links(route, 1, desk, laptop)


def test_status_429_ends_all_sending_also_after_a_restart(lab: Lab) -> None:
    """The server allows one message a day."""
    servers = PublicServers(lab, "--visitor-message-daily-limit=1")
    ada = servers.person("ada", lab.home)
    for member in ("Ben", "Cem", "Dan"):
        invite_to_space(ada, member)
    wait_until(lambda: "(429)" in ada.command("internet"))
    ada.stop()
    requests = servers.log.read_text().count("HTTP request started")

    ada.start()
    time.sleep(3)

    assert "(429)" in ada.command("internet")
    assert servers.log.read_text().count("HTTP request started") == requests > 0


def test_the_budget_outlasts_a_restart(servers) -> None:
    """`why` names it."""
    desk, laptop = two_computers(servers)
    laptop.stop()
    path = laptop.home / "ntfy-quota.json"
    quotas = json.loads(path.read_text())
    quotas[URL]["sent"] = DAILY_MESSAGES
    path.write_text(json.dumps(quotas))

    told(laptop.start(), "desk", "used up today's budget")
    assert link_of(laptop, desk) is None


def test_an_own_server_takes_a_token(lab: Lab) -> None:
    """The token is in no invitation, and in no answer of the API."""
    token = "tk_" + "a" * 29
    hashed = "$2a$10$" + "a" * 53
    servers = PublicServers(
        lab,
        *(f"--auth-file={lab.folder}/auth.db", "--auth-default-access=deny-all"),
        *(f"--auth-users=ada:{hashed}:admin", f"--auth-tokens=ada:{token}"),
    )
    ada, ben = servers.person("ada", lab.home), servers.person("ben", lab.away)
    invite_to_space(ada)
    wait_until(lambda: "access token" in ada.command("internet"))

    for each in (ada, ben):
        assert token not in each.command(
            "--json", "internet", "--ntfy", f"{URL}#{token}"
        )
    ben.command("space", "join", invite_to_space(ada), "--yes")

    assert len(ben.api.get("/v1/spaces")["items"]) == 2


def test_nothing_leaves_while_the_switch_is_off(servers) -> None:
    """The router counts all packets to the internet."""
    lab = servers.lab
    lab.home.nft("""table inet watch { chain out { type filter hook forward priority -10
        iifname "lan" oifname "wan" counter; }
    }""")
    desk = servers.person("desk", lab.home, is_on=False)
    desk.command("internet", "--ntfy", URL)
    laptop = servers.device("laptop", lab.home)
    pair_over_internet(desk, laptop)
    invite_to_space(desk)
    desk.command("circle", "found", "windmill")
    desk.command("circle", "invite")
    wait_for_edit(desk, laptop)
    desk.stop()
    wait_for_edit(laptop, desk.start())

    assert "packets 0 " in lab.home.run("nft", "list table inet watch")
    desk.command("internet", "on")
    wait_listening(desk)
    assert "packets 0 " not in lab.home.run("nft", "list table inet watch")


def test_the_phrase_regains_a_space_from_a_thief(servers) -> None:
    """The member in the other home has heard the thief first, and needs no restart."""
    lab, (ada, stolen) = servers.lab, members_in_two_homes(servers)
    desk = servers.device("desk", lab.away)
    pair_over_internet(stolen, desk)
    wait_for_shared_edit(ada, desk)
    stolen.command("revoke", "desk", "--yes")
    wait_until(lambda: "revoked" in ada.command("devices", "--space", "quokkas"), 60)
    wait_until(lambda: "removed" in desk.attempt("why", "--space", "quokkas").text, 60)

    desk.command("revoke", "ben", "--yes", "--phrase", typed=lab.words)

    wait_for_shared_edit(desk, ada)
    ada.command("add", "--space", "quokkas", "Written afterwards")
    wait_for_shared_edit(ada, desk)
    assert "afterwards" not in stolen.attempt("list", "--space", "quokkas").text
