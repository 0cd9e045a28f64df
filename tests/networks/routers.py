"""Home routers: NAT and a firewall by nftables, mapped ports by a real miniupnpd."""

import re
import signal
from contextlib import ExitStack
from pathlib import Path
from typing import Final, Literal

from tests.networks.machines import PEER_PORT, Machine
from tests.support.daemons.daemons import wait_until

type Nat = Literal["cone", "sym"]
"""`cone` keeps ports and lets in only answers; `sym` takes a port for each peer."""

INTERNET: Final = "11.22.33"
"""Exists only inside the lab. Programs know that a range for examples is not public."""

# Without the drop in `input`, an early packet from outside takes the port in conntrack,
# and a cone acts like a symmetric NAT. miniupnpd needs its chains before it starts.
_RULES: Final = """
table inet filter {
    chain input { type filter hook input priority 0
        iifname "wan" meta l4proto { tcp, udp } drop; }
    chain forward { type filter hook forward priority 0; policy drop
        iifname "lan" accept; ct state established,related accept
        ct status dnat accept; }
    chain prerouting { type nat hook prerouting priority -100
        jump by_hand; jump prerouting_miniupnpd; }
    chain postrouting { type nat hook postrouting priority 100
        meta nfproto ipv4 oifname "wan" masquerade %s; }
    chain by_hand {}
    chain miniupnpd {}
    chain prerouting_miniupnpd {}
    chain postrouting_miniupnpd {}
}
"""
_MINIUPNPD: Final = """
ext_ifname=wan
listening_ip=lan
ipv6_disable=yes
enable_natpmp={ports}
enable_upnp={upnp}
secure_mode=yes
min_lifetime=2
uuid=00000000-0000-4000-8000-00000000000{number}
allow 1024-65535 192.168.0.0/16 1024-65535
deny 0-65535 0.0.0.0/0 0-65535
"""


class Router(Machine):
    """The router of home `number`, whose network is 192.168.`number`.0/24."""

    def __init__(self, number: int, nat: Nat, folder: Path, cleanup: ExitStack) -> None:
        super().__init__(f"router{number}", cleanup)
        self.number = number
        self.inner = f"192.168.{number}.1"
        self.outer = f"{INTERNET}.{number}"
        self.miniupnpd = None
        self._folder = folder
        self.set("ipv4/ip_forward", 1)
        self.set("ipv6/conf/all/forwarding", 1)
        self.nft(_RULES % ("random" if nat == "sym" else ""))

    def restart_mapping(self) -> None:
        """End miniupnpd and forget its mappings, as a power cut would."""
        self.miniupnpd.kill()
        self.miniupnpd.wait()
        self.nft("flush chain inet filter prerouting_miniupnpd")
        self._start_miniupnpd()

    def forward(self, to: str, outer_port: int = PEER_PORT) -> str:
        """Forward a TCP port to the peer port at `to`; return the outer address."""
        self.nft(
            f"add rule inet filter by_hand iifname wan tcp dport {outer_port}"
            f" dnat ip to {to}:{PEER_PORT}"
        )
        return f"{self.outer}:{outer_port}"

    def renumber(self, outer: str) -> None:
        """Get another outer address, as from a provider at night."""
        self.outer = outer
        self.ip(
            "address flush dev wan scope global",
            f"address add {outer}/24 dev wan",
            f"route replace default via {INTERNET}.254 dev wan onlink",
        )
        self.run("conntrack", "--flush")
        if self.miniupnpd is not None:
            self.miniupnpd.send_signal(signal.SIGUSR1)  # as a router's firmware does

    def map_ports(self, protocol: Literal["pcp", "nat-pmp", "upnp"]) -> None:
        """Start miniupnpd, and let it be heard by one protocol alone."""
        is_upnp = protocol == "upnp"
        if not is_upnp:  # one setting is for both; the first byte tells them apart
            self.nft(f"""table inet one_protocol {{
                chain input {{ type filter hook input priority 0
                    udp dport 5351 @th,64,8 {0 if protocol == "pcp" else 2} drop; }}
            }}""")
        (self._folder / f"{self.name}.conf").write_text(
            _MINIUPNPD.format(
                ports="no" if is_upnp else "yes",
                upnp="yes" if is_upnp else "no",
                number=self.number,
            )
        )
        self._start_miniupnpd()

    def _start_miniupnpd(self) -> None:
        settings = self._folder / f"{self.name}.conf"
        log, pid = settings.with_suffix(".log"), settings.with_suffix(".pid")
        pid.unlink(missing_ok=True)
        self.miniupnpd = self.spawn(
            "miniupnpd", "-d", "-f", str(settings), "-P", str(pid), log=log
        )
        wait_until(lambda: bool(self.run("ss", "-Huln")), 20)

    def mapped(self, protocol: str = "tcp") -> dict[int, str]:
        """Return where miniupnpd leads each outer port."""
        rules = self.run("nft", "list chain inet filter prerouting_miniupnpd")
        number = {"tcp": "0x6", "udp": "0x11"}[protocol]
        found = re.findall(
            rf"(?:{protocol}|{number}) .*dport (\d+) .*dnat ip to (\S+)", rules
        )
        return {int(port): inner for port, inner in found}
