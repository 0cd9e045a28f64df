"""Problems of a shared space are settled by buttons."""

import pytest

from tests.support.daemons.browser import keep_picture, open_settings, signed_in
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.households import (
    household,
    run,
    start,
    wait_calm,
    wait_node,
    wait_role,
)
from tests.support.daemons.spaces import in_space, join_space, new_space


@pytest.fixture
def house():
    with household() as made:
        yield made


def choose_remedy(page, name, typed=None):
    open_settings(page, "Devices")
    page.get_by_role("button", name=name).first.click()
    dialog = page.get_by_role("dialog")
    if typed:
        dialog.get_by_role("textbox").fill(typed)
    keep_picture(page, f"remedy-{name}")
    dialog.get_by_role("button", name=name).click()


def test_a_new_reader_discards_unsent_changes(browser, house):
    """The device then gets its new role."""
    ada, bob = house.first("ada"), house.first("bob")
    space = new_space(ada)
    join_space(ada, space, bob, "Bob")
    wait_calm(ada, bob)
    ada.stop()
    in_space(bob, space).put_node("late")
    bob.stop()
    run(start(ada), "space", "role", "family", "Bob", "reader")
    start(bob)
    wait_until(lambda: "reader_unsent" in str(bob.api.get("/v1/attention")))

    with signed_in(browser, bob.api) as page:
        choose_remedy(page, "Discard")
        wait_role(bob, space, "reader")


def test_the_phrase_recovers_the_space_of_a_lost_device(browser, house):
    """No other device of the person is in that space."""
    ada, lost = house.first("ada"), house.first("bob")
    desk, space = house.further(lost, "desk"), new_space(ada)
    join_space(ada, space, lost, "Bob").put_node("plan")
    wait_calm(ada, lost, desk)
    run(desk, "space", "leave", "family", "--yes")
    wait_calm(ada, lost, desk)
    lost.kill()
    run(desk, "revoke", "laptop", "--yes")

    with signed_in(browser, desk.api) as page:
        choose_remedy(page, "Recover", house.words["bob"])
        wait_node(desk, space, "plan")
