"""Makes vaults full of namesakes, moves their files, and checks what became of links.

The check reads only files. It finds links with patterns of its own, and resolves them
as Obsidian does, without the keys that a graph has.
"""

import os
import posixpath
import re
from urllib.parse import quote, unquote

from crdt.graph.commands import Undo
from crdt.read_model.past.undo_plan import StoredGraph, plan_undo
from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.note_index import NoteIndex
from daemon.notes.folders.note_paths import STATUS_NOTE
from daemon.notes.moving.moving import WantedMove, move
from tests.support.replicas.linkers import linker_of

NAMES = ("log", "Weir", "mill race", "Größe (alt)", "水车")
FOLDERS = ("", "a", "a/b", "Old barn", "c/a")
PICTURES = ("tea.png", "plan 1.pdf")
_LINK = re.compile(
    r"(`[^`\n]*`)|\[\[([^\[\]|#\\]+)|(?:\]\(|\]: )(?:<([^>#]+)|((?:[^\s#()]|\(\w*\))+))"
)


def tangled_vault(dice, size=9):
    """Return files by path. The last line of each tells which one it is."""
    paths = {posixpath.join(dice.choice(FOLDERS), dice.choice(PICTURES)) for _ in "abc"}
    while len(paths) < size:
        paths.add(posixpath.join(dice.choice(FOLDERS), f"{dice.choice(NAMES)}.md"))
    files = {}
    for number, path in enumerate(sorted(paths)):
        links = (_link(dice, path, dice.choice(sorted(paths)), n) for n in range(6))
        up = dice.choice(sorted(paths)).removesuffix(".md")
        front = dice.choice(("", "", f'---\nup: ["[[{up}]]"]  # why\n---\n'))
        text = (
            front + "".join(f"{e}\n\n" for e in links) if path.endswith(".md") else ""
        )
        files[path] = f"{text}file {number}\n".replace(
            "\n", dice.choice(("\n", "\r\n"))
        )
    return files


def _link(dice, writer, target, number):
    path, name = target.removesuffix(".md"), posixpath.basename(target)
    way = posixpath.relpath(f"/{target}", f"/{posixpath.dirname(writer)}")
    return dice.choice(
        (
            f"[[{name.removesuffix('.md')}]]",
            f"![[{name.lower()}#Part|words]]",
            f"[[{path}|words]]",
            f"[[./{way}]]",
            f"| a |\n|---|\n| [[{path}\\|b]] |",
            f"[words]({quote(way)}#part)",
            f'![words](<./{way}> "title")',
            f"[words]({quote(name)})",
            f"[words](/{quote(target)})",
            f"[words][r{number}]\n\n[r{number}]: {quote(way)}",
            f"`[[{path}]]` [words](https://example.org/{quote(name)})",
        )
    )


def some_move(dice, files):
    """Return a request for the source `notes`, which may well be refused."""
    folders = sorted({posixpath.dirname(each) for each in files} - {""})
    chosen = dice.sample(sorted(files) + folders, dice.choice((1, 1, 1, 3)))
    asked = {"paths": [f"notes/{each}" for each in chosen]}
    if len(chosen) == 1 and dice.random() < 0.4:
        is_picture = chosen[0] in files and not chosen[0].endswith(".md")
        names = PICTURES if is_picture else (*NAMES, "LOG", "a", "b")
        return asked | {"name": dice.choice(names)}
    return asked | {"to": f"notes/{dice.choice((*FOLDERS, *folders))}"}


class _Files:
    def __init__(self, files):
        self.paths = {text.split()[-1]: path for path, text in files.items()}
        self._index = NoteIndex()
        for path in files:
            if path.endswith(".md"):
                self._index.add(path[:-3], path[:-3])
            else:
                self._index.add_attachment(path, path)
        self._marks = {path.removesuffix(".md"): e for e, path in self.paths.items()}

    def meaning(self, match, writer):
        """Return the file that a link means, and whether it is just its path."""
        target = (match[2] or unquote(match[3] or match[4])).removesuffix(".md")
        link = MarkdownLink(target, is_relative=not match[2])
        found = self._index.resolve(link, writer)
        way = posixpath.normpath(posixpath.join(posixpath.dirname(writer), target))
        return self._marks.get(found), link.is_relative and way == found


def check_links(before, after):
    """Assert that each link means what it did, and only those changed that had to.

    Returns how many have changed.
    """
    old, new, changed = _Files(before), _Files(after), 0
    assert old.paths.keys() == new.paths.keys()
    assert len(before) == len(after)
    for mark, path in old.paths.items():
        moved = new.paths[mark]
        texts = before[path], after[moved]
        assert _LINK.sub(r"\1", texts[0]) == _LINK.sub(r"\1", texts[1])
        for was, now in zip(*map(_LINK.finditer, texts), strict=True):
            target, was_exact = (None, False) if was[1] else old.meaning(was, path)
            if target is None:
                assert was[0] == now[0]
                continue
            found, is_exact = new.meaning(now, moved)
            assert (found, is_exact or not was_exact) == (target, True), (was, now)
            if was[0] != now[0]:
                changed += 1
                found, is_exact = new.meaning(was, moved)
                assert found != target or (was_exact and not is_exact), (was, now)
    return changed


def save_files(root, files):
    """Write texts into a folder."""
    for path, text in files.items():
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).write_bytes(text.encode())


def read_files(root):
    """Return the texts in a folder, but for hidden ones; None while files move."""
    try:
        found = (e for e in root.rglob("*") if e.is_file())
        paths = (each.relative_to(root).as_posix() for each in found)
        return {
            e: (root / e).read_bytes().decode()
            for e in paths
            if "/." not in f"/{e}" and e != STATUS_NOTE
        }
    except FileNotFoundError:
        return None


def fill(one, files):
    for path, text in files.items():
        one.write(path, text)
    one.settle()


def ask(one, **wanted):
    return [*move_steps(one, **wanted)][-1]


def move_steps(one, **wanted):
    linker, request = linker_of(one.replica), os.urandom(16)
    asked = WantedMove(**wanted)
    return move(linker, one.files, asked, lambda: one.device.now_ms, request)


def undo(one):
    graph = one.replica
    plan = graph.read_store(lambda store: plan_undo(StoredGraph(store, graph.index)))
    one.do(Undo(step=plan.step))
