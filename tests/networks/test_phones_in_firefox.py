"""The app of a phone in Debian's Firefox, which takes the certificate unchecked.

Playwright needs a build of its own, so this speaks Marionette, as geckodriver does.
"""

from contextlib import suppress
from typing import Any

import pytest

from tests.networks.lab import Lab
from tests.networks.phones import APP, Phone, phone_home
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.engines import Marionette
from tests.support.runs.requirements import require


class Firefox:
    """A running Firefox on the machine of a phone, with the app open."""

    def __init__(self, phone: Phone, lab: Lab) -> None:
        program, profile = require("firefox-esr"), lab.folder / "firefox"
        profile.mkdir(exist_ok=True)
        flags = ("--headless", "--marionette", "--profile", str(profile))
        self.process = phone.machine.spawn(
            "env", f"HOME={profile}", program, *flags, log=lab.folder / "firefox.log"
        )
        with phone.machine.inside():
            self.ask = Marionette(phone.machine.cleanup).ask
        self.ask(
            "WebDriver:NewSession",
            acceptInsecureCerts=True,
            timeouts={"implicit": 60_000},
        )
        self.ask("WebDriver:SetWindowRect", width=500, height=900)  # it has the tabs
        self.ask("WebDriver:Navigate", url=f"{APP}#/say")

    def run(self, script: str) -> Any:
        return self.ask("WebDriver:ExecuteScript", script=script, args=[], sandbox=None)

    def use(self, selector: str, keys: str = "") -> None:
        """Type into an element, or else click it."""
        (found,) = self.ask(
            "WebDriver:FindElement", using="css selector", value=selector
        ).values()
        self.ask(
            f"WebDriver:Element{'SendKeys' if keys else 'Click'}", id=found, text=keys
        )

    def wait_for(self, text: str) -> None:
        editor = "document.querySelector('.thought-text div')?.shadowRoot?.textContent"
        shown = f"return document.body.innerText + {editor}"
        with suppress(AssertionError):
            wait_until(lambda: text in self.run(shown), 60)
        assert text in self.run(shown), self.run(shown)

    def go(self, screen: str) -> None:
        self.run(f"""document.querySelector('a[href="#/{screen}"]').click()""")

    def quit(self) -> None:
        self.ask("Marionette:Quit")
        self.process.wait()


@pytest.mark.parametrize("nats", ["sym:sym"])
def test_it_pairs_catches_offline_and_links_through_the_relay(lab: Lab) -> None:
    """It is closed in flight mode, and opened again."""
    with phone_home(lab, None) as home:
        api, phone = home.desk.api, home.phone()
        home.write("bread", "Bread", "Flour\nYeast\n")
        home.relay()
        firefox = Firefox(phone, lab)
        made = api.request("POST", "/v1/phones/invitation", {"app": APP}).document
        firefox.use(".add-field input", f"{made['address']} {made['code']}")
        firefox.use(".add-field button")
        firefox.wait_for("Confirm on your computer")
        check = firefox.run("return document.querySelector('h1').innerText").replace(
            " ", ""
        )
        assert api.request("POST", "/v1/phones", {"check": check}).status == 204
        firefox.use(".say textarea")
        firefox.go("settings")
        firefox.wait_for("Stored now: 1.")
        firefox.run("return navigator.serviceWorker.ready.then(() => 1)")
        phone.fly()
        firefox.quit()

        firefox = Firefox(phone, lab)
        firefox.use(".say textarea", "In the air")
        firefox.use("#say-new")
        firefox.wait_for("1 only on this phone")
        firefox.use(".say textarea", "yeast")
        firefox.use(".say-hit")
        firefox.wait_for("Flour")
        phone.go_to(lab.home)
        firefox.go("settings")
        firefox.wait_for("Connected directly.")
        wait_until(lambda: home.labels() == ["Bread", "In the air"], 60)

        phone.go_to(lab.away)
        firefox.wait_for("Connected through your relay.")
        firefox.use(".tabs button:not([aria-expanded])")
        firefox.use("dialog input", "On the train")
        firefox.use("dialog .button-main")
        wait_until(lambda: len(home.labels()) == 3, 60)
        firefox.quit()
