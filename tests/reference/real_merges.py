"""Lets two devices make the merges of Markdown files that git repositories have made.

python -m tests.reference.real_merges REPOSITORY...
"""

import subprocess
import sys
from collections import Counter
from itertools import islice

from crdt.yjs.text_difference import words_of
from tests.support.replicas.exchanging import running
from tests.support.replicas.git_merge import git_merge
from tests.support.replicas.mirrored import Mirrored, exchange

OF_EACH = 200


def merges(repository):
    """Yield the base and the two sides of files that both parents changed."""

    def git(*arguments):
        done = subprocess.run(
            ["git", "-C", repository, *arguments], capture_output=True, check=False
        )
        return done.stdout.decode(errors="replace")

    seen = set()
    for line in git("rev-list", "--all", "--merges", "--parents").splitlines():
        parents = line.split()[1:]
        base = git("merge-base", *parents).strip()
        if len(parents) != 2 or base in ("", *parents):
            continue
        changed = "diff", "--name-only", "-z", "--diff-filter=M", base
        one, two = ({*git(*changed, e, "--", "*.md").split("\0")} for e in parents)
        for path in sorted(one & two - {""})[:5]:
            texts = tuple(git("show", f"{each}:{path}") for each in (base, *parents))
            if len({*texts} - {""}) == 3 and texts not in seen:
                seen.add(texts)
                yield texts


def merged(base, *sides):
    """Return the files that two devices have after they saved the sides apart."""
    with running(2) as devices:
        two = [Mirrored(e, e.home.parent / f"notes {e.number}") for e in devices]
        two[0].write("note.md", base)
        exchange(*two)
        for device, text in zip(two, sides, strict=True):
            device.write("note.md", text)
            device.settle()
        exchange(*two)
        return [each.read() for each in two]


def verdict(base, *sides):
    files, others = merged(base, *sides)
    if files != others:
        return "WRONG: the devices differ"
    wanted = git_merge(base, *sides)
    if wanted is not None:
        return "as git" if files == {"note.md": wanted} else "WRONG: not as git"
    text = "".join(files.values())
    if {*words_of("\n".join(sides))} - {*words_of(base), *words_of(text), "\n\n"}:
        return "WRONG: a new word is lost"
    if len(files) > 1:
        return "conflict: two versions"
    ones, twos = ([*map(words_of, each.splitlines())] for each in sides)
    joined = [e for e in map(words_of, text.splitlines()) if e not in ones + twos]
    if not all(any({*e} <= {*a, *b} for a in ones for b in twos) for e in joined):
        return "WRONG: a line that nobody wrote"
    return "conflict: by words" if joined else "conflict: by lines"


if __name__ == "__main__":
    counts = Counter()
    for name in sys.argv[1:]:
        found = Counter(verdict(*each) for each in islice(merges(name), OF_EACH))
        print(name, dict(found), flush=True)  # noqa: T201
        counts += found
    print("all", counts.total(), dict(counts))  # noqa: T201
    sys.exit(any(each.startswith("WRONG") for each in counts))
