"""With a relay and no other setting, devices meet wherever they are."""

from tests.networks.lab import Lab, wait_for_edit, wait_for_link


def test_a_laptop_that_leaves_goes_on_syncing(lab: Lab) -> None:
    """The relay was added on the desk alone; at home again, the link is direct."""
    desk, laptop = lab.desk_and_laptop()
    desk.command("relay", "add", lab.relay().invitation)
    wait_for_edit(desk, laptop)

    lab.move(laptop, lab.away)
    wait_for_edit(desk, laptop)
    wait_for_edit(laptop, desk)

    lab.move(laptop, lab.home)
    wait_for_edit(desk, laptop)
    wait_for_link(laptop, desk, "webrtc")
