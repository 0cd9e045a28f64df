"""People in different homes connect in the browser alone."""

from playwright.sync_api import expect

from tests.networks.browsers import anywhere, press, switch_on, welcome_screen
from tests.networks.lab import Lab
from tests.networks.ntfy import URL, PublicServers
from tests.support.daemons.browser import keep_picture, open_settings, open_view
from tests.support.daemons.daemons import wait_until
from tests.support.replicas.moved_vaults import save_files


def inviter(servers: PublicServers):
    ada = servers.person("ada", servers.lab.home, is_on=False)
    ada.command("internet", "--ntfy", URL)
    return ada


def test_a_new_person_reads_a_note_after_five_actions(lab: Lab, open_app) -> None:
    """Paste, the switch, Connect, Join and the note, besides the recovery phrase."""
    servers = PublicServers(lab)
    ada, ben = inviter(servers), welcome_screen(servers.device("ben", lab.away))
    ada.command("space", "new", "family", "--as", "Ada")
    save_files(lab.folder / "family", {"Roof.md": "Of slate.\n"})
    ada.command("folder", "add", str(lab.folder / "family"), "--space", "family")
    here, there = open_app(ada), open_app(ben)
    open_settings(here, "Sharing")
    press(here, "Invite a person")
    here.get_by_label("Their name").fill("Ben")
    press(here, "Create invitation")
    invitation = anywhere(here)

    there.get_by_role("button", name="Paste an invitation").click()
    there.get_by_label("Pairing code or invitation").fill(f"Hi Ben! {invitation} Ada")
    switch_on(there)
    keep_picture(there, "internet-welcome")
    press(there, "Connect")
    expect(there.get_by_role("dialog", name="Join “family”?")).to_be_visible()
    keep_picture(there, "internet-offer")
    press(there, "Join")
    phrase = there.get_by_role("dialog").get_by_role("listitem")
    expect(phrase).to_have_count(24)
    words = phrase.all_inner_texts()
    press(there, "I have written them down")
    expect(phrase).to_have_count(0)
    for field in there.get_by_label("Word ").all():
        number = field.evaluate("field => field.labels[0].innerText").split()[1]
        field.fill(words[int(number) - 1])
    press(there, "Confirm")

    there.get_by_role("main").get_by_role("link", name="Roof").click()
    expect(there.get_by_role("textbox", name="Text")).to_have_text("Of slate.")
    expect(here.get_by_role("listitem", name="Ben")).to_contain_text("Writer")
    expect(here.get_by_role("dialog")).to_have_count(0)
    open_settings(there, "Away from home")
    expect(there.get_by_label("Connect over the internet")).to_be_checked()
    keep_picture(there, "internet-away")


def test_three_homes_form_a_circle(lab: Lab, open_app) -> None:
    """The field under Sharing takes its invitation, too."""
    servers = PublicServers(lab)
    ada, homes = inviter(servers), {"ben": lab.away, "cem": lab.add_home()}
    here = open_app(ada)
    open_view(here, "Circles")
    here.get_by_label("Circle name").fill("mill")
    press(here, "Create")
    here.get_by_role("link", name="Members").click()
    here.get_by_role("combobox").last.select_option("5")
    press(here, "Create invitation")
    invitation = anywhere(here)

    for name, home in homes.items():
        there = open_app(servers.person(name, home, is_on=False))
        open_settings(there, "Sharing")
        press(there, "Paste an invitation")
        there.get_by_label("Invitation or code").fill(invitation)
        switch_on(there)
        keep_picture(there, "internet-circle")
        press(there, "Join")
        expect(there.get_by_role("dialog")).to_have_count(0)

    wait_until(lambda: ada.api.get("/v1/circles")["items"][0]["links"] == 2, 60)
