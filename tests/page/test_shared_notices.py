"""The web app tells a joiner of the transfer folder, and what members have."""

from pathlib import Path

from playwright.sync_api import Browser, expect

from tests.page.test_spaces import check, open_spaces, press
from tests.support.daemons.browser import NARROW, open_settings, signed_in
from tests.support.daemons.households import household
from tests.support.daemons.spaces import in_space, new_space


def test_an_invitation_names_the_transfer_folder(
    browser: Browser, tmp_path: Path
) -> None:
    """Both sides see its name. Afterwards, not everything is only on one device."""
    folder = tmp_path / "Lab & drop"
    folder.mkdir()
    with household() as house:
        ada, bob = house.first("ada"), house.first("bob")
        space = new_space(ada)
        added = in_space(ada, space).request(
            "POST", "/v1/folders", {"path": str(folder)}
        )
        assert added.status == 201
        with (
            signed_in(browser, ada.api) as one,
            signed_in(browser, bob.api, NARROW) as two,
        ):
            open_spaces(one)
            press(one, "Invite a person")
            one.get_by_label("Their name").fill("Bob")
            with one.expect_response("**/invitations") as made:
                press(one, "Create invitation")
            expect(one.get_by_role("dialog")).to_contain_text("folder “Lab & drop”")

            open_spaces(two)
            press(two, "Paste an invitation")
            two.get_by_label("Invitation or code").fill(made.value.json()["invitation"])
            expect(two.get_by_role("dialog")).to_contain_text("folder “Lab & drop”")
            check(two, "transfer-folder")
            press(two, "Join")
            expect(one.get_by_role("dialog")).to_have_count(0)

            open_settings(one, "Devices")
            expect(one.locator(".devices h2").first).to_contain_text(
                "Your private notes are only on this device."
            )
