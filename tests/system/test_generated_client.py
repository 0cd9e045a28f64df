"""A client that openapi-python-client makes from the OpenAPI document."""

import importlib
import io
import json
import subprocess
import sys

from daemon.api.routes import ROUTES


def test_it_has_all_operations_and_they_work(api, tmp_path, monkeypatch):
    """Those that send or get texts, lines and files are there, too."""
    document = api.request("GET", "/v1/openapi.json").content
    (tmp_path / "openapi.json").write_bytes(document)
    (tmp_path / "settings.json").write_text('{"post_hooks": []}')
    generate = "generate --path openapi.json --config settings.json --meta none"
    subprocess.run(
        [sys.executable, "-m", "openapi_python_client", *generate.split()],
        cwd=tmp_path,
        check=True,
        capture_output=True,
    )
    monkeypatch.syspath_prepend(tmp_path)

    def part(name):
        return importlib.import_module(f"fractality_local_api_client{name}")

    operations = {
        name: part(f".api.default.{name}")
        for name in (route.handler.__name__ for route in ROUTES)
    }
    address = f"http://127.0.0.1:{api.port}"
    with part("").AuthenticatedClient(address, api.token) as client:

        def call(operation, *path, send=None, **query):
            if send is not None:
                query["body"] = part(".types").File(io.BytesIO(send))
            return operations[operation].sync(*path, client=client, **query)

        mill = b'{"op": "put_node", "key": "mill", "label": "Mill"}\n'
        done = call("post_batch", send=mill).payload.read()
        call("put_body", "mill", send="It turns 💧".encode())
        text = call("get_body", "mill")
        attached = call("post_attached", "mill", send=b"a roof", name="roof.txt")
        file = call("get_file", attached.hash_).payload.read()
        export = call("get_export").payload.read()
        renamed = export.replace(b'"mill"', b'"weir"')
        imported = call("post_import", send=renamed).payload.read()

    assert json.loads(done.splitlines()[-1])["done"]
    assert (text, file) == ("It turns 💧", b"a roof")
    assert json.loads(imported.splitlines()[-1])["done"]
    assert api.get("/v1/nodes/weir")["label"] == "Mill"
