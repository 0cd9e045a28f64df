"""The manual's relay with Caddy gets a certificate by ACME, and serves the app.

The computer has only loopback. Pebble takes the place of Let's Encrypt, and checks the
DNS name at the real ports. Installing packages is left out: it needs a network.
"""

import json
import re

from tests.support.relay.recipe import NAME, recipe_step
from tests.systemd.computer import Shell

PEBBLE = {
    "listenAddress": "127.0.0.1:14000",
    "managementListenAddress": "127.0.0.1:15000",
    "certificate": "/srv/pebble/certificate.pem",
    "privateKey": "/srv/pebble/key.pem",
    "httpPort": 80,
    "tlsPort": 443,
}
LOCAL_AUTHORITY = """{
    acme_ca https://127.0.0.1:14000/dir
    acme_ca_root /srv/pebble/certificate.pem
    skip_install_trust
}
"""


def start_authority(root: Shell) -> None:
    """Run Pebble, and let the computer trust what it signs."""
    root(f"""echo '127.0.0.1 localhost {NAME}' > /etc/hosts
        mkdir -p /srv/pebble; cd /srv/pebble
        openssl req -x509 -newkey rsa:2048 -noenc -keyout key.pem -out certificate.pem \
            -subj /CN=pebble -addext subjectAltName=IP:127.0.0.1
        echo '{json.dumps({"pebble": PEBBLE})}' > config.json
        systemd-run --setenv PEBBLE_VA_NOSLEEP=1 --setenv PEBBLE_WFE_NONCEREJECT=0 \
            pebble -config /srv/pebble/config.json""")
    root.until("""curl --fail --silent --cacert /srv/pebble/certificate.pem \
        https://127.0.0.1:15000/roots/0 >> /etc/ssl/certs/ca-certificates.crt""")


def follow_the_recipe(root: Shell, ada: Shell) -> None:
    start_authority(root)
    writing = "/etc/caddy/Caddyfile <<END\n"
    printed = root(recipe_step(3).replace(writing, writing + LOCAL_AUTHORITY))
    root.until(f"curl --fail --silent https://{NAME}/healthz", "answers")

    ada("echo y | fractality init; fractality service install")
    ada(f"{printed.splitlines()[-1]}; fractality sync --check")
    ada("(echo y | fractality phone add) &> said &")
    said = ada.until("cat said", ":7374")

    assert f"https://{NAME}/app/" in said
    assert re.search(r":7374 \w{4}-", said)
    assert "<title>Fractality" in root(f"curl --location --silent https://{NAME}/app")
    assert root.attempt(f"curl --fail --silent https://{NAME}/metrics")[0] == 22

    ada(f"fractality circle found Park --guests --open-at {printed.split()[-1]}")
    link = re.search(
        rf"https://{NAME}/round/\S+", ada("fractality guests open --access link")
    )[0]
    root.until(f"curl --fail --silent {link}", "<title>")
    root.until(f"curl --fail --silent {link.replace('/round/', '/v1/rounds/')}", "Park")


def test_a_relay_behind_caddy_follows_the_manual(root: Shell, ada: Shell) -> None:
    """A device adds the relay with the printed command, and finds the app there."""
    root("""cp /.given/systemd/system/caddy.service /usr/lib/systemd/system
        echo '[Unit]' > /usr/lib/systemd/system/network-online.target
        install -d -o caddy /var/lib/caddy""")

    follow_the_recipe(root, ada)
