"""Problems are settled by buttons."""

import re
import shutil
from itertools import cycle
from typing import get_args

import pytest
from playwright.sync_api import expect

from daemon.system.attention import AttentionKind
from tests.architecture.test_messages import Sources
from tests.page.test_spaces import check, press
from tests.support.daemons.browser import (
    keep_picture,
    open_address,
    open_settings,
    signed_in,
)
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.households import (
    files_of,
    household,
    run,
    save,
    share,
    start,
    vault,
    wait_calm,
    wait_node,
    wait_role,
)
from tests.support.daemons.spaces import in_space, join_space, new_space

COMMAND = re.compile(
    r"\bfractality [a-z-]|[ '„]--[a-z]|\b(sudo|sysctl|systemctl|pip)\b"
)
READ_ADVICE = """async (buttons) => {
    const read = [];
    for (const button of buttons) {
        await button.click();
        const dialog = document.querySelector("dialog");
        read.push(dialog.textContent);
        await dialog.querySelector("button").click();
    }
    return read;
}"""
BUTTONS = {
    "attention.edit_moved_out": 2,
    "attention.conflict_not_shared": 2,
    "attention.erased_while_moved": 1,
    "attention.not_shared": 1,
    "attention.saved_after_move": 1,
}
"""Conflicts that the home screen lacks. A second button opens the trash."""
NOT_AT_HOME = [
    {"space": None, "level": "notice", "kind": "conflict", "subject": "Roof.md"}
    | {"cause": "it moved", "fix": "Look at it."}
    | {
        "messages": {
            "cause": {"code": code, "text": "it moved", "values": {}},
            "fix": {"code": f"{code}.fix", "text": "Look at it.", "values": {}},
        }
    }
    for code in BUTTONS
]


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


def test_a_restore_leaves_one_entry_with_one_action(browser, house):
    """It asks where the vault goes, and the shared folder follows."""
    ada, files = (
        house.first("ada"),
        {"Diary.md": "Mine.\n", "family/Roof.md": "Ours.\n"},
    )
    save(ada, files)
    house.keep_vaults(ada)
    share(ada)
    (stick := house.folder / "stick").mkdir()
    run(ada, "relay", "add", stick, "--all-spaces")
    run(ada, "backup", house.folder / "backup")
    ada.stop()
    shutil.rmtree(vault(ada))
    shutil.rmtree(stick)
    new = house.regained("new", "ada", "restore", house.folder / "backup")

    with signed_in(browser, new.api) as page:
        open_settings(page, "Devices")
        entries = page.locator(".attention > div")
        expect(entries).to_have_text([re.compile(r"since the restore. Resume$")])
        check(page, "restored")
        press(page, "Resume")
        dialog = page.get_by_role("dialog")
        expect(dialog).to_contain_text(f"{vault(ada)} is not on this computer")
        dialog.get_by_role("textbox").fill(str(vault(new)))
        check(page, "restored-place")
        dialog.get_by_role("button", name="Resume").click()
        expect(dialog).to_contain_text(f"{stick} is not on this computer")
        press(page, "Stop using this folder")

        expect(entries.filter(has_text="restore")).to_have_count(0)
        wait_until(lambda: files_of(new) == files)


@pytest.fixture(scope="module")
def entries():
    """An entry for each message that names a command, of all kinds in turn."""
    found, kinds = [], cycle(get_args(AttentionKind.__value__))
    for code, (text, *_) in Sources().templates().items():
        if COMMAND.search(text):
            values = dict.fromkeys(re.findall(r"\{(\w+)", text), "x")
            message = {"code": code, "text": text, "values": values}
            about = {"space": None, "level": "problem", "kind": next(kinds)}
            said = {"subject": code, "cause": text, "fix": text}
            found += [about | said | {"messages": {"cause": message, "fix": message}}]
    assert {each["kind"] for each in found} == {*get_args(AttentionKind.__value__)}
    return found


@pytest.mark.parametrize(
    ("locale", "advice"), [("en-GB", "What to do"), ("de-DE", "Was zu tun ist")]
)
def test_each_entry_has_a_button_and_no_command(browser, api, entries, locale, advice):
    """Nor has the advice behind its button. No button leads to an empty screen."""
    with signed_in(browser, api, locale=locale) as page:
        page.route(
            "**/v1/attention", lambda route: route.fulfill(json={"items": entries})
        )
        open_address(page, f"http://127.0.0.1:{api.port}/#/settings/devices")
        shown = page.locator(".attention > div:has(button)")
        expect(shown).to_have_count(len(entries))
        advised = page.get_by_role("button", name=advice).evaluate_all(READ_ADVICE)

        assert advised
        assert [*filter(COMMAND.search, shown.all_inner_texts() + advised)] == []

        page.route("**/v1/attention", lambda e: e.fulfill(json={"items": NOT_AT_HOME}))
        page.reload()
        reminder = page.locator("a.fact-reminder")
        expect(reminder).to_have_attribute("href", re.compile("#/settings/devices$"))
        expect(shown).to_have_count(len(NOT_AT_HOME))
        for line, count in zip(shown.all(), BUTTONS.values(), strict=True):
            line.get_by_role("button", name=advice).click()
            expect(page.get_by_role("dialog").get_by_role("button")).to_have_count(
                count
            )
            keep_picture(page, f"advice-{count}")
            page.keyboard.press("Escape")
