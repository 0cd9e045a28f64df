"""One node is exported as a Markdown note."""

import io
import tarfile

from tests.support.daemons.daemons import node_path, wait_until

FILES = {
    "Plain.md": b"No line end",
    "Windows.md": b"\xef\xbb\xbf---\r\n# mine\r\nprice:  3.10\r\n---\r\n[[Plain]]\r\n",
    "Mill/Tagged.md": "---\ntags: [roof, wall]\n---\n# Dach #höhe\n".encode(),
    "Broken.md": b"---\na: [\n---\nText\n",
    "Empty.md": b"",
}


def test_a_note_has_the_bytes_of_its_file_and_of_the_export(daemon, tmp_path):
    """So has a thought without a file, whose links and name depend on other nodes."""
    api = daemon.api
    for name, content in FILES.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_bytes(content)
    api.request("POST", "/v1/notes-folders", {"path": str(tmp_path)})
    wait_until(lambda: api.get("/v1/notes-folders")["items"][0]["in_step"])
    api.put_node("n1", "Plain", metadata={"done": True})
    api.put_edge("n1", "Mill/Tagged", type="answers")

    def saved(key):
        note = api.get(node_path(key, "/markdown"))
        return note["name"], note["text"].encode()

    for name, content in FILES.items():
        assert saved(name.removesuffix(".md")) == (name.split("/")[-1], content)
    export = api.request("GET", "/v1/export", query={"format": "markdown"}).content
    name, content = saved("n1")
    with tarfile.open(fileobj=io.BytesIO(export)) as archive:
        assert archive.extractfile(name).read() == content
    assert name != "Plain.md"
    assert b"[[Tagged]]" in content
    api.put_edge("Mill/Tagged", "Plain", type="answers")
    file = tmp_path / "Mill/Tagged.md"
    wait_until(lambda: b"answers" in file.read_bytes())
    assert saved("Mill/Tagged")[1] == file.read_bytes()
    assert saved("tag:roof")[0].endswith("roof.md")
    assert api.request("GET", node_path("nobody", "/markdown")).status == 404
