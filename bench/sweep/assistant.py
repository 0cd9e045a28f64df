"""The steps of an assistant, which uses the tools of `fractality mcp`."""

import json
import subprocess
from functools import partial
from typing import Final

from bench.process import PROGRAM
from bench.sweep.scene import SweepScene
from bench.sweep.timing import Action, SweepStep, bulk_step, write_step

_GREETING: Final = {
    "protocolVersion": "2025-06-18",
    "capabilities": {},
    "clientInfo": {"name": "sweep", "version": "1"},
}


class SweptAssistant:
    """Speaks JSON-RPC to an MCP server that ends with the part."""

    def __init__(self, scene: SweepScene) -> None:
        self._scene = scene

    def start_step(self, name: str, **rights: object) -> SweepStep:
        """Return the step that starts a server, which gets all later calls."""
        program = f"assistant{next(self._scene.numbers)}"
        allow = partial(self._scene.device.post, "/v1/programs", name=program, **rights)
        start = partial(self._start, program)
        return bulk_step(name, start, before=allow, job=1, is_needed=True)

    def tool(self, name: str, /, **arguments: str) -> Action:
        """Return a call of a tool. Each `{n}` in its arguments becomes a new number."""

        def call() -> None:
            number = str(next(self._scene.numbers))
            given = {key: e.replace("{n}", number) for key, e in arguments.items()}
            self._ask("tools/call", {"name": name, "arguments": given})

        return call

    def _start(self, program: str) -> None:
        self._server = subprocess.Popen(
            (*PROGRAM, "--home", self._scene.device.home, "mcp", program),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            text=True,
        )
        self._scene.started.enter_context(self._server)
        self._scene.started.callback(self._server.kill)
        self._ask("initialize", _GREETING)
        self._send(method="notifications/initialized")
        self._ask("tools/list", {})

    def _ask(self, method: str, parameters: object) -> None:
        """Wait for the answer, and raise `RuntimeError` if it is an error."""
        self._send(method=method, params=parameters, id=next(self._scene.numbers))
        assert self._server.stdout is not None
        answer = json.loads(self._server.stdout.readline() or "{}")
        if "result" not in answer or answer["result"].get("isError"):
            raise RuntimeError(answer)

    def _send(self, **message: object) -> None:
        assert self._server.stdin is not None
        self._server.stdin.write(json.dumps({"jsonrpc": "2.0", **message}) + "\n")
        self._server.stdin.flush()


def steps(scene: SweepScene) -> list[SweepStep]:
    vault, assistant = scene.vault, SweptAssistant(scene)
    tool, long = assistant.tool, vault.long_note
    search, recent = tool("search", text=vault.word), tool("recent_thoughts")
    tasks = tool("search", text="task-todo:/@Ben/", syntax="operators")
    reads = {
        "search": search,
        "search, tasks": tasks,
        "search, tasks again": tasks,
        "list_folder, the largest": tool("list_folder", folder=vault.largest_folder),
        "read_thought": tool("read_thought", key="Mill 7"),
        "read_thought, the long note": tool("read_thought", key=long),
        "links, the most linked": tool("links", key=vault.linked_note),
        "recent_thoughts": recent,
    }
    writes = {
        "daily_note": tool("daily_note"),
        "create_note": tool("create_note", path="Inbox/Made {n}.md", text="[[Mill 3]]"),
        "append_text": tool("append_text", key="Mill 8", text="Line {n}."),
        "append_text, the long note": tool("append_text", key=long, text="Line {n}."),
        "set_property": tool("set_property", key="Mill 8", name="step", value="{n}"),
    }
    folders = [f"notes/{vault.largest_folder}"]
    return [
        assistant.start_step("mcp: start", write=True, replace=True),
        *(SweepStep(f"mcp: {name}", call) for name, call in reads.items()),
        *(write_step(f"mcp: {name}", call) for name, call in writes.items()),
        assistant.start_step("mcp: start, limited to a folder", folders=folders),
        SweepStep("mcp: search, limited to a folder", search),
        SweepStep("mcp: recent_thoughts, limited to a folder", recent),
    ]
