"""Lets two devices make the merges of Markdown files that git repositories have made.

python -m tests.reference.real_merges REPOSITORY...

It also splits the newest files between the devices, see `split_notes`.
"""

import random
import re
import subprocess
import sys
from collections import Counter
from functools import partial
from itertools import islice, pairwise

from crdt.merging.merge_check import doubtful_lines
from crdt.read_model.conflicts import read_conflicts
from crdt.yjs.text_difference import words_of
from tests.reference.split_notes import LAWS, VALUE
from tests.support.replicas.exchanging import running
from tests.support.replicas.git_merge import git_merge
from tests.support.replicas.mirrored import Mirrored, exchange

OF_EACH = 200
OF_EACH_LAW = 40
FENCED = re.compile(r"^ *(```|~~~).*?^ *\1", re.MULTILINE | re.DOTALL)
BLOCK_END = re.compile(r"\n(?=[ \t>]*(?:\r?\n|[-*+] |\d+[.)] |[#|]))")


def run_git(repository, *arguments):
    done = subprocess.run(
        ["git", "-C", repository, *arguments], capture_output=True, check=False
    )
    return done.stdout.decode(errors="replace")


def merges(repository):
    """Yield the base and the two sides of files that both parents changed."""
    git = partial(run_git, repository)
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
    """Return the files of two devices that saved the sides apart, and the conflicts."""
    with running(2) as devices:
        two = [Mirrored(e, e.home.parent / f"notes {e.number}") for e in devices]
        if base:
            two[0].write("note.md", base)
            exchange(*two)
        for device, text in zip(two, sides, strict=True):
            device.write("note.md", text)
            device.settle()
        exchange(*two)
        found = two[0].replica.read_store(
            lambda e: [*read_conflicts(e, None, ("", ""))]
        )
        return two[0].read(), two[1].read(), found


def verdict(base, *sides):
    files, others, conflicts = merged(base, *sides)
    if files != others:
        return "WRONG: the devices differ"
    wanted = git_merge(base, *sides)
    if wanted is not None and files == {"note.md": wanted} and not conflicts:
        return "clean: as git"
    if wanted is not None and not doubtful_lines(base, *sides, wanted):
        return "WRONG: not as git"
    kind = "conflict" if wanted is None else "clean, but doubted"
    text = "".join(files.values())
    if words("\n".join(sides)) - words(base) - words(text):
        return "WRONG: a new word is lost"
    if {*VALUE.findall(text)} - {*VALUE.findall("\n".join(sides))}:
        return "WRONG: a value that nobody wrote"
    if len(files) > 1:
        return f"{kind}: two versions"
    if unwritten_lines(text, *sides):
        return "WRONG: a line that nobody wrote"
    return f"{kind}: recorded" if conflicts else f"{kind}: resolved"


def unwritten_lines(text, *sides):
    """Return the lines that are no merge of a line, or a paragraph, of each side.

    A wrapped paragraph is merged as one line, so its line ends may move. But any two
    neighbouring words must then be neighbours in a side, too.
    """
    lines = [[*map(words_of, each.splitlines())] for each in sides]
    paragraphs = [
        [*map(neighbours, BLOCK_END.split(FENCED.sub("", each)))] for each in sides
    ]

    def is_merged(wanted, ones, twos):
        return any(wanted <= {*a, *b} for a in ones for b in twos)

    return [
        line
        for line in text.splitlines()
        if words_of(line) not in lines[0] + lines[1]
        and not is_merged({*words_of(line)}, *lines)
        and not (neighbours(line) and is_merged(neighbours(line), *paragraphs))
    ]


def neighbours(text):
    return {*pairwise(each for each in words_of(text) if each.strip())}


def words(text):
    return {each for each in words_of(text) if each.strip()}


def split_verdicts(repository):
    """Yield whether each law holds for some of the newest notes."""
    dice = random.Random(1)
    paths = run_git(repository, "ls-tree", "-rz", "--name-only", "HEAD").split("\0")
    paths = [each for each in paths if each.endswith(".md")]
    for law in LAWS:
        dice.shuffle(paths)
        texts = (run_git(repository, "show", f"HEAD:{each}") for each in paths)
        trials = filter(None, (law(each.rstrip() + "\n", dice) for each in texts))
        for *versions, holds in islice(trials, OF_EACH_LAW):
            files, others, conflicts = merged(*versions)
            is_right = files == others and holds("".join(files.values()), conflicts)
            yield law.__name__ if is_right else f"WRONG: {law.__name__}"


if __name__ == "__main__":
    counts = Counter()
    for name in sys.argv[1:]:
        found = Counter(verdict(*each) for each in islice(merges(name), OF_EACH))
        found += Counter(split_verdicts(name))
        print(name, dict(found), flush=True)  # noqa: T201
        counts += found
    print("all", counts.total(), dict(counts))  # noqa: T201
    sys.exit(any(each.startswith("WRONG") for each in counts))
