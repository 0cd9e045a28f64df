"""A daemon and a scripted phone: its listener, rights and outbox."""

import json
import os
import random
import re
import socket
from collections.abc import AsyncIterator, Iterator
from contextlib import suppress
from pathlib import Path

import pytest
from aioice import stun

from crdt.errors import InvalidError
from daemon.access.phone_server.app_files import write_app
from daemon.access.phone_server.outbox import MAX_ENTRY_BYTES
from daemon.access.phone_server.tunnel import MAX_REQUESTS
from daemon.api.routes import ROUTES
from tests.compat.programs import WITH_MODEL
from tests.support.daemons.daemons import (
    FAULT_IN_LOG,
    Api,
    Daemon,
    environment,
    make_home,
    node_path,
    wait_until,
)
from tests.support.daemons.device_groups import peer_port
from tests.support.daemons.phone import (
    APP,
    ScriptedLink,
    ScriptedPhone,
    open_data_channel,
)
from tests.support.replicas.replicas import scratch_folder
from tests.system.test_api_tree import imported, zipped
from transport.links.ice_lite import public_certificate
from transport.phones.frames import FrameKind
from transport.phones.sealing import ice_password
from transport.protocol import PROTOCOL

OUTBOX = "/v1/phones/outbox"
MEBIBYTE = 1024 * 1024


@pytest.fixture(scope="module")
def daemon() -> Iterator[Daemon]:
    with scratch_folder() as folder:
        make_home(folder / "home")
        variables = environment(FRACTALITY_PHONE_APP=APP, **WITH_MODEL)
        running = Daemon(folder / "home", variables=variables).start()
        yield running
        assert running.stop() == 0
        assert not re.search(FAULT_IN_LOG, running.log)


@pytest.fixture
def api(daemon: Daemon) -> Iterator[Api]:
    yield daemon.api
    for each in daemon.api.get("/v1/sessions")["items"]:
        daemon.api.request("DELETE", f"/v1/sessions/{each['id']}")


@pytest.fixture
async def phone(api: Api) -> ScriptedPhone:
    return await ScriptedPhone.paired(api)


@pytest.fixture
async def link(phone: ScriptedPhone) -> AsyncIterator[ScriptedLink]:
    async with phone.linked() as made:
        yield made


async def hand_in(link: ScriptedLink, *entries: bytes) -> list[int]:
    return [(await link.request("POST", OUTBOX, x)).document["taken"] for x in entries]


def text_of(api: Api, key: str) -> str:
    return api.request("GET", node_path(key, "/body")).content.decode()


def write(api: Api, key: str, text: str) -> None:
    api.put_node(key)
    api.request("PUT", node_path(key, "/body"), content=text.encode())


def ice_check(secret: bytes, name: str = "AB" * 32) -> bytes:
    check = stun.Message(stun.Method.BINDING, stun.Class.REQUEST)
    check.attributes["USERNAME"] = f"{name}:mine"
    check.add_message_integrity(ice_password(secret).encode())
    return bytes(check)


def test_the_app_has_the_hash_of_the_listeners_certificate() -> None:
    """Installed apps have it, too, so it must never change."""
    source = Path(__file__).parents[2] / "page/src/phone/wires.ts"
    value = public_certificate().getFingerprints()[0].value

    assert value.startswith("5D:66:B8:86:C8:C0:12:19")
    assert f'"{value}"' in source.read_text(encoding="utf-8")


async def test_the_listener_answers_only_who_has_a_secret(
    api: Api, phone: ScriptedPhone
) -> None:
    """The first answer is that to the last packet; none is longer than its question."""
    dice, good = random.Random(1), ice_check(phone.secret)
    spoiled = [good[:at] + dice.randbytes(1 + at % 7) for at in range(len(good) - 9)]
    strangers = [
        b"",
        ice_check(b"another"),
        ice_check(phone.secret, "no hash"),
        *spoiled,
    ]
    last = ice_check(phone.secret, "CD" * 32)
    with socket.socket(type=socket.SOCK_DGRAM) as line:
        line.settimeout(30)
        line.connect(("127.0.0.1", phone.port))
        for packet in (*strangers, last):
            line.send(packet)
        answer = line.recv(2000)

    assert (
        stun.parse_message(answer).transaction_id
        == stun.parse_message(last).transaction_id
    )
    assert len(answer) <= len(last)


@pytest.mark.parametrize("lacks", ["its key", "its signature", "the secret"])
async def test_who_lacks_a_proof_is_told_nothing(
    phone: ScriptedPhone, lacks: str
) -> None:
    """It has passed the ICE-lite listener, as a relay could let it."""
    other = ScriptedPhone(phone.secret)
    signer = other.key if lacks == "its signature" else None
    async with open_data_channel(phone.port, phone.secret) as channel:
        phone.secret = b"another" if lacks == "the secret" else phone.secret
        await (other if lacks == "its key" else phone).prove(channel, signer)

        with pytest.raises(ConnectionError):
            await channel.receive()


async def test_a_phone_that_waits_for_the_person_can_ask_nothing(api: Api) -> None:
    """Other digits do not confirm it, and after a no it gets no secret."""
    async with ScriptedPhone.invited(api).linked() as link:
        asking = await link.standing()
        await link.begin("GET", "/v1/nodes")
        wrong = f"{(int(asking['check']) + 1) % 10**6:06}"
        assert api.request("POST", "/v1/phones", {"check": wrong}).status == 409
        api.request("DELETE", "/v1/phones/invitation")

        _, said = await link.receive(FrameKind.HEAD, FrameKind.STANDING)

    assert json.loads(said) == asking | {"state": "ended"}
    assert api.request("POST", "/v1/phones", {"check": asking["check"]}).status == 409
    assert api.get("/v1/sessions")["items"] == []


async def test_all_other_routes_are_refused(api: Api, link: ScriptedLink) -> None:
    """Also with the token of the home in a header."""
    others = {(x.method, x.path) for x in ROUTES if x.needs_token and not x.phones}
    statuses = set()
    for method, path in others:
        filled = re.sub(r"{\w+}", "a", path)
        answer = await link.request(method, filled, authorization=f"Bearer {api.token}")
        statuses.add(answer.status)

    assert statuses == {403}
    assert api.request("GET", OUTBOX).status == 403


async def test_it_publishes_only_the_text_that_it_has_shown(
    api: Api, link: ScriptedLink
) -> None:
    """The desk has changed the label since the first preview."""
    circle = api.request("POST", "/v1/circles", {"name": "Mill", "alias": "ada"})
    route = f"/v1/circles/{circle.document['id']}"
    api.put_node("told", "Mend the roof")
    former = (await link.request("GET", f"{route}/preview/told")).document["id"]
    api.put_node("told", "A secret about the roof")
    present = (await link.request("GET", f"{route}/preview/told")).document["id"]

    statuses = [
        (await link.request("PUT", f"{route}/contributions/told", **headers)).status
        for headers in ({}, {"if-match": former}, {"if-match": present})
    ]

    assert statuses == [409, 409, 201]


async def test_a_ninth_phone_gets_no_code_until_one_is_ended(api: Api) -> None:
    """The refusal names the limit."""
    for _ in range(8):
        await ScriptedPhone.paired(api)

    refused = api.request("POST", "/v1/phones/invitation", {})

    assert refused.status == 409
    assert "has 8 phones" in refused.document["detail"]
    first, *_ = api.get("/v1/sessions")["items"]
    api.request("DELETE", f"/v1/sessions/{first['id']}")
    await ScriptedPhone.paired(api)
    assert len(api.get("/v1/sessions")["items"]) == 8


async def test_an_ended_phone_is_cut_off_at_once(
    api: Api, phone: ScriptedPhone, link: ScriptedLink
) -> None:
    """Its stream of events breaks, and it is told when it comes again."""
    await link.standing()
    await link.begin("GET", "/v1/events")
    await link.receive(FrameKind.HEAD)
    (listed,) = api.get("/v1/sessions")["items"]
    assert (listed["name"], listed["is_phone"]) == ("Firefox on Android", True)

    assert api.request("DELETE", f"/v1/sessions/{listed['id']}").status == 204

    ends = [await link.receive(FrameKind.CANCEL, FrameKind.STANDING) for _ in range(2)]
    assert sorted(ends) == [
        (FrameKind.STANDING, b'{"state":"ended","protocol":%d}' % PROTOCOL),
        (FrameKind.CANCEL, b""),
    ]
    assert (await link.request("GET", "/v1/nodes")).status == 401
    phone.protocol = 1  # an outdated app must erase its notes, too
    async with phone.linked() as again:
        assert (await again.standing())["state"] == "ended"


@pytest.mark.parametrize(
    ("protocol", "fix"), [(1, "Close the app"), (PROTOCOL + 1, "on this device")]
)
async def test_a_phone_with_another_protocol_is_refused_and_named(
    api: Api, phone: ScriptedPhone, protocol: int, fix: str
) -> None:
    """It is told nothing but the number, and gets in again after the update."""

    def listed():
        items = api.get("/v1/attention")["items"]
        return [each for each in items if each["kind"] == "upgrade"]

    phone.protocol = protocol
    async with phone.linked() as link:
        assert await link.receive(*FrameKind) == (FrameKind.REFUSED, bytes([PROTOCOL]))
    (problem,) = listed()
    assert (problem["level"], problem["subject"]) == ("problem", "Firefox on Android")
    assert fix in problem["fix"]

    phone.protocol = PROTOCOL
    async with phone.linked() as link:
        assert (await link.standing())["state"] == "paired"
    assert listed() == []


def test_the_app_has_the_protocol_number_of_the_daemon() -> None:
    """The app cannot import it."""
    source = Path(__file__).parents[2] / "page/src/phone/protocol.ts"

    assert f"const PROTOCOL = {PROTOCOL};" in source.read_text()


@pytest.mark.parametrize("fault", ["requests", "host", "header"])
async def test_a_link_ends_past_its_limits(link: ScriptedLink, fault: str) -> None:
    """Too many requests, another host, and a header with a second line."""
    if fault == "requests":
        for _ in range(MAX_REQUESTS + 1):
            await link.begin("POST", "/v1/named", size=1)
    else:
        path = "//localhost/v1/status" if fault == "host" else "/v1/status"
        await link.begin("GET", path, range="a" if fault == "host" else "a\r\nb: c")

    with pytest.raises(ConnectionError):
        await link.receive(FrameKind.HEAD)


async def test_too_large_an_entry_is_refused_at_once(link: ScriptedLink) -> None:
    """None of its bytes were sent."""
    number = await link.begin("POST", OUTBOX, size=MAX_ENTRY_BYTES + 1)
    await link.send(FrameKind.PART, number, b"a")

    assert json.loads((await link.receive(FrameKind.HEAD))[1])["status"] == 413


async def test_only_the_next_entry_is_taken_and_only_once(
    daemon: Daemon, phone: ScriptedPhone
) -> None:
    """A kill changes nothing of that, and a repeated one brings nothing back."""
    first, second = (
        phone.entry("thought", "one-a2", "One"),
        phone.entry("thought", "two-a2", "Two"),
    )
    async with phone.linked() as link:
        assert await hand_in(link, second, first) == [0, 1]
    daemon.api.request("DELETE", node_path("one-a2"))
    daemon.kill()
    phone.port = ScriptedPhone.invited(daemon.start().api).port

    async with phone.linked() as link:
        assert await hand_in(link, first, second, second) == [1, 2, 2]

    assert daemon.api.request("GET", node_path("one-a2")).status == 404
    node = daemon.api.get(node_path("two-a2"))
    assert (node["version"], node["created_at"][:10]) == (1, "2001-09-09")


async def test_a_forged_or_malformed_entry_is_refused(
    api: Api, phone: ScriptedPhone, link: ScriptedLink
) -> None:
    """None of them uses up the number."""
    good = phone.entry("thought", "good-a2", "Good", number=1)
    bad = (
        b"a",
        good.replace(b"Good", b"Evil"),
        ScriptedPhone().entry("thought", "good-a2", "Evil"),
        phone.entry("spell", "good-a2", "Evil", number=1),
        phone.entry("thought", "tab\t", "Evil", number=1),
    )

    assert {(await link.request("POST", OUTBOX, x)).status for x in bad} == {422}
    assert await hand_in(link, good) == [1]
    assert api.get(node_path("good-a2"))["label"] == "Good"


async def test_a_label_with_a_name_renames_the_file(
    api: Api, phone: ScriptedPhone, link: ScriptedLink
) -> None:
    """Links follow and the heading stays. A name that is taken becomes the label."""
    imported(api, zipped({"weir.md": "# The weir\n", "Way.md": "[[weir]]"}))

    await hand_in(link, phone.entry("label", "weir", "Dam", name="Dam"))
    node = api.get(node_path("weir"))
    assert (node["source"]["item"], node["label"]) == ("Dam.md", "The weir")
    assert text_of(api, "Way") == "[[Dam]]"

    assert await hand_in(link, phone.entry("label", "weir", "Way", name="Way")) == [2]
    node = api.get(node_path("weir"))
    assert (node["source"]["item"], node["label"]) == ("Dam.md", "Way")


async def test_an_edit_outlives_what_the_desk_did_to_its_thought(
    api: Api, phone: ScriptedPhone, link: ScriptedLink
) -> None:
    """One was deleted, one got another key, and one never was there."""
    for key in ("deleted", "renamed"):
        write(api, key, "Flour\nSalt\nfrom the desk\n")
    api.request("DELETE", node_path("deleted"))
    api.batch([{"op": "rename_node", "key": "renamed", "to": "heir"}])
    change = {"read": "Flour\nSalt\n", "text": "Rye\nSalt\n"}

    await hand_in(
        link,
        *(
            phone.entry("text", x, x, **change)
            for x in ("deleted", "renamed", "unknown")
        ),
    )

    assert (
        text_of(api, "deleted") == text_of(api, "heir") == "Rye\nSalt\nfrom the desk\n"
    )
    assert text_of(api, "unknown") == "Rye\nSalt\n"
    assert api.request("GET", node_path("renamed")).status == 404


def place_of(api: Api, key: str) -> str | None:
    """Return the path of a note in its source; None if there is no such note."""
    answer = api.request("GET", node_path(key))
    return answer.document["source"]["item"] if answer.status == 200 else None


async def test_moves_and_pins_follow_what_the_desk_did(
    api: Api, phone: ScriptedPhone, link: ScriptedLink
) -> None:
    """A taken name is numbered, links follow, and a deleted note stays deleted."""
    files = {"Ox.md": "", "Pen/Ox.md": "", "Yak.md": "", "Herd.md": "[[Ox]]"}
    imported(api, zipped(files), file="farm")
    api.request("DELETE", node_path("Yak"))
    moving = phone.entry("move", "Ox", "Ox", folder="farm/Pen")

    taken = await hand_in(
        link,
        moving,
        phone.entry("move", "Yak", "Yak", folder="farm/Pen"),
        phone.entry("pin", "Yak", "Yak", value=True),
        phone.entry("pin", "Ox", "Ox", value=True),
        phone.entry("folder", "a", "Fold", path="farm/Pen", folder="farm/Fold"),
        phone.entry("folder", "b", "Hay", folder="farm/Hay"),
        phone.entry("thought", "kid-a1", "Kid"),
        phone.entry("move", "kid-a1", "Kid", folder="farm/Fold", name="Kid"),
        moving,
    )

    assert taken == [*range(1, 9), 8]
    places = [place_of(api, each) for each in ("Ox", "Yak", "kid-a1")]
    assert places == ["Fold/Ox 1.md", None, "Fold/Kid.md"]
    assert text_of(api, "Herd") == "[[Ox 1]]"
    assert [each["key"] for each in api.get("/v1/pins")["items"]] == ["Ox"]
    assert "farm/Hay" in api.get("/v1/tree/folders")["items"]


@pytest.mark.parametrize("kind", ["restore", "text"])
async def test_a_note_that_a_phone_brings_back_leaves_a_namesake_its_name(
    api: Api, phone: ScriptedPhone, link: ScriptedLink, kind: str
) -> None:
    """The desk has made that one meanwhile, and a link leads to it."""
    imported(api, zipped({f"{kind} list.md": "Old", f"{kind} start.md": ""}), file=kind)
    api.request("DELETE", node_path(f"{kind} list"))
    new = {"folder": kind, "name": f"{kind} list"}
    key = api.request("POST", "/v1/tree/notes", new).document["key"]

    await hand_in(link, phone.entry(kind, f"{kind} list", "", read="Old", text="Older"))

    assert place_of(api, key) == f"{kind} list.md"
    assert place_of(api, f"{kind} list") == f"{kind} list 1.md"


async def test_no_text_is_lost_to_a_limit(
    api: Api, phone: ScriptedPhone, link: ScriptedLink
) -> None:
    """A label is too long, a key is in use, a merge too large, and a clock wrong."""
    long, large = "A long letter\n" + "é" * 3000, "a\n" + "b" * 3 * MEBIBYTE
    api.put_node("in-use", "Of the desk")
    write(api, "full", "c" * 3 * MEBIBYTE + "\na\n")

    taken = await hand_in(
        link,
        phone.entry("thought", "long", long, time=10**15),
        phone.entry("thought", "in-use", "Of the phone"),
        phone.entry("text", "full", "Overflow", read="a\n", text=large),
    )

    assert taken == [1, 2, 3]
    found = {x["label"]: x for x in api.get("/v1/nodes", limit=1000)["items"]}
    assert text_of(api, found["A long letter…"]["key"]) == long
    assert found["A long letter…"]["created_at"] <= found["Overflow"]["updated_at"]
    assert found.keys() >= {"Of the desk", "Of the phone"}
    assert text_of(api, found["Overflow"]["key"]) == large
    assert text_of(api, "full").startswith("ccc")

    apart = found["Overflow"]["key"]
    write(api, apart, f"From the desk\n{large}")
    more = {"read": large, "text": f"{large} more"}
    assert await hand_in(link, phone.entry("text", "full", "Overflow", **more)) == [4]
    assert text_of(api, apart) == f"From the desk\n{large} more"


def tags_of(api: Api, key: str) -> set[str]:
    return {
        x["to"] for x in api.get("/v1/edges", type="tagged", **{"from": key})["items"]
    }


async def test_a_property_is_merged_and_its_tags_follow(
    api: Api, phone: ScriptedPhone, link: ScriptedLink
) -> None:
    """The desk has added an item. A tag that was removed can come back."""
    text = "---\ntags: [oak, ash, desk]\nstate: open\n---\nPlanks\n"
    imported(api, zipped({"Shed.md": text}), file="yard")

    def change(name, before, value):
        more = {"property": name, "before": before, "value": value}
        return phone.entry("property", "Shed", "Shed", **more)

    await hand_in(
        link,
        change("tags", ["oak", "ash"], ["oak", "elm"]),
        change("state", "open", None),
        change("title", None, "The shed"),
    )
    node = api.get(node_path("Shed"))
    assert node["metadata"] == {"tags": ["oak", "elm", "desk"], "title": "The shed"}
    assert node["label"] == "The shed"
    assert tags_of(api, "Shed") == {"tag:oak", "tag:elm", "tag:desk"}

    await hand_in(link, change("tags", ["oak"], ["oak", "ash"]))
    assert "tag:ash" in tags_of(api, "Shed")


async def test_a_property_that_the_desk_changed_too_keeps_both_values(
    api: Api, phone: ScriptedPhone, link: ScriptedLink
) -> None:
    """A value also wins against its removal."""
    text = "---\nstate: sold\nprice: 900\n---\nPlanks\n"
    imported(api, zipped({"Hut.md": text}), file="field")

    def change(name, before, value):
        more = {"property": name, "before": before, "value": value}
        return phone.entry("property", "Hut", "Hut", **more)

    await hand_in(link, change("state", "open", "kept"), change("price", 700, None))

    assert api.get(node_path("Hut"))["metadata"] == {"state": "kept", "price": 900}
    [copy] = [x for x in api.get("/v1/conflicts")["items"] if x["original"] == "Hut"]
    assert (copy["first"], copy["second"]) == ("state: kept\n", "state: sold\n")


async def test_a_refused_property_becomes_a_note(
    api: Api, phone: ScriptedPhone, link: ScriptedLink
) -> None:
    """It is too large for a property, and does not hold up the outbox."""
    api.put_node("small")
    value = "a" * MEBIBYTE

    entry = phone.entry("property", "small", "Too much", property="all", value=value)

    assert await hand_in(link, entry) == [1]
    found = {x["label"]: x["key"] for x in api.get("/v1/nodes", limit=1000)["items"]}
    assert text_of(api, found["Too much"]) == f'all: "{value}"\n'


async def test_a_daily_note_that_was_begun_offline_is_the_note_of_its_day(
    api: Api, phone: ScriptedPhone, link: ScriptedLink
) -> None:
    """The phone had prepared two days, and the desk has begun one of them too. It had
    not prepared the third.
    """
    write(api, "form", "# {{title}}\n\n## Log\n")
    api.request("PUT", "/v1/daily-notes/template", {"key": "form"})
    asked = await link.request("GET", "/v1/phones/daily-notes?day=2027-02-27")
    coming = asked.document["items"]
    assert [x["day"] for x in coming[:3]] == ["2027-02-27", "2027-02-28", "2027-03-01"]
    assert api.request("GET", node_path(coming[0]["key"])).status == 404
    begun = api.request("POST", "/v1/daily-notes", {"day": "2027-02-28"}).document
    path = node_path(begun["key"], "/body")
    api.request("PUT", path, content=b"# 2027-02-28\n\n## Log\nDesk\n")
    unprepared = {
        "key": "thought-a2",
        "day": "2028-01-01",
        "name": "",
        "text": "",
        "body": "",
    }

    for each in (*coming[:2], unprepared):
        key, day, body = each["key"], each["day"], each["body"]
        await hand_in(
            link,
            phone.entry(
                "daily", key, day, day=day, name=each["name"], text=each["text"]
            ),
            phone.entry("text", key, day, read=body, text=f"{body}Phone\n"),
        )

    def lines(day):
        return sorted(
            text_of(api, api.get("/v1/daily-notes", day=day)["key"]).splitlines()
        )

    assert lines("2027-02-27") == ["", "# 2027-02-27", "## Log", "Phone"]
    assert lines("2027-02-28") == ["", "# 2027-02-28", "## Log", "Desk", "Phone"]
    assert {*lines("2028-01-01")} >= {"# 2028-01-01", "## Log", "Phone"}
    assert api.request("GET", node_path("thought-a2")).status == 404


async def test_a_phone_that_is_paired_anew_goes_on(api: Api) -> None:
    """It had not learnt what was taken. Another daemon has its first entries."""
    outbox, texts = os.urandom(16), ("a b.", "a b. Call Tom", "a b. Call Tim today")
    write(api, "call", texts[0])
    for _ in range(2):
        phone = await ScriptedPhone.paired(api, outbox)
        phone.entries = 56
        entries = [
            phone.entry("text", "call", "Call", read=read, text=text, is_first=first)
            for read, text, first in zip(texts, texts[1:], (1, 0), strict=False)
        ]
        async with phone.linked() as link:
            assert (await hand_in(link, *entries))[-1] == 58

    assert text_of(api, "call") == texts[-1]


async def test_entries_that_another_daemon_has_taken_double_nothing(api: Api) -> None:
    """They have come from there, as between devices."""
    content = os.urandom(100)
    for _ in range(2):
        phone = await ScriptedPhone.paired(api)
        async with phone.linked() as link:
            await hand_in(
                link,
                phone.entry("thought", "twice-a2", "Twice"),
                phone.entry("text", "twice-a2", "Twice", text="Once.\n"),
                phone.entry("file", "twice-a2", "Twice", content, name="a.bin"),
            )

    labels = [x["label"] for x in api.get("/v1/nodes", limit=1000)["items"]]
    assert (labels.count("Twice"), labels.count("a.bin")) == (1, 1)
    assert text_of(api, "twice-a2") == "Once.\n"


def test_the_listener_is_open_only_while_it_is_needed(tmp_path: Path) -> None:
    """Another program can have its port before; then there is no code."""
    make_home(tmp_path / "home")
    variables = environment(FRACTALITY_PHONE_APP=APP)
    daemon = Daemon(tmp_path / "home", variables=variables).start()
    port, route = peer_port(daemon), "/v1/phones/invitation"

    def is_free() -> bool:
        with socket.socket(type=socket.SOCK_DGRAM) as other, suppress(OSError):
            return other.bind(("127.0.0.1", port)) is None
        return False

    try:
        with socket.socket(type=socket.SOCK_DGRAM) as other:
            other.bind(("127.0.0.1", port))
            refused = daemon.api.request("POST", route, {})
        assert (
            f"UDP port {port}, which another program is using"
            in refused.document["detail"]
        )
        assert daemon.api.request("POST", route, {}).status == 201
        assert not is_free()
        daemon.api.request("DELETE", route)
        wait_until(is_free)
    finally:
        assert daemon.stop() == 0


def test_the_app_replaces_only_itself(tmp_path: Path) -> None:
    """A clone of a repository counts as empty."""
    (tmp_path / "site" / ".git").mkdir(parents=True)
    for _ in range(2):
        write_app(tmp_path / "site")
    (tmp_path / "index.html").write_text("mine")

    with pytest.raises(InvalidError, match="has other files"):
        write_app(tmp_path)

    assert (tmp_path / "site" / "worker.js").is_file()
    assert (tmp_path / "index.html").read_text() == "mine"


async def test_the_text_of_an_entry_gets_its_edges(api, phone, link):
    """As one that is written in the page."""
    api.put_node("sluice", "Sluice")
    new = phone.entry("thought", "walk", "To the [[Sluice]] [[Elsewhere]]")
    text = phone.entry("text", "walk", "Walk", text="[[Sluice]] #dry")

    def edges():
        found = api.get("/v1/edges", **{"from": "walk"})["items"]
        return {(each["to"], each["weight"]) for each in found}

    await hand_in(link, new)
    assert edges() == {("sluice", 1)}
    await hand_in(link, text)
    assert edges() == {("sluice", 2), ("tag:dry", 1), ("Elsewhere", 1)}
