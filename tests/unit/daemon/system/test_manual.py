"""The manual's site has every page, and no link that leads nowhere."""

import json
import posixpath
import re
from pathlib import Path

import pytest

from daemon.system.manual import site
from daemon.system.manual.pages import find_page, page_names
from fractality.launcher import PACKAGES
from fractality_client import platform
from tests.support.daemons.command_line import CommandLine

REPOSITORY = Path(__file__).parents[4]


@pytest.fixture(scope="module")
def files():
    return site.site_files()


def test_links_and_results_lead_to_files_and_headings(files):
    """Pictures and scripts, too. Nothing is loaded from the web."""
    pages = {name: files[name].decode() for name in files if name.endswith(".html")}
    sections = json.loads(files["sections.js"].partition(b"=")[2].rstrip(b";\n"))
    links = {("index.html", address) for address, *_ in sections}
    for name, text in pages.items():
        found = re.findall(r'(?:href="(?![a-z]+:)|src=")([^"]*)"', text)
        links |= {(name, address) for address in found}

    assert {f"{each}.html" for each in page_names()} < pages.keys()
    assert any(address.endswith(".png") for _, address in links)
    for name, address in links:
        path, _, anchor = address.partition("#")
        target = posixpath.normpath(posixpath.join(posixpath.dirname(name), path))
        target = target if path else name
        assert target in files, (name, address)
        assert not anchor or f' id="{anchor}"' in pages[target], (name, address)


def test_a_link_out_of_the_manual_names_its_file(monkeypatch):
    """The wheel has no protocol page. HTML stays text."""
    source = (
        "# A\n<!-- note -->\n\n[The format](../protocol/sync.md#frames), <b>x</b>\n"
    )
    monkeypatch.setattr(site, "markdown_of", lambda _: source)

    page = site.site_files()["guide/troubleshooting.html"].decode()

    shown = "The format (docs/protocol/sync.md in the source code), &lt;b&gt;x"
    assert f'<h1 id="a">A</h1>\n<p>{shown}' in page


def test_messages_name_pages_that_exist():
    """In the program, the web app, the units and the manual itself."""
    patterns = [f"{each}/**/*.py" for each in PACKAGES]
    patterns += "page/src/texts/*.ts", "systemd/*/*", "docs/*/*.md", "*.md"
    texts = (f.read_text("utf-8") for e in patterns for f in REPOSITORY.glob(e))
    naming = re.compile(r"['`„]fractality manual ([a-z/-]+)['`“]")
    named = {name for text in texts for name in naming.findall(text)}

    assert "relay" in named
    assert [name for name in named if find_page(name) is None] == []


def test_without_a_browser_the_page_is_printed(tmp_path, monkeypatch):
    """No home is needed, and a wrong name lists the right ones."""
    monkeypatch.setattr(platform, "file_opener", lambda _: None)
    line = CommandLine(tmp_path / "home")

    assert line.run("manual", "Troubleshooting").output.startswith("# Troubleshooting")
    assert line.json("manual", "docs/reference/api.md")["page"] == "reference/api"
    refused = line.run("manual", "../../README")
    assert (refused.exit_code, "troubleshooting" in refused.output) == (2, True)
    assert [*tmp_path.iterdir()] == []


def test_a_browser_gets_the_page_as_a_file(tmp_path, monkeypatch):
    """With the other pages beside it."""
    opened = []
    monkeypatch.setattr(platform, "models_folder", lambda _: tmp_path / "models")
    monkeypatch.setattr(
        platform, "file_opener", lambda _: lambda e: not opened.append(e)
    )

    said = CommandLine(tmp_path / "home").run("manual", "reference/api").output

    assert opened == [tmp_path / "manual" / "reference" / "api.html"]
    assert opened[0].as_uri() in said
    assert b"</article>" in (tmp_path / "manual" / "index.html").read_bytes()
