"""After a change of names, the notes that need it get new edges, and few others."""

from random import Random

import pytest

from daemon.notes.links.deriving import Deriver, LinkOptions
from tests.support.replicas.linkers import linker_of
from tests.support.replicas.mirrored import exchange, with_folders
from tests.support.replicas.moved_vaults import fill

NAMES = ("log", "weir", "mill")
PATHS = [f"{folder}{name}" for folder in ("", "a/", "a/b/", "c/") for name in NAMES]
ALIASES = (*NAMES, "dam", "Race", "x/dam")
TARGETS = (*PATHS, *ALIASES, "../log", "log.markdown")


def note(aliases, body):
    return f"---\naliases: [{', '.join(aliases)}]\n---\n{body}"


def change_names(dice, one):
    """Move a note on the disk, or give a note other aliases."""
    files = one.read()
    path, new = dice.choice(sorted(files)), one.folder / f"{dice.choice(PATHS)}.md"
    if dice.random() < 0.5:
        aliases = dice.sample(ALIASES, dice.randrange(3))
        one.write(path, note(aliases, files[path].split("---\n")[-1]))
    elif not new.exists():
        new.parent.mkdir(parents=True, exist_ok=True)
        (one.folder / path).rename(new)


@pytest.mark.parametrize("seed", range(3))
def test_edges_are_as_if_all_notes_were_derived_again(seed):
    """That holds for their targets and weights, on both devices."""
    dice = Random(seed)
    with with_folders(2) as devices:
        for path in dice.sample(PATHS, 7):
            links = " ".join(f"[[{each}]]" for each in dice.choices(TARGETS, k=4))
            devices[0].write(f"{path}.md", note((), f"Once {path}.\n\n{links}\n"))
        exchange(*devices)
        for _ in range(15):
            change_names(dice, dice.choice(devices))
            exchange(*devices)
            for one in devices:
                events, keys = one.replica.totals.events, one.texts()
                linker_of(one.replica).derive(
                    keys, LinkOptions(), one.device.now_ms, b""
                )
                assert one.replica.totals.events == events


def test_only_a_link_with_the_changed_name_is_derived_again(monkeypatch):
    """Neither a new alias nor a moved namesake concerns the links with a whole path."""
    derived, deriving = set(), Deriver.deriving

    def counted(self, node, *rest):
        derived.add(node.key)
        return deriving(self, node, *rest)

    with with_folders(1) as (one,):
        fill(one, {f"{number}.md": f"{number} [[a/mill]]" for number in range(5)})
        fill(one, {"a/mill.md": note(["dam"], ""), "b/mill.md": "2", "c.md": "[[dam]]"})
        monkeypatch.setattr(Deriver, "deriving", counted)
        fill(one, {"a/mill.md": note(["weir"], "")})
        (one.folder / "b").rename(one.folder / "d")
        one.settle()

        assert derived == {"c", "a/mill", "b/mill"}
        assert one.linked("c") == {"dam"}
