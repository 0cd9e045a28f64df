"""The archive runs from any folder, on the home of an earlier installation."""

from installers.project import REPOSITORY, VERSION
from tests.packages.computers import Account, run
from tests.support.daemons.daemons import node_path, wait_until

RELEASE = REPOSITORY / ".venv/releases/dee49cae/bin/fractality"


def test_a_double_click_takes_over_from_a_running_release(unpacked, tmp_path):
    """The key and the notes stay. The release then refuses the upgraded home."""
    user = Account(tmp_path / ".local/state/fractality", tmp_path / "xdg-open")
    variables = {"HOME": tmp_path, "PATH": f"{tmp_path}:/usr/bin", "DISPLAY": ":0"}
    run(RELEASE, "init", "--key-file", "--json", env=variables)
    run("setsid", "--fork", RELEASE, "run", env=variables)
    wait_until(user.running)
    user.api.put_node("roof", "Close the roof")
    assert user.api.get("/v1/status")["version"] != VERSION

    run(unpacked / "start-fractality", env=variables)

    assert user.opened_address().startswith(user.home.as_uri())
    assert user.api.get("/v1/status")["version"] == VERSION
    assert user.api.get(node_path("roof"))["label"] == "Close the roof"
    run(unpacked / "bin/fractality", "quit", env=variables)
    assert "newer" in run(RELEASE, "run", env=variables, status=1, timeout=120)
