"""Opens each note of some vaults as a mind map, and compares it with markdown-it.

    python -m tests.reference.real_maps VAULT...

The web app's code edits each note at random, and checks that undo restores its bytes.
"""

import json
import subprocess
import sys
from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

from markdown_it import MarkdownIt

from crdt.merging.front_merge import split_front

PAGE = Path(__file__).parents[2] / "page"
MARKDOWN = MarkdownIt("commonmark", {"maxNesting": 1000}).enable("table")
CONTAINERS = ("list_item", "blockquote")


def topics_of(text):
    """Return the depth and the first line of each heading and list item."""
    tokens, topics = MARKDOWN.parse(text), []
    depths, levels = [0], [[]]  # of each container, and of its open sections
    for at, token in enumerate(tokens):
        kind, before = token.type.rpartition("_")[0], tokens[at - 1]
        is_item = before.type == "list_item_open" and token.map
        if token.type == "heading_open":
            if is_item and before.map[0] == token.map[0]:
                continue
            levels[-1] = [*(e for e in levels[-1] if e < token.tag), token.tag]
            topics.append((depths[-1] + len(levels[-1]), token.map[0]))
        elif kind in CONTAINERS and token.nesting > 0:
            depths.append(depths[-1] + len(levels[-1]) + (kind == "list_item"))
            levels.append([])
            topics += [(depths[-1], token.map[0])] * (kind == "list_item")
        elif kind in CONTAINERS:
            del depths[-1], levels[-1]
    lines = text.replace("\r\n", "\n").replace("\r", "\n").split("\n")
    return [(depth, lines[line]) for depth, line in topics]


def agrees(version):
    found, wanted = version["topics"], topics_of(version["text"])
    return len(found) == len(wanted) and all(
        depth == other and label.partition("\n")[0].strip() in line
        for (depth, label), (other, line) in zip(found, wanted, strict=True)
    )


def trials(vault, script):
    paths = sorted(each for each in Path(vault).rglob("*.md") if each.is_file())
    texts = (each.read_bytes().decode("utf-8-sig", "replace") for each in paths)
    given = "".join(json.dumps(split_front(each)[1]) + "\n" for each in texts)
    lines = subprocess.check_output(["node", script], input=given.encode())
    return zip(paths, map(json.loads, lines.splitlines()), strict=True)


def verdicts(trial):
    first, *later = trial["versions"]
    if not agrees(first):
        has_dialect = "%%" in first["text"] or "$$" in first["text"]
        yield "notes that differ, with %% or $$" if has_dialect else "notes that DIFFER"
    else:
        yield "equal notes"
        if not all(map(agrees, later)):
            yield "notes that DIFFER after an edit"
    yield from ["edits undone"] * len(later)
    yield from ["edits refused"] * len(trial["refused"])


def main():
    with TemporaryDirectory() as folder:
        building = "build.js", "--tests", "src/mind_map/notes/reference.ts", folder
        subprocess.run(["node", *building], cwd=PAGE, check=True)
        for vault in sys.argv[1:]:
            counts = Counter()
            for path, trial in trials(vault, f"{folder}/reference.mjs"):
                counts += (found := Counter(verdicts(trial)))
                if any("DIFFER" in each for each in found):
                    print(path)  # noqa: T201
            print(vault, dict(counts), flush=True)  # noqa: T201


if __name__ == "__main__":
    main()
