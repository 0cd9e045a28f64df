"""People who change the pictures and canvases of folders, beside their notes."""

import json
import re

_TOKEN = re.compile(r"<\d+>")
_PLACES = ("files/a", "files/b", "files/sub/a", "files/sub/c")


def card(key, **fields):
    """Return a card of a canvas."""
    place = {"x": 0, "y": 0, "width": 250, "height": 60}
    return {"id": key, "type": "text", "text": key} | place | fields


def canvas(*cards, edges=()):
    """Return the text of a canvas."""
    return json.dumps({"nodes": cards, "edges": edges})


def only_notes(files):
    """Return those of some files that are visible notes."""
    return {
        at: e for at, e in files.items() if at.endswith(".md") and "/." not in f"/{at}"
    }


class OtherFiles:
    """Each picture and each card has a token, which stays until somebody removes it."""

    def __init__(self):
        self.count = 0
        self.wanted = set()

    def fill(self, folder):
        """Make a canvas and some pictures, two of them equal."""
        self._save(folder / "files/a.canvas", canvas(card(self._token())))
        self._save(folder / "files/a.png", self._token())
        for name in ("b", "sub/a"):
            self._save(folder / f"files/{name}.png", "equal")

    def act(self, folder, dice):
        """Make, edit, rename or delete one file."""
        found = sorted(e for e in folder.glob("files/**/[!.]*") if e.is_file())
        act = dice.choice(("new", "edit", "edit", "edit", "edit", "move", "delete"))
        if act == "new" or not found:
            path = folder / f"{dice.choice(_PLACES)}.{dice.choice(('png', 'canvas'))}"
            self._edit(path, dice)
            return
        path = dice.choice(found)
        to = folder / f"{dice.choice(_PLACES)}{path.suffix}"
        if act == "edit":
            self._edit(path, dice)
        elif act == "delete":
            self.wanted -= {*_TOKEN.findall(path.read_text())}
            path.unlink()
        elif not to.exists():
            to.parent.mkdir(exist_ok=True)
            path.rename(to)

    def check(self, files):
        """Assert that some files have every token, and that all canvases are JSON."""
        assert not self.wanted - {*_TOKEN.findall(" ".join(files.values()))}, files
        for path, text in files.items():
            assert not path.endswith(".canvas") or "nodes" in json.loads(text)

    def _edit(self, path, dice):
        before = path.read_text() if path.exists() else ""
        if path.suffix == ".png":
            self.wanted.discard(before)
            self._save(path, self._token() if dice.randrange(4) else "equal")
            return
        cards = json.loads(before)["nodes"] if before else []
        if cards and (choice := dice.randrange(4)) == 0:
            self.wanted.discard(cards.pop(dice.randrange(len(cards)))["id"])
        elif cards and choice == 1:
            dice.choice(cards)["x"] = dice.randrange(1000)
        else:
            cards.append(card(self._token()))
        self._save(path, canvas(*cards))

    def _token(self):
        self.count += 1
        self.wanted.add(f"<{self.count}>")
        return f"<{self.count}>"

    @staticmethod
    def _save(path, text):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
