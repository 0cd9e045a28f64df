"""Two homes behind routers of their own, and a public host, with real daemons.

    desk, laptop -- home (11.22.33.1) --+-- away (11.22.33.2) -- friend
    192.168.1.0/24                      |                        192.168.2.0/24
                              public (11.22.33.10): the relay

All are network namespaces without a name and without a link to this machine's network.
So labs do not meet, and the system removes one when its processes have ended.
"""

import secrets
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Final

from daemon.core.home.setup import initialise
from tests.networks.machines import PEER_PORT, Device, Machine
from tests.networks.routers import INTERNET, Nat, Router
from tests.support.daemons.daemons import environment, node_path, wait_until
from tests.support.relay.postgres import prepare_database
from tests.support.relay.running import Relay
from tests.support.replicas.replicas import scratch_folder

PUBLIC: Final = f"{INTERNET}.10"
RELAY_PORT: Final = 7375
PATIENCE_SECONDS: Final = 60.0


class Lab:
    """The networks, and all that runs in them."""

    def __init__(self, home: Nat, away: Nat, folder: Path, cleanup: ExitStack) -> None:
        self.folder = folder
        self.words = ""
        """The 24 words of the person who was made last."""
        self._cleanup = cleanup
        self._last = cleanup.enter_context(ExitStack())
        self._numbers: dict[str, int] = {}
        self._places: dict[str, Router] = {}
        self._switches = Machine("switches", cleanup)
        for name in ("internet", "router1", "router2"):
            self.add_network(name)
        # What goes to a private address gets no answer, as on the internet.
        self._switches.set("ipv4/ip_forward", 0)
        self._switches.ip(f"address add {INTERNET}.254/24 dev internet")
        self.public = Machine("public", cleanup)
        self.plug(self.public, "eth0", "internet", f"{PUBLIC}/24")
        self.public.ip(f"route add default via {INTERNET}.254")
        self.home, self.away = self._router(1, home), self._router(2, away)

    def add_network(self, name: str) -> None:
        """Add a switch without a router."""
        self._switches.ip(
            f"link add {name} type bridge mcast_snooping 0", f"link set {name} up"
        )

    def add_home(self) -> Router:
        """Return the router of a third home."""
        self.add_network("router3")
        return self._router(3, "cone")

    def plug(
        self, machine: Machine, interface: str, network: str, *addresses: str
    ) -> None:
        """Give a machine a new interface in a network."""
        port = f"{machine.name}-{interface}"[:15]
        self._switches.ip(
            f"link add {port} type veth peer name {interface} netns {machine.path}",
            f"link set {port} master {network} up",
        )
        machine.ip(
            *(f"address add {each} dev {interface}" for each in addresses),
            f"link set {interface} up",
        )

    def machine(self, name: str, router: Router | None) -> Machine:
        """Return a new machine behind a router, or without a network."""
        machine = Machine(name, self._cleanup)
        laps, place = divmod(len(self._numbers), 24)
        self._numbers[name] = 10 * (place + 1) + 5 * laps
        if router is not None:
            self.plug(machine, "eth0", router.name)
            self._join(machine, router)
        return machine

    def device(self, name: str, router: Router | None, **variables: str) -> Device:
        """Return a device on a new machine; it has no home yet and does not run."""
        device = Device(
            self.folder / name,
            variables=environment(FRACTALITY_PEER_PORT=str(PEER_PORT), **variables),
            machine=self.machine(name, router),
        )
        self._cleanup.callback(_end, device)
        return device

    def person(self, name: str, router: Router | None, **variables: str) -> Device:
        """Return the running first device of a new person."""
        device = self.device(name, router, **variables)
        self.words = initialise(device.home, name, "key-file", None).words
        return device.start()

    def desk_and_laptop(self) -> tuple[Device, Device]:
        """Return two running devices of one person, paired and linked at home."""
        desk, laptop = self.person("desk", self.home), self.device("laptop", self.home)
        pair(desk, laptop, "--at", f"{self.address(desk)}:{PEER_PORT}")
        wait_for_link(laptop, desk)
        return desk, laptop

    def relay(self, *flags: str) -> Relay:
        """Return the running relay of the public host."""
        relay = Relay(self.folder / "relay", port=RELAY_PORT)
        prepare_database(relay.folder)
        self._last.callback(lambda: relay.process and relay.stop())
        with self.public.inside():
            return relay.start("--host", PUBLIC, *flags)

    def address(self, device: Device) -> str:
        """Return the IPv4 address that a device has behind its router."""
        return self._address(device.machine)

    def move(self, device: Device, router: Router) -> None:
        """Carry a device into the network of another router."""
        device.machine.ip("address flush dev eth0 scope global")
        self._switches.ip(f"link set {device.machine.name}-eth0 master {router.name}")
        self._join(device.machine, router)

    def add_ipv6(self, *devices: Device) -> None:
        """Give both homes and these devices public IPv6, behind the same firewalls."""
        for router in (self.home, self.away):
            own, other = router.number, 3 - router.number
            router.ip(
                f"address add 2001:db8::{own}/64 dev wan",
                f"address add 2001:db8:{own}::1/64 dev lan",
                f"route add 2001:db8:{other}::/64 via 2001:db8::{other}",
            )
        for machine in (each.machine for each in devices):
            prefix = f"2001:db8:{self._places[machine.name].number}:"
            machine.ip(
                f"address add {prefix}:{self._numbers[machine.name]}/64 dev eth0",
                f"route add default via {prefix}:1",
            )

    def _address(self, machine: Machine) -> str:
        router = self._places[machine.name]
        return f"192.168.{router.number}.{self._numbers[machine.name]}"

    def _join(self, machine: Machine, router: Router) -> None:
        self._places[machine.name] = router
        machine.ip(
            f"address add {self._address(machine)}/24 dev eth0",
            f"route replace default via {router.inner}",
        )

    def _router(self, number: int, nat: Nat) -> Router:
        router = Router(number, nat, self.folder, self._cleanup)
        self.plug(router, "wan", "internet", f"{router.outer}/24")
        self.plug(router, "lan", router.name, f"{router.inner}/24")
        router.ip(f"route add default via {INTERNET}.254")
        return router


@contextmanager
def open_lab(home: Nat = "cone", away: Nat = "cone") -> Iterator[Lab]:
    """Build the lab with these kinds of NAT; end all that runs in it afterwards."""
    with scratch_folder() as folder, ExitStack() as cleanup:
        folder.chmod(0o755)  # the relay's database runs under another account
        yield Lab(home, away, folder, cleanup)


def pair(inviter: Device, new: Device, *flags: str) -> None:
    """Let a new device join by a code, with these options of `join`, and start it."""
    answer = inviter.api.request("POST", "/v1/pairing", {})
    assert answer.status in (200, 201), answer
    code = answer.document["code"]
    new.command("join", code, "--name", new.home.name, "--key-file", *flags)
    new.start()


def link_of(device: Device, other: Device) -> str | None:
    """Return the kind of link that a device says it has with another one."""
    listed = device.api.get("/v1/devices")["items"]
    rows = (each for each in listed if each["name"] == other.home.name)
    return next((each["link"] for each in rows if each["online"]), None)


def wait_for_link(device: Device, other: Device, *kinds: str) -> None:
    """Return when two devices have a link, of one of these kinds if any are named."""

    def is_linked() -> bool:
        kind = link_of(device, other)
        return kind in kinds if kinds else kind is not None

    wait_until(is_linked, PATIENCE_SECONDS)


def wait_for_edit(writer: Device, reader: Device) -> None:
    """Write a new thought on one device; return when the other one has it."""
    key = secrets.token_hex(8)
    assert writer.api.put_node(key).status == 201
    wait_until(
        lambda: reader.api.request("GET", node_path(key)).status == 200,
        PATIENCE_SECONDS,
    )


def _end(device: Device) -> None:
    if device.process is not None:
        device.kill()


def add_relay(relay: Relay, device: Device, *others: Device) -> None:
    """Add a relay on one device; return when the others have a link with it, too."""
    device.command("relay", "add", relay.invitation)

    def is_linked(each: Device) -> bool:
        return each.api.get("/v1/status")["relay"]["state"] == "linked"

    wait_until(lambda: all(map(is_linked, (device, *others))), PATIENCE_SECONDS)


def join_circle(founder: Device, friend: Device) -> None:
    """Let a friend join a new circle by a ticket; return when both have a link."""
    founded = founder.api.request("POST", "/v1/circles", {"name": "mill", "alias": "a"})
    route = f"/v1/circles/{founded.document['id']}"
    ticket = founder.api.request("POST", f"{route}/invites", {}).document["ticket"]
    friend.command("circle", "join", ticket, "--as", "b")

    def is_linked(each: Device) -> bool:
        circle = each.api.request("GET", route).document
        return circle.get("links") == 1 and circle["in_step"]

    wait_until(lambda: is_linked(founder) and is_linked(friend))
