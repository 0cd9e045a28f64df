"""The steps to a new identity in docs/guide/devices.md, typed as they stand there."""

import json
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Final

from daemon.notes.folders.note_paths import STATUS_NOTE
from daemon.system.system_service.supervisor import stop_supervisor
from tests.support.daemons.daemons import PROGRAM, environment, wait_until
from tests.support.daemons.desktops import Desktop

GUIDE: Final = Path(__file__).parents[2] / "docs" / "guide" / "devices.md"
VAULT: Final = {
    "Mühle.md": b"---\ntags: [old]\n---\n![[map.png]] [[Roof]]\n",
    "Plans/Roof.md": b"Close it before the first snow.\r\n",
    "Plans/map.png": Random(1).randbytes(300_000),
}


class Computer(Desktop):
    """Has its home in the usual place, where the menu entry looks for it."""

    def __init__(self, folder: Path) -> None:
        folder.mkdir()
        super().__init__(folder)
        self.home = folder / ".local/state/fractality"
        del self.variables["FRACTALITY_HOME"]
        self.variables["PATH"] += f":{PROGRAM.parent}:{environment()['PATH']}"

    def type(self, *lines: str) -> None:
        """Run command lines in a shell, and answer yes if they ask."""
        for line in lines:
            said = subprocess.run(
                ["/bin/sh", "-c", line],
                cwd=self.folder,
                env=self.variables,
                input="y\n",
                capture_output=True,
                text=True,
                check=False,
                timeout=120,
            )
            assert said.returncode == 0, f"{line}: {said.stderr}"

    def join(self, other: Computer) -> None:
        code = other.api.request("POST", "/v1/pairing", {}).document["code"]
        port = json.loads((other.home / "run.json").read_bytes())["peer_port"]
        self.type(f"fractality join {code} --at 127.0.0.1:{port} --key-file")
        self.type("fractality open --start")

    def person(self) -> str:
        return str(self.api.get("/v1/status")["person"]["id"])

    def exported(self) -> dict[str, bytes]:
        with TemporaryDirectory() as folder:
            self.run("export", folder)
            return files_in(Path(folder))


def files_in(folder: Path) -> dict[str, bytes]:
    found = {e.relative_to(folder).as_posix(): e for e in folder.rglob("*")}
    return {
        name: each.read_bytes()
        for name, each in found.items()
        if each.is_file() and not name.startswith(".") and name != STATUS_NOTE
    }


@contextmanager
def computer_in(folder: Path) -> Iterator[Computer]:
    computer = Computer(folder)
    try:
        yield computer
    finally:
        for lock in folder.rglob("launch.lock"):
            stop_supervisor(lock.parent)


def steps() -> list[str]:
    section = GUIDE.read_text("utf-8").split("### Start a new identity")[1]
    return re.findall(r"^    (\S.*)", section.split("\n#")[0], re.MULTILINE)


def test_notes_and_attachments_reach_a_new_identity(tmp_path: Path) -> None:
    """The menu entry opens it afterwards, and the other computer can be paired."""
    with computer_in(tmp_path / "a") as desk, computer_in(tmp_path / "b") as laptop:
        vault = desk.folder / "vault"
        for name, content in VAULT.items():
            (vault / name).parent.mkdir(parents=True, exist_ok=True)
            (vault / name).write_bytes(content)
        (desk.folder / "bill.bin").write_bytes(b"\0paid")
        desk.type("fractality init --yes", "fractality open --start")
        desk.type("fractality add Bills --key bills")
        desk.type("fractality attach bill.bin --to bills")
        desk.type("fractality folder add vault", "fractality sync")
        laptop.join(desk)
        former, everything = desk.person(), desk.exported()
        assert everything.items() >= {**VAULT, "bill.bin": b"\0paid"}.items()

        desk.type(*steps())

        assert desk.click().returncode == 0
        assert desk.person() != former
        assert desk.exported() == everything
        desk.type("fractality folder add vault", "fractality sync")
        laptop.type(*(each for each in steps() if re.search(r"\b(quit|mv)\b", each)))
        laptop.join(desk)
        assert laptop.person() == desk.person()
        wait_until(lambda: laptop.exported() == everything)
        assert files_in(vault) == VAULT
