"""One device with its daemon, used through its commands and its API."""

import subprocess
from collections.abc import Collection, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any, Final

from bench.process import PROGRAM, DaemonProcess
from daemon.core.home.setup import initialise
from tests.support.daemons.daemons import Api, wait_until

PATIENCE_SECONDS: Final = 300.0


class SweptDevice:
    """A new person's device. Whoever starts its daemon has to stop it."""

    def __init__(self, home: Path, *, has_model: bool = False) -> None:
        self.home = home
        self.has_model = has_model
        self._running = ExitStack()
        self.phrase = initialise(home, "bench", "key-file", None).words

    def start(self, program: Sequence[str] = PROGRAM, **variables: str) -> None:
        """Start the daemon. Automatic backups are off: they would hit any step."""
        self.daemon = DaemonProcess(
            self.home,
            embeddings=self.has_model,
            program=program,
            variables={"FRACTALITY_AUTOMATIC_BACKUPS": "false", **variables},
        )
        self._running.enter_context(self.daemon)
        self.api = Api(self.daemon.port, (self.home / "token").read_text())

    def stop(self) -> None:
        """Stop the daemon, if it runs."""
        self._running.close()

    def run(self, *words: str | Path, statuses: Collection[int] = (0,)) -> str:
        """Run a command on this device; see `run_command`."""
        return run_command(self.home, *words, statuses=statuses)

    def get(self, route: str, /, **query: object) -> Any:
        return self.ask("GET", route, **query)

    def post(self, route: str, /, **document: object) -> Any:
        return self.ask("POST", route, document)

    def ask(
        self, method: str, route: str, document: object = None, /, **query: object
    ) -> Any:
        """Return the answer, decoded if it is JSON, or raise `RuntimeError`."""
        answer = self.api.request(method, route, document, query=query)
        if answer.status >= 400:
            message = f"{method} {route}: {answer.status} {answer.content!r}"
            raise RuntimeError(message)
        is_json = answer.headers.get("content-type", "").startswith("application/json")
        return answer.document if is_json else answer.content

    def key(self, path: str) -> str:
        """Return the key of the personal note with this path in the vault."""
        return str(self.get("/v1/named", name=f"notes/{path}")["keys"][0])

    def wait_until_read(self, notes: int = 1, **space: str) -> None:
        """Wait until the notes folder is in sync, with at least so many notes."""

        def is_read() -> bool:
            return any(
                (each["in_step"] or each["left_out"])
                and each["notes"] + len(each["left_out"]) >= notes
                for each in self.get("/v1/notes-folders", **space)["items"]
            )

        wait_until(is_read, PATIENCE_SECONDS)


def run_command(
    home: Path, *words: str | Path, typed: str = "", statuses: Collection[int] = (0,)
) -> str:
    """Return a command's output; raise `RuntimeError` for another exit status."""
    done = subprocess.run(
        (*PROGRAM, "--home", home, *words),
        input=typed,
        capture_output=True,
        text=True,
        check=False,
        timeout=PATIENCE_SECONDS,
    )
    if done.returncode not in statuses:
        message = f"exit status {done.returncode}: {done.stderr or done.stdout}"
        raise RuntimeError(message)
    return done.stdout
