"""Counts the conflicts between successive real edits of a note, made concurrent.

python -m tests.reference.successive_edits REPOSITORY...

Of three successive versions in a git history, the first is the base and the second is
one side. The other side is the base with the edit that led to the third version. A pair
is left out if that edit changes words of the first edit, or writes between them.
"""

import random
import re
import sys
from collections import Counter, defaultdict
from difflib import SequenceMatcher
from itertools import islice

from crdt.merging.regions import merged_cleanly
from crdt.merging.text_merge import merge_texts
from tests.reference.real_merges import run_git

OF_EACH = 400
MAX_CHARACTERS = 30_000
SPLITTERS = (
    lambda text: text.splitlines(keepends=True),
    re.compile(r"\S+|\s").findall,
)


def changes(old, new):
    """Return (start, end, replacement) for each changed part of `old`."""
    found = SequenceMatcher(None, old, new, autojunk=False).get_opcodes()
    return [(a, b, new[c:d]) for tag, a, b, c, d in found if tag != "equal"]


def rebased(first, second, third, splitters=SPLITTERS):
    """Return `first` with the edit from `second` to `third`, None if they overlap."""
    split, *finer = splitters
    first, second, third = map(split, (first, second, third))
    edits = sorted(
        (start, end, side, parts)
        for side, version in enumerate((first, third))
        for start, end, parts in changes(second, version)
    )
    result, at = [], 0
    while edits:
        start, end, _, parts = edits.pop(0)
        if edits and edits[0][0] < end:
            other = edits.pop(0)
            if not finer or other[:2] != (start, end) or end - start > 1:
                return None
            parts = [rebased("".join(parts), second[start], "".join(other[3]), finer)]
        if None in parts or start < at:
            return None
        result += second[at:start] + parts
        at = end
    return "".join(result + second[at:])


def concurrent_edits(repository):
    """Yield a base, two sides and the author's own result, in a seeded order."""
    log = "log", "--first-parent", "--reverse", "--raw", "--no-abbrev", "--no-renames"
    versions = defaultdict(list)
    for line in run_git(repository, *log, "--format=", "--", "*.md").splitlines():
        details, _, path = line.partition("\t")
        if details[-1:] in ("A", "M") and "excalidraw" not in path.lower():
            versions[path].append(details.split()[3])
    triples = [e[at : at + 3] for e in versions.values() for at in range(len(e) - 2)]
    random.Random(1).shuffle(triples)
    for blobs in triples:
        texts = [run_git(repository, "cat-file", "blob", each) for each in blobs]
        if max(map(len, texts)) > MAX_CHARACTERS:
            continue
        base, one, last = (each.rstrip("\n") + "\n" for each in texts)
        two = rebased(base, one, last)
        if two is not None and len({base, one, two}) == 3:
            yield base, one, two, last


def verdicts(base, one, two, last):
    """Yield the rows of the table in which a pair counts."""
    merged = merge_texts(base, *sorted((one, two)))  # devices order the sides so
    share_a_line = rebased(base, one, last, SPLITTERS[:1]) is None
    kind = "the same line" if share_a_line else "different lines"
    yield f"{kind}: pairs"
    if merged_cleanly(base, one, two) is None:
        yield f"{kind}: conflict in git"
    if merged.conflicts or merged.other is not None:
        yield f"{kind}: conflict"
    elif merged.text.split() == last.split():
        yield f"{kind}: the author's text"


if __name__ == "__main__":
    counts = Counter()
    for name in sys.argv[1:]:
        pairs = islice(concurrent_edits(name), OF_EACH)
        found = Counter(verdict for each in pairs for verdict in verdicts(*each))
        print(name, sorted(found.items()), flush=True)  # noqa: T201
        counts += found
    print("all", sorted(counts.items()))  # noqa: T201
