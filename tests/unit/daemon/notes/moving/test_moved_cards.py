"""The cards of canvases follow files that move, and no other byte changes."""

import json

import pytest

from daemon.notes.link_tracking.relabelling import NewLabel
from daemon.notes.link_tracking.requests import LinkRequest
from daemon.notes.moving.canvas_strings import card_strings
from tests.support.replicas.linkers import linker_of
from tests.support.replicas.mirrored import exchange, with_folders
from tests.support.replicas.moved_vaults import ask, fill, undo
from tests.support.replicas.other_files import canvas, card

BOARD = r"""{
	"nodes" : [
		{"id":"a","type":"file","file":"x/Roof.md","subpath":"#Top","x":1.50},
		{"id":"b","text":"\u00e9\ud83d\ude00\n[[Roof|it]] `[[Ro\u006ff]]`"},
		{"id":"c","type":"group","background":"x/p.png","label":"x\/Ro\u006ff.md"},
		{"id":"d","type":"file","file":"gone.md","more":{"file":"x\/Ro\u006ff.md"}}
	],
	"edges":[{"id":"e","file":"x\/Ro\u006ff.md"}]
}"""
VAULT = {"b.canvas": BOARD, "x/Roof.md": "Tiles.\n", "x/p.png": "1"}


@pytest.fixture
def devices():
    with with_folders(2) as both:
        fill(both[0], VAULT)
        exchange(*both)
        yield both


def test_cards_follow_moves_and_their_undos(devices):
    """On all devices, with no conflict copy; each move counts the canvas."""
    states = [VAULT]
    for wanted, old, new, moved in [
        ({"keys": ["x/Roof"], "name": "Attic"}, "Roof", "Attic", "x/Attic.md"),
        ({"paths": ["notes/x"], "name": "y"}, '"x/', '"y/', "y/Attic.md"),
    ]:
        assert ask(devices[0], **wanted).texts == 1
        exchange(*devices)
        board = states[-1]["b.canvas"].replace(old, new)
        states.append({"b.canvas": board, moved: "Tiles.\n", f"{moved[0]}/p.png": "1"})
        assert [each.read() for each in devices] == [states[-1]] * 2
    for state in states[1], states[0]:
        undo(devices[0])
        exchange(*devices)
        assert [each.read() for each in devices] == [state] * 2


def test_cards_follow_a_title_that_names_the_file(devices):
    """As when a note is renamed above its text."""
    one = devices[0]
    request = LinkRequest(linker_of(one.replica), one.device.now_ms, b"rename")
    new = NewLabel(request.names, request.names.node("x/Roof"), "Attic")
    assert new.give(request, one.files, with_links=True) == 1
    exchange(*devices)
    assert devices[1].read()["b.canvas"] == BOARD.replace("Roof", "Attic")


def test_a_move_merges_with_a_card_of_another_device(devices):
    """Both changes are in one canvas."""
    ask(devices[0], keys=["x/Roof"], name="Attic")
    fill(devices[1], {"b.canvas": BOARD.replace("gone.md", "other.md")})
    exchange(*devices)
    assert [*devices[0].read()] == ["b.canvas", "x/Attic.md", "x/p.png"]
    assert devices[0].read() == devices[1].read()
    cards = json.loads(devices[0].read()["b.canvas"])["nodes"]
    assert (cards[0]["file"], cards[3]["file"]) == ("x/Attic.md", "other.md")


def test_a_vault_may_be_a_subfolder(devices):
    """Its paths begin there, so they stay when the whole vault moves."""
    one, board = devices[0], canvas(card("a", type="file", file="Roof.md"))
    fill(one, {"x/c.canvas": board})
    ask(one, paths=["notes/x"], name="y")
    ask(one, keys=["x/Roof"], name="Attic")
    one.settle()
    assert one.read()["y/c.canvas"] == board.replace("Roof", "Attic")


@pytest.mark.parametrize("text", [BOARD[:-1], '"a"', "[" * 100_000, '{"a":"\\ud800"}'])
def test_what_is_no_canvas_has_no_cards(text):
    """So a move leaves it alone."""
    assert not [*card_strings(text)]
