"""The steps of the manual work under a running systemd, typed as they are written."""

import json
import re
import shlex
import subprocess
from pathlib import Path

import pytest

from tests.support.daemons.proxies import recipe
from tests.systemd.computer import Shell

REPOSITORY = Path(__file__).parents[2]
MACHINE = "fractality --home /var/lib/fractality"
ROOTS_FILES = "find /var/lib/fractality/ -user root"
CREDENTIAL = "/etc/credstore.encrypted/fractality-store-key"
RELEASE = "179f0aa1"
STUN = """python3 -c '
import socket
asking = socket.socket(type=socket.SOCK_DGRAM)
asking.settimeout(10)
asking.sendto(bytes.fromhex("000100002112a442") + bytes(12), ("127.0.0.1", 7375))
print(asking.recv(100)[:2].hex())'"""


class Service:
    """The service of a person or of the machine, and the commands for it."""

    def __init__(self, root: Shell, scope: str) -> None:
        is_own = scope == "user"
        self.shell = root.log_in() if is_own else root
        self.program = "fractality" if is_own else MACHINE
        self.home = "~/.local/state/fractality" if is_own else "/var/lib/fractality"
        self.systemctl = f"systemctl --{scope}"
        self.flag = "" if is_own else "--system"
        self.words = self.shell.json(f"{self.program} init")["words"]

    def __call__(self, words: str) -> str:
        return self.shell(f"{self.program} {words}")

    def install(self) -> str:
        return self.shell(f"fractality service install {self.flag}")

    def show(self, name: str) -> str:
        return self.shell(f"{self.systemctl} show fractality --value -p {name}")

    def may_write(self, folder: str) -> bool:
        """Whether a folder is writable in what the service sees of the disks."""
        inside = f"nsenter --mount --target {self.show('MainPID')}"
        return Shell(self.shell.pid).attempt(f"{inside} touch {folder}/x")[0] == 0


@pytest.fixture(params=["user", "system"])
def service(root: Shell, request: pytest.FixtureRequest) -> Service:
    return Service(root, request.param)


def steps(page: str, heading: str) -> str:
    """Return the first block of commands under a heading of the manual."""
    section = (
        (REPOSITORY / "docs" / "reference" / page)
        .read_text()
        .split(f"# {heading}\n")[1]
    )
    return re.findall(r"(?:^    \S.*\n)+", section, re.MULTILINE)[0]


def plug_in(root: Shell, stick: str, place: str) -> None:
    """Mount a stick; a new one has an empty folder `drop`."""
    root(f"""mkdir -p {place} /tmp/empty/drop; chmod 777 /tmp/empty/drop
        [ -e /tmp/{stick} ] || mkfs.ext4 -q -d /tmp/empty /tmp/{stick} 32M
        mount -o loop /tmp/{stick} {place}""")


def test_a_person_installs_uses_and_removes_the_service(ada: Shell) -> None:
    """It comes back after a kill and after a new login; the words are in no log."""
    status, said = ada.attempt("fractality service install")
    assert status == 1
    ada(re.findall(r"Create one: (.* init)", said)[0] + " --yes")
    ada("fractality service install; fractality add 'The old mill' --key mill")

    ada("systemctl --user kill --signal KILL fractality")
    said = ada.until("fractality service status", "active (running)\nrestarts: 1")
    Shell(ada.pid)("systemctl restart user@$(id -u ada)")

    assert "The old mill" in ada.until("fractality show mill")
    # The journal of this computer is in memory, where only root reads it.
    assert "log: journalctl --user --unit fractality" in said
    log = Shell(ada.pid)("journalctl _SYSTEMD_USER_UNIT=fractality.service")
    assert " serves " in log
    assert "mill" not in log
    ada("test -e ~/.local/share/applications/fractality.desktop")
    ada("fractality service remove")
    assert ada.attempt("fractality status")[0] == 3
    assert ada("find ~/.config ~/.local/share -name 'fractality.*'") == ""


def test_the_machines_service_follows_the_manual(root: Shell) -> None:
    """Its key is in the credential, and nowhere in the home."""
    root(steps("service.md", "For the whole machine").replace("init", "init --yes"))

    status = root.json(f"{MACHINE} status")
    assert status["at_rest"]["key_source"] == "systemd-credential"
    assert "store.key" not in root("ls /var/lib/fractality/").split()
    root(f"mv {CREDENTIAL} /root")
    assert (
        "passed no credential" in root.attempt("fractality service install --system")[1]
    )
    root(f"mv /root/fractality-store-key {CREDENTIAL}")
    root(f"fractality service install --system; {MACHINE} status")
    root("fractality service remove --system; test -e /var/lib/fractality/store.db")


def test_the_machines_service_follows_its_messages(root: Shell) -> None:
    """Who begins with `install` is led to the end; their own credential is used."""
    root(f"""mkdir /etc/credstore.encrypted; head -c 32 /dev/urandom |
        systemd-creds encrypt --name=fractality-store-key - {CREDENTIAL}""")
    own = root(f"cat {CREDENTIAL}")

    said = root.attempt("fractality service install --system")[1]
    said = root(re.findall(r"Create one: (.* init)", said)[0] + " --yes")
    said = root(said.split("Start it with: ")[1])
    said = root(said.split("Run commands as root: ")[1] + " --json")

    assert "systemd-credential" in said
    assert root(f"cat {CREDENTIAL}") == own


def test_roots_commands_leave_the_home_to_the_service(root: Shell) -> None:
    """Also those that write there, while it runs and while it does not."""
    service = Service(root, "system")
    service.install()
    service("add 'The old mill'")

    for words in ("model english", "programs add reader", "backup /root/backup"):
        service(words)
        assert root(ROOTS_FILES) == ""
    root("systemctl stop fractality; rm /var/lib/fractality/lock")
    service("doctor --rebuild")

    assert root(ROOTS_FILES) == ""
    root("systemctl start fractality")
    assert "The old mill" in service("list")
    assert "service: active (running)" in service("doctor")

    root("fractality service remove --system; rm -r /var/lib/{,private/}fractality")
    root(f"rm {CREDENTIAL}; echo {service.words} | {MACHINE} restore /root/backup")
    service.install()
    assert "systemd-credential" in service("status --json")
    assert "The old mill" in service("list")


def test_what_a_release_left_behind_is_mended(root: Shell) -> None:
    """Its unit runs today's program; a home with root's files and a key file starts."""
    show = ["git", "show", f"{RELEASE}:systemd/system/fractality.service"]
    unit = subprocess.check_output(show, cwd=REPOSITORY, text=True)
    unit = unit.replace("@EXECUTABLE@", "/opt/fractality/.venv/bin/fractality")
    unit = shlex.quote(unit.replace("@HOME@", "/var/lib/fractality"))
    root(f"""{MACHINE} init --yes --key-file
        echo {unit} > /etc/systemd/system/fractality.service
        systemctl enable --now fractality; {MACHINE} add 'The old mill'
        fractality service status --system
        install -m 600 /dev/null /var/lib/fractality/config.toml""")
    assert root.attempt("systemctl restart fractality")[0] != 0

    root("fractality service install --system")

    assert "The old mill" in root(f"{MACHINE} list")


def test_a_locked_keyring_is_waited_for(root: Shell, ada: Shell) -> None:
    """The daemon says so in three places, outlives its watchdog, and then starts."""
    keyring = "systemd-run --user --unit keyring {} gnome-keyring-daemon -f -c secrets"
    unlock = keyring.format("-p StandardInput=file:/tmp/password") + " --unlock"
    ada(f"printf secret > /tmp/password; {unlock}")
    ada.until("echo x | secret-tool store --label x x x")
    assert ada.json("fractality init")["key_source"] == "keyring"
    ada("fractality service install; systemctl --user stop keyring fractality")

    ada("systemctl --user start fractality")  # as at a boot: no keyring yet
    before = ada("systemctl --user show fractality -p MainPID")
    ada(keyring.format(""))  # it is there, and locked
    ada("sleep 35")

    log = root("journalctl _SYSTEMD_USER_UNIT=fractality.service")
    assert log.count("Waiting for the keyring") == 1
    assert "Waiting for the keyring" in ada("systemctl --user status fractality")
    assert "Waiting for the keyring" in ada("fractality service status")
    assert ada.attempt("fractality status")[0] == 3
    ada(f"systemctl --user stop keyring; {unlock}")
    ada.until("fractality status")
    assert ada("systemctl --user show fractality -p MainPID") == before
    ada.until("fractality service status", "active (running)\n")

    ada(f"systemctl --user stop keyring; {keyring.format('')}")
    ada.until("busctl --user status org.freedesktop.secrets")
    assert "Waiting for the keyring" in ada("fractality service install")
    ada("fractality service remove")


@pytest.mark.parametrize("is_in_at_start", [True, False])
def test_a_stick_is_let_go_and_the_next_is_written(
    root: Shell, service: Service, *, is_in_at_start: bool
) -> None:
    """The mount point stays, as with fstab. A stop hands the last write over."""
    place = "/mnt/stick"
    plug_in(root, "first", place)
    service.install()
    service(f"relay add {place}/drop")
    service.install()  # as the manual says for the machine's service
    if not is_in_at_start:
        service.shell(f"{service.systemctl} stop fractality")
        root(f"umount {place}")
        service.install()
        plug_in(root, "first", place)
    service("add one")
    service.shell.until(f"{service.program} sync --check")

    root(f"umount {place}")
    root.until("! losetup --associated /tmp/first | grep .")
    plug_in(root, "second", place)
    service.shell.until(f"{service.program} sync --check")

    service.shell(f"{service.program} add last; {service.systemctl} stop fractality")
    assert service.show("Result") == "success"
    other = "fractality --home /tmp/other"
    root(f"echo {service.words} | {other} recover {place}/drop")
    root(f"systemd-run {other} run --no-discovery")
    assert "one" in root.until(f"{other} list", "last")


def test_a_notes_folder_is_kept_in_step(root: Shell, service: Service) -> None:
    """The service reads and writes it."""
    root("mkdir -m 777 /srv/notes; echo Hot. > /srv/notes/Tea.md")
    service.install()
    service("folder add /srv/notes")
    service.install()

    service.shell.until(f"{service.program} search Hot", "Tea")
    assert service.may_write("/srv/notes")


def test_a_server_joins_and_gets_a_public_url(root: Shell, ada: Shell) -> None:
    """With the steps of the manual; ada's service is the first device."""
    ada.json("fractality init --key-file")
    home = "~/.local/state/fractality"
    ada(f"printf 'port = 0\\npeer_port = 7400\\n' > {home}/config.toml")
    ada("fractality service install; fractality add 'The old mill'")
    ada("fractality pair > pair.log 2>&1 &")
    said = ada.until("cat pair.log", "fractality join")
    code = re.search(r"fractality join (\S+)", said)[1]
    guide = (Path(__file__).parents[2] / "docs/guide/devices.md").read_text()
    steps = re.search(r"export FRACTALITY_HOME.*?install --system", guide, re.DOTALL)[0]

    root(steps.replace("CODE", f"{code} --at 127.0.0.1:7400"))

    root.until(f"{MACHINE} list", "The old mill")
    root(f"echo {shlex.quote(recipe('toml'))} > /var/lib/fractality/config.toml")
    root("systemctl restart fractality")
    assert "https://notes.example.org/#open=" in root(f"{MACHINE} open")


def test_a_group_shares_the_notes_of_the_machines_service(root: Shell) -> None:
    """With the steps of the manual, ada and the service edit the same files."""
    service = Service(root, "system")
    service.install()

    root("export FRACTALITY_HOME=/var/lib/fractality\n" + recipe("sh", "groupadd"))

    ada = Shell(root.pid, "ada")
    ada("umask 007; mkdir /srv/notes/Own; echo Hot. > /srv/notes/Own/Tea.md")
    root.until(f"{MACHINE} search Hot", "Tea")
    note = {"folder": "notes", "name": "Drinks/Coffee", "body": "Strong.\n"}
    root(
        f'curl --fail --silent --oauth2-bearer "$({MACHINE} token)"'
        f" --json {shlex.quote(json.dumps(note))} http://127.0.0.1:7373/v1/tree/notes"
    )
    ada.until("cat /srv/notes/Drinks/Coffee.md", "Strong.")
    assert root("stat -c '%a %G' /srv/notes/Drinks/Coffee.md") == "660 notes"
    ada("echo Black. >> /srv/notes/Drinks/Coffee.md")
    root.until(f"{MACHINE} search Black", "Coffee")
    assert ada.attempt("ls /var/lib/fractality/")[0] != 0
    assert root("find /var/lib/fractality/ -type f -perm /077") == ""


def test_backups_and_embeddings_work(root: Shell, service: Service) -> None:
    """The model's process runs in the sandbox, with a low priority."""
    root("mkdir -m 777 /srv/backups")
    service.shell(
        f"echo 'backup_folder = \"/srv/backups\"' > {service.home}/config.toml"
    )
    service.install()

    service("add 'Bread from the oven'")

    service.shell.until(f"{service.program} search bakery", "Bread")
    assert int(root("ps -o ni= -p $(pgrep -f 'embedding[.]worker')")) > 0
    root.until("ls /srv/backups", "fractality-")


def test_the_sandbox_is_as_the_manual_says(root: Shell, service: Service) -> None:
    """A person's service has her rights; the machine's only what it was given."""
    root("mkdir -m 777 /srv/other /srv/drop")
    service.install()
    service("relay add /srv/drop")
    service.shell(f"{service.systemctl} stop fractality")

    service.install()

    is_own = service.flag == ""
    process = f"/proc/{service.show('MainPID')}"
    assert service.may_write("/srv/drop")
    assert service.may_write("/srv/other") == is_own
    assert ("ada" in root(f"ls {process}/root/home")) == is_own
    said = root(f"cat {process}/status {process}/limits")
    assert re.search(r"NoNewPrivs:\t1\nSeccomp:\t2", said)
    assert re.search(r"Max core file size +0 +0", said)
    assert not re.search(r"Uid:\t0", said)


def test_the_relay_follows_the_manual(root: Shell, ada: Shell) -> None:
    """It answers by TCP and UDP, and its journal has faults but not the access code."""
    root(steps("relay.md", "As a service").split("\n", 1)[1])  # all but `make`
    code = root("cat /var/lib/fractality-relay/access-code")

    ada("fractality init --yes; fractality service install; fractality add one")
    ada(f"fractality relay add 127.0.0.1:7375#{code}; fractality sync --check")
    assert root(STUN) == "0101"
    root("echo FRACTALITY_RELAY_QUOTA=none > /etc/default/fractality-relay")
    assert root.attempt("systemctl restart fractality-relay")[0] != 0

    log = root.until("journalctl --unit fractality-relay", "--quota")
    assert code not in log
