"""The .deb with GNOME's keyring, on a computer with two accounts."""

import json
import shlex

import pytest

from tests.systemd.computer import booted

PACKAGED = "/usr/bin/fractality"
START = f"{PACKAGED} open --start --no-browser"
RESET = f"{PACKAGED} passphrase --reset --keyring"


def new_keyring(user):
    """Give an account an empty keyring, as after a reset of its password."""
    user.attempt("systemctl --user stop keyring")
    user("rm -rf .local/share/keyrings; printf secret > password")
    user(
        "systemd-run --user --unit keyring -p StandardInput=file:$HOME/password"
        " gnome-keyring-daemon --foreground --components secrets --unlock"
    )
    user.until("echo x | secret-tool store --label x x x")


def new_home(user, note):
    """Start a home whose key is in the keyring, and return its recovery phrase."""
    new_keyring(user)
    made = user.json(f"{PACKAGED} init")
    assert made["key_source"] == "keyring"
    user(f"{START}; {PACKAGED} add {note}")
    return made["words"]


def reset_on_the_lock_screen(user, phrase):
    """Send the requests of the lock screen, and return the last status."""
    port = json.loads(user("cat .local/state/fractality/run.json"))["port"]

    def post(path, document, options=""):
        body = shlex.quote(json.dumps(document))
        return user(f"curl -s --json {body} {options} http://127.0.0.1:{port}{path}")

    code = user.json(f"{PACKAGED} open")["address"].rpartition("=")[2]
    token = json.loads(post("/v1/sessions/redeem", {"code": code}))["token"]
    options = f"--oauth2-bearer {token} -o /dev/null -w '%{{http_code}}'"
    return int(post("/v1/setup/reset", {"words": phrase}, options))


@pytest.fixture
def users(packages, tmp_path):
    with booted(tmp_path) as root:
        root(f"dpkg --install /opt/fractality/dist/{packages.deb.name}")
        root("useradd --create-home ben")
        yield root.log_in(), root.log_in("ben")


def test_the_phrase_opens_a_home_whose_keyring_was_reset(users):
    """One uses the lock screen, and one the command. Another's phrase is refused."""
    ada, ben = users
    her_phrase, his_phrase = new_home(ada, "Roof"), new_home(ben, "Wheel")
    for user in users:
        user(f"{PACKAGED} quit")
        new_keyring(user)

    ada(START)
    assert ada.attempt(f"{PACKAGED} list")[0] != 0
    assert reset_on_the_lock_screen(ada, his_phrase) == 422
    assert reset_on_the_lock_screen(ada, her_phrase) == 204
    ada.until(f"{PACKAGED} list", "Roof")

    assert ben.attempt(f"echo {her_phrase} | {RESET}")[0] != 0
    assert "in the keyring again" in ben(f"echo {his_phrase} | {RESET}")

    ada(f"{PACKAGED} quit; {START}")
    ben(START)
    notes = [user(f"{PACKAGED} list") for user in users]
    assert [("Roof" in e, "Wheel" in e) for e in notes] == [
        (True, False),
        (False, True),
    ]
