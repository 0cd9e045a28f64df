"""What is typed is kept, whatever happens before it is complete."""

import pytest
from playwright.sync_api import expect

from tests.page.test_unsaved import HOLDS_BACK
from tests.page.writing import choose_action, expect_body, open_note, put_note
from tests.support.daemons.browser import keep_picture, signed_in
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.households import household, save, vault, wait_calm


def test_a_blank_stays_when_another_program_saves_without_it(browser):
    """That program has read the file before, or removes blanks at the ends of lines."""
    notes = {"Space": " ", "Enter": "\n", "Paragraph": "\n\n"}
    with household() as house:
        ada = house.first("ada")
        save(ada, {f"{name}.md": "typing bread and" for name in notes})
        house.keep_vaults(ada)
        wait_calm(ada)
        keys = {e["label"]: e["key"] for e in ada.api.get("/v1/nodes")["items"]}
        with signed_in(browser, ada.api) as page:
            for name, blank in notes.items():
                file = vault(ada) / f"{name}.md"
                text = open_note(page, ada.api, keys[name])
                text.press("Control+End")
                page.keyboard.type(blank)
                wait_until(lambda f=file, b=blank: f.read_text().endswith(b))
                file.write_text("TYPING bread and")
                expect(text).to_contain_text("TYPING")
                page.keyboard.type("butter")
                expect_body(ada.api, keys[name], f"TYPING bread and{blank}butter")


@pytest.mark.parametrize("way", ["back", "unload"])
def test_a_field_is_saved_however_it_is_left(browser, api, way):
    """That holds for each kind of property, a new one, and the title."""
    put_note(api, "start", "Here")
    put_note(api, way, "Text", metadata={"state": "open", "cost": 1, "who": ["Ada"]})
    with signed_in(browser, api) as page:
        open_note(page, api, way)
        page.get_by_role("button", name="Properties").click()
        for name, typed, stored in (
            ("state", "done", "done"),
            ("cost", "12", 12),
            ("who", "Ben", ["Ada", "Ben"]),
            ("place", "place\tmill", "mill"),
            ("label", "Roof", "Roof"),
        ):
            open_note(page, api, "start")
            open_note(page, api, way)
            if name == "place":
                choose_action(page, "Add a property")
                expect(page.get_by_label("Name", exact=True)).to_be_focused()
            elif name == "label":
                page.get_by_role("button", name="Rename").press("Enter")
            else:
                page.get_by_label(name, exact=True).press("Control+a")
            for at, part in enumerate(typed.split("\t")):
                if at:
                    page.keyboard.press("Tab")
                page.keyboard.type(part)
            if way == "back":
                page.go_back()
            else:
                assert page.evaluate(HOLDS_BACK), name

            def is_stored(name=name, stored=stored):
                node = api.get(node_path(way))
                return (node | node["metadata"]).get(name) == stored

            wait_until(is_stored)
        assert api.get(node_path("start"))["metadata"] == {}


@pytest.mark.parametrize(
    "table",
    [
        "| a | b |\n| --- | --- |\n| c | d |\n| e | f |",
        "|a|b|c|\n|-|:-:|-|\n|d||f|",
        "a | b\n--- | ---\nc | d\ne | f",
    ],
    ids=["padded", "narrow", "open"],
)
def test_a_table_is_typed_by_hand(browser, api, table):
    """Enter offers an empty row, which gives way to one that is typed with its bars."""
    key = f"table{len(table)}"
    put_note(api, key, "Wood")
    with signed_in(browser, api) as page:
        open_note(page, api, key).press("Control+End")
        page.keyboard.type(f"\n\n{table}\n\nEnd")
        keep_picture(page, key)
        expect_body(api, key, f"Wood\n\n{table}\n\nEnd")
