"""A laptop on battery says in the page and in `status` why its backlog waits."""

import json
import sys
from contextlib import ExitStack

import pytest
from playwright.sync_api import expect

from tests.compat.programs import TODAY, WITH_MODEL, Program, ask
from tests.support.daemons.browser import keep_picture, signed_in
from tests.support.daemons.daemons import wait_until

UNPLUGGED = """
from fractality_client import platform
platform.is_on_battery = lambda: True
from daemon.cli import main
main()
"""


@pytest.fixture
def ending():
    with ExitStack() as stack:
        yield stack


def test_a_backlog_on_battery_says_why_it_waits(browser, tmp_path, ending):
    """With `embed_on_battery` it does not wait."""
    program, home = Program((sys.executable, "-c", UNPLUGGED)), tmp_path / "home"
    TODAY.init(home)
    daemon = program.serve(ending, home, **WITH_MODEL)
    nodes = ({"op": "put_node", "key": f"n{n}", "label": f"{n}"} for n in range(210))
    lines = "".join(f"{json.dumps(each)}\n" for each in nodes)

    with signed_in(browser, daemon.api) as page:
        kind = {"Content-Type": "application/x-ndjson"}
        ask(daemon, "POST", "/v1/batch", content=lines.encode(), headers=kind)
        card = page.get_by_role("region", name="Search by meaning")
        expect(card).to_contain_text("Paused on battery power.")
        keep_picture(page, "embedding-progress")
    assert "0 % done, waiting for mains power" in TODAY.run(home, "status").stdout

    assert daemon.stop() == 0
    daemon = program.serve(
        ending, home, **WITH_MODEL, FRACTALITY_EMBED_ON_BATTERY="true"
    )
    wait_until(lambda: not daemon.api.get("/v1/status")["embeddings"]["queued"])
