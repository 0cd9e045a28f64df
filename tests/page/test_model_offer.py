"""Who has no model is offered it, in the page and in the terminal of the daemon."""

import os
import pty
import re
import select
import subprocess
import sys
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Event, Thread

import pytest
from playwright.sync_api import expect

from consensus.embedding.model_folder import find_model
from tests.support.daemons.browser import NARROW, keep_picture, signed_in
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import (
    Daemon,
    environment,
    make_home,
    wait_until,
)

HIDE_MODELS = """
from pathlib import Path
from consensus.embedding import model_folder
model_folder.BESIDE_PROGRAM = Path("/nowhere")
from daemon.cli import main
main()
"""
WITHOUT_MODEL = (sys.executable, "-c", HIDE_MODELS)
"""The program, but without the models that were installed for the tests."""
HALF = 45 * 1024 * 1024


class Hub(BaseHTTPRequestHandler):
    """Serves the English model, and pauses in the middle of it."""

    def do_GET(self):
        self.server.asked.append(self.path)
        if self.server.is_busy:
            self.send_error(429)
            return
        content = (find_model("english") / self.path.split("/", 5)[5]).read_bytes()
        self.send_response(200)
        self.end_headers()
        self.wfile.write(content[:HALF])
        if len(content) > HALF and self.server.goes_on.wait(60):
            self.wfile.write(content[HALF:])

    def log_message(self, *_):
        pass


@pytest.fixture
def hub(tmp_path):
    with ThreadingHTTPServer(("127.0.0.1", 0), Hub) as server:
        server.asked, server.is_busy, server.goes_on = [], False, Event()
        server.variables = environment(
            HOME=str(tmp_path),
            HF_ENDPOINT=f"http://127.0.0.1:{server.server_port}",
            FRACTALITY_EMBEDDINGS="true",
        )
        thread = Thread(target=server.serve_forever, args=(0.05,))
        thread.start()
        yield server
        server.goes_on.set()
        server.shutdown()
        thread.join()


@contextmanager
def serving_without_model(home, hub):
    make_home(home)
    daemon = Daemon(
        home, variables=hub.variables, program=WITHOUT_MODEL, is_forked=False
    )
    try:
        yield daemon.start("--no-discovery")
    finally:
        daemon.kill()


def test_the_page_downloads_the_model(browser, tmp_path, hub):
    """It shows a failure and the progress; then a thought is found by its meaning."""
    with (
        serving_without_model(tmp_path / "home", hub) as daemon,
        signed_in(browser, daemon.api, color_scheme="dark") as page,
    ):
        daemon.api.put_node("roof", "Rain comes through the roof")
        offer = page.get_by_role("region", name="Search by meaning")
        expect(offer).to_contain_text("91 MB from huggingface.co")
        keep_picture(page, "model-card-dark")
        assert hub.asked == []
        assert "fractality model --download english" in daemon.log
        offer.get_by_role("button", name="Not now").click()
        expect(offer).to_have_count(0)

        page.keyboard.press("/")
        hub.is_busy = True
        offer.get_by_role("button", name="Download the model").click()
        expect(offer.get_by_role("alert")).to_contain_text("try again later")
        keep_picture(page, "model-failed-dark")
        hub.is_busy = False
        offer.get_by_role("button", name="Download the model").click()
        expect(offer).to_contain_text("48 of 91 MB")
        page.emulate_media(color_scheme="light")
        page.set_viewport_size({"width": NARROW[0], "height": NARROW[1]})
        keep_picture(page, "model-progress-light")
        hub.goes_on.set()
        expect(page.get_by_text("The model is installed.")).to_be_visible()

        wait_until(lambda: daemon.api.get("/v1/search", q="leaking ceiling")["items"])
    assert (tmp_path / ".local/share/fractality/models/english").is_dir()


def test_a_download_does_not_keep_the_daemon_from_stopping(tmp_path, hub):
    """A hub may be silent for long."""
    make_home(tmp_path / "home")
    daemon = Daemon(
        tmp_path / "home",
        variables=hub.variables,
        program=WITHOUT_MODEL,
        is_forked=False,
    ).start("--no-discovery")
    daemon.api.request("POST", "/v1/models/english/download")
    wait_until(lambda: daemon.api.get("/v1/models")["items"][0]["downloaded"] > HALF)

    assert daemon.stop() == 0


def test_the_terminal_downloads_the_model_after_a_yes(tmp_path, hub):
    """The daemon serves meanwhile, and what was typed before is no answer."""
    make_home(tmp_path / "home")
    ours, theirs = pty.openpty()
    os.write(ours, b"y\n")
    run = ("--home", tmp_path / "home", "run", "--port", "0", "--no-discovery")
    shown = b""

    def read_until(pattern):
        nonlocal shown
        while not re.search(pattern, shown):
            assert select.select([ours], [], [], 60)[0], shown
            shown += os.read(ours, 4096)

    with subprocess.Popen(
        ["setsid", "--ctty", *WITHOUT_MODEL, *run],
        stdin=theirs,
        stdout=theirs,
        stderr=theirs,
        env=hub.variables,
    ) as process:
        try:
            read_until(rb"(?s) serves .*type y and Enter.*english\r\n")
            assert not select.select([ours], [], [], 0.5)[0]
            assert hub.asked == []
            os.write(ours, b"y\n")
            read_until(b"48 of 91 MB")
            hub.goes_on.set()
            read_until(b"Search by meaning is on")
        finally:
            process.kill()
            os.close(ours)
            os.close(theirs)


def test_the_model_for_the_language_of_the_notes_is_offered(browser, tmp_path, hub):
    """As soon as their folder is read. Accepting it changes the setting."""
    vault, hub.is_busy = tmp_path / "vault", True
    vault.mkdir()
    for name in "abc":
        (vault / f"{name}.md").write_text("Der Zug ist nicht da.")
    with (
        serving_without_model(tmp_path / "home", hub) as daemon,
        signed_in(browser, daemon.api) as page,
    ):
        offer, line = (
            page.get_by_role("region", name="Search by meaning"),
            CommandLine(daemon.home),
        )
        expect(offer).to_contain_text("91 MB")
        line.run("folder", "add", str(vault))
        expect(offer).to_contain_text("223 MB")
        assert "model granite" in line.run("status").stderr
        assert hub.asked == []

        offer.get_by_role("button", name="Download the model").click()

        expect(offer.get_by_role("alert")).to_contain_text("try again later")
        assert "granite" in hub.asked[0]
        assert "granite" in (daemon.home / "config.toml").read_text()


def test_without_notes_the_language_of_the_browser_counts(browser, tmp_path, hub):
    """For the first offer, and for the form of a new circle."""
    with (
        serving_without_model(tmp_path / "home", hub) as daemon,
        signed_in(browser, daemon.api, locale="ru-RU") as page,
    ):
        offer = page.get_by_role("region", name="Search by meaning")
        expect(offer).to_contain_text("223 MB")
        page.get_by_role("link", name="Circles").click()
        expect(page.get_by_role("radio", name="Another language")).to_be_checked()
        keep_picture(page, "circle-language-other")
        page.get_by_role("radio", name="English").check()
        expect(page.get_by_role("radio", name="Very similar posts")).to_be_checked()
        keep_picture(page, "circle-language-english")


def test_a_working_model_stays_until_the_better_one_is_there(browser, tmp_path, hub):
    """A failed download changes no setting, and a declined offer does not return."""
    models, hub.is_busy = tmp_path / ".local/share/fractality/models", True
    models.mkdir(parents=True)
    (models / "english").symlink_to(find_model("english"))
    with (
        serving_without_model(tmp_path / "home", hub) as daemon,
        signed_in(browser, daemon.api) as page,
    ):
        for name in "abc":
            daemon.api.put_node(name, name)
            text = "Свёклу тушат отдельно.".encode()
            daemon.api.request("PUT", f"/v1/nodes/{name}/body", content=text)
        offer = page.get_by_role("region", name="Search by meaning")
        expect(offer).to_contain_text("not in English")
        keep_picture(page, "model-for-language")

        offer.get_by_role("button", name="Download the model").click()

        expect(offer.get_by_role("alert")).to_contain_text("try again later")
        assert daemon.api.get("/v1/models")["items"][0]["is_wanted"]
        offer.get_by_role("button", name="Not now").click()
        expect(offer).to_have_count(0)
        (models / "granite").symlink_to(find_model("granite"))
        daemon.api.request("POST", "/v1/models/granite/download?use=true")
        wait_until(lambda: daemon.api.get("/v1/models")["items"][2]["is_wanted"])


def test_after_a_failed_download_the_status_names_the_chosen_model(tmp_path, hub):
    """It does not ask for the model that the person has just turned down."""
    hub.is_busy = True
    with serving_without_model(tmp_path / "home", hub) as daemon:
        daemon.api.request("POST", "/v1/models/granite/download?use=true")
        wait_until(lambda: daemon.api.get("/v1/models")["items"][2]["cause"])

        assert "'granite'" in daemon.api.get("/v1/status")["embeddings"]["cause"]
