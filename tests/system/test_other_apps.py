"""The exports of other programs arrive through the API."""

import gzip
import io
import json
import zipfile

import pytest

from daemon.api.pasting import MAX_HTML_BYTES
from tests.support.daemons.daemons import node_path
from tests.support.replicas.app_exports import (
    enex,
    enex_note,
    enex_resource,
    keep_json,
    packed,
)


def imported(daemon, content, media_type, **query):
    headers = {"Content-Type": media_type}
    return daemon.api.request(
        "POST", "/v1/import", query=query, content=content, headers=headers
    ).lines


def zipped(files):
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for path, text in files.items():
            archive.writestr(path, text)
    return content.getvalue()


def test_an_attachment_of_evernote_can_be_downloaded(daemon):
    """Its bytes went to the encrypted store."""
    content = enex(enex_note("Beans", *enex_resource("bed.png", b"a picture")))

    lines = imported(daemon, content, "application/xml", format="enex", file="a.enex")

    key = next(e["item"] for e in lines if e.get("item", "").endswith("bed.png"))
    digest = daemon.api.get(node_path(key))["metadata"]["file"]["hash"]
    assert daemon.api.request("GET", f"/v1/files/{digest}").content == b"a picture"


def test_a_takeout_is_the_same_source_in_either_packing(daemon):
    """Its name has the time of the download."""
    files = {f"Takeout/Keep/{e}.json": keep_json(e, textContent=e * 9) for e in "XYZ"}
    tgz = gzip.compress(packed(files))

    first = imported(daemon, tgz, "application/gzip", format="markdown", file="1.tgz")
    again = imported(
        daemon, zipped(files), "application/zip", format="markdown", file="2.zip"
    )

    assert first[-1]["effects"] == {"new": 3}
    assert (again[-1]["source"], again[-1]["effects"]) == ("1.tgz", {})


def test_an_archive_without_notes_needs_an_option(daemon):
    """Before that, it is an error with a code, and adds no node."""
    content, query = zipped({"a.one": "PK"}), {"format": "markdown", "file": "office"}

    refused = imported(daemon, content, "application/zip", **query)
    kept = imported(daemon, content, "application/zip", as_attachments="true", **query)

    assert (refused[-1]["done"], refused[-1]["applied"]) == (False, 0)
    assert refused[-2]["problem"]["code"] == "import.no_notes"
    assert kept[-1]["effects"] == {"new": 1}


def test_a_damaged_member_is_listed_with_its_cause(daemon):
    """The other note is imported."""
    content = zipped({"good.md": "Fine", "bad.md": "Broken"}).replace(b"Bro", b"bro")

    lines = imported(daemon, content, "application/zip", format="markdown", file="z")

    problems = [(e["item"], e["problem"]["code"]) for e in lines if "problem" in e]
    assert problems == [("bad.md", "zip.file_damaged")]
    assert lines[-1]["effects"] == {"new": 1}


def test_a_textpack_without_a_folder_is_named_after_its_file(daemon):
    """The text in it has the same name in every TextBundle."""
    content = zipped({"text.md": "Socks"})

    imported(
        daemon, content, "application/zip", format="markdown", file="Trip.textpack"
    )

    assert daemon.api.get(node_path("text"))["label"] == "Trip"


@pytest.mark.parametrize(
    ("top", "info", "named"),
    [
        ("", '{"version": 2, "type": "net.daringfireball.markdown"}', None),
        ("Hike.textbundle/", '{"version": 2, "net.bear": {"pinned": 1}}', "net.bear"),
        ("", "[", "info.json"),
    ],
)
def test_the_info_of_a_textpack_is_no_attachment(daemon, top, info, named):
    """Fields of an app are named; an asset with the same name is kept."""
    files = {"info.json": info, "text.md": "Socks", "assets/info.json": "{}"}
    content = zipped({top + name: each for name, each in files.items()})

    answer = imported(
        daemon, content, "application/zip", format="markdown", file="Hike.textpack"
    )

    keys = [each["key"] for each in daemon.api.get("/v1/nodes", limit=1000)["items"]]
    infos = [each for each in keys if each.endswith("info.json")]
    assert infos
    assert all(each.endswith("assets/info.json") for each in infos)
    assert (f"{named} (1)" in str(answer)) == bool(named)
    assert "version" not in str(answer)


def test_html_is_converted_up_to_its_limit(daemon):
    """Remarks have codes, and bytes that are not UTF-8 do no harm."""

    def converted(content):
        return daemon.api.request("POST", "/v1/html-to-markdown", content=content)

    answer = json.loads(converted(b"<b>a\xff</b><img src=cid:1>").content)

    assert answer["markdown"] == "**a\ufffd**"
    assert answer["messages"]["remarks/0"]["code"] == "paste.dropped_pictures"
    assert converted(b" " * MAX_HTML_BYTES).status == 200
    assert converted(b" " * (MAX_HTML_BYTES + 1)).status == 413
    assert converted(b"<br>" * 250_001).status == 422


def test_the_answer_names_what_was_not_converted(daemon):
    """With a code, by which the web app translates it."""
    content = enex(enex_note("Poll", '<div style="--en-poll:true">Tea?</div>'))

    lines = imported(daemon, content, "application/xml", format="enex", file="b.enex")

    (remark,) = (each for each in lines if "remark" in each)
    assert remark["remark"].endswith("--en-poll (1).")
    assert "import.unconverted" in str(remark)
