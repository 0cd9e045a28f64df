"""Two devices rearrange an outline. markdown-it reads the result of their merge."""

import random
from copy import deepcopy
from dataclasses import dataclass, field

import pytest
from markdown_it import MarkdownIt

from crdt.merging.conflict_records import with_side
from crdt.merging.text_merge import merge_texts

PLAN = "- Money\n\t- Loan\n\t- Savings\n- Place\n\t- Riverside\n- People\n- Time\n"
MARKDOWN = MarkdownIt("commonmark", {"maxNesting": 200})


@dataclass(eq=False)
class Topic:
    """A topic of the model; its name is the first word of its label."""

    name: str
    edits: str = ""
    text: str = ""
    children: list = field(default_factory=list)

    def pairs(self):
        for child in self.children:
            yield self, child
            yield from child.pairs()


def written(topic, style, depth=0):
    headings, indent, bullet = style
    text = ""
    for number, each in enumerate(topic.children, 1):
        margin, marker = indent * (depth - headings), bullet.format(number)
        if depth < headings:
            text += f"\n{'#' * (depth + 2)} {each.name}{each.edits}\n"
            text += each.text and f"{each.text}\n"
        else:
            text += f"{margin}{marker}{each.name}{each.edits}\n"
            text += each.text and f"{margin}{' ' * len(marker)}{each.text}\n"
        text += written(each, style, depth + 1)
    return text


def read(text):
    """Return the name, the parent's name and all words of each topic."""
    found, path, rank = [], [(0, "root", [])], None
    for token in MARKDOWN.parse(text):
        assert token.type != "code_block", text
        if token.type in ("heading_open", "list_item_open"):
            rank = 7 + token.level if token.tag == "li" else int(token.tag[1])
        elif token.type == "list_item_close":
            path.pop()
        elif token.type == "inline":
            if rank:
                path = [each for each in path if each[0] < rank]
                found.append((token.content.split()[0], path[-1][1], []))
                path.append((rank, found[-1][0], found[-1][2]))
            path[-1][2].extend(token.content.split())
            rank = None
    return found


def edited(base, dice, side, kinds):
    root = deepcopy(base)
    for number in range(dice.randint(1, 4)):
        if not root.children:
            break
        parent, topic = dice.choice([*root.pairs()])
        kind = dice.choice(kinds)
        if kind == "rename":
            topic.edits = f" {side}"
        elif kind == "write":
            topic.text = f"{topic.text or f'on-{topic.name}'} by-{side}"
        elif kind == "add":
            topic = Topic(f"{side}{'abcd'[number] * 6}")
        else:
            parent.children.remove(topic)
        if kind in ("add", "move"):
            children = dice.choice([root, *(each for _, each in root.pairs())]).children
            children.insert(dice.randint(0, len(children)), topic)
    return root


def random_case(seed, style, kinds):
    dice = random.Random(seed)
    topics = [Topic("root")]
    for _ in range(14):
        name = "".join(dice.choices("bcdfghklmnprstvwxz", k=6))
        topics.append(Topic(name, text=dice.choice(("", "", f"about-{name}"))))
        dice.choice(topics[:-1]).children.append(topics[-1])
    sides = (edited(topics[0], dice, side, kinds) for side in ("one", "two"))
    return [written(each, style).lstrip() for each in (topics[0], *sides)]


def check(texts):
    merged = merge_texts(*texts)
    if not all(texts):  # it may be erased, so an edit returns without its outline
        return merged
    base, *sides = ({name: rest for name, *rest in read(each)} for each in texts)
    result = read(merged.text)
    for name in {*sides[0], *sides[1]}:
        old_parent, old_words = base.get(name, (None, []))
        versions = [each[name] for each in sides if name in each]
        found = [each for each in result if each[0] == name]
        added = {word for _, words in versions for word in words} - {*old_words}
        assert added <= {word for *_, words in found for word in words}, name
        assert found or len(versions) == 1, name
        if found and not merged.conflicts:
            ((_, parent, words),) = found
            assert {*words} == {*old_words, *added} or len(versions) == 1, name
            assert parent in ({e for e, _ in versions} - {old_parent} or {old_parent})
    return merged


STYLES = [(0, "\t", "- "), (0, "  ", "* "), (0, "    ", "{}. "), (2, "\t", "- ")]
EDITS = ("move", "move", "rename", "write", "add")


@pytest.mark.parametrize("style", STYLES)
@pytest.mark.parametrize("kinds", [EDITS, (*EDITS, "delete")])
def test_no_topic_is_lost_and_edits_follow_their_branches(style, kinds):
    """Without a conflict, each topic is there once, below the parent that it got."""
    merges = [check(random_case(seed, style, kinds)) for seed in range(100)]
    assert sum(bool(each.conflicts) for each in merges) < 35


@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
def test_an_edit_follows_a_branch_to_another_depth(line_end):
    """The front matter and the missing end of the last line stay, too."""
    one = (
        "- Place\n\t- Riverside\n\t- Money\n\t\t- Loan\n\t\t- Savings\n- People\n- Time"
    )
    two = PLAN.replace("Loan\n", "Credit\n\t  Ask.\n\t\t- Rate\n")
    both = one.replace("Loan\n", "Credit\n\t\t  Ask.\n\t\t\t- Rate\n")
    *texts, wanted = (
        f"---\ntags:\n- a\n---\n{each}".rstrip().replace("\n", line_end)
        for each in (PLAN, one, two, both)
    )
    assert merge_texts(*texts)[:3] == (wanted, None, ())


@pytest.mark.parametrize(
    "two",
    [
        "- Money\n\t- Loan\n\t- Savings\n- Place\n\t- Riverside\n\t- Time\n- People\n",
        PLAN.partition("Savings\n")[2] + "\t- Money\n\t\t- Loan\n\t\t- Savings\n",
    ],
    ids=["two parents", "cycle"],
)
def test_of_opposed_moves_one_counts_and_the_other_can_be_chosen(two):
    """The branch is there once."""
    one = PLAN.replace("- Time\n", "").replace("Loan\n", "Loan\n\t\t- Time\n")
    merged = merge_texts(PLAN, one, two)
    assert merged.text == one
    assert with_side(merged.text, merged.conflicts, 1) == two


def test_a_branch_that_left_a_deleted_one_stays():
    """That is a conflict, whose second side is without it."""
    two = PLAN.partition("Savings\n")[2]
    merged = merge_texts(PLAN, PLAN.replace("\t- Loan\n", "") + "- Loan\n", two)
    assert merged.text == f"{two}- Loan\n"
    assert with_side(merged.text, merged.conflicts, 1) == two


def test_shuffled_lines_can_be_merged():
    """However little sense the outlines make, no line that both have is lost."""
    prefixes = (
        "# ",
        "### ",
        "- ",
        "  - ",
        "\t- ",
        "\t\t1. ",
        "     * ",
        "",
        "  ",
        "\n",
    )
    for seed in range(400):
        dice = random.Random(seed)
        base = [(dice.choice(prefixes), letter * 5) for letter in "abcdefghijaa"]
        sides = [*base], [*base]
        for number, side in enumerate(sides * dice.randint(1, 5)):
            prefix, word = side.pop(dice.randrange(len(side)))
            word = dice.choice((word, word, "klmnopqrst"[number] * 5))
            line = dice.choice((prefix, dice.choice(prefixes))), word
            side.insert(dice.randrange(len(side)), line)
        texts = ["".join(f"{a}{b}\n" for a, b in each) for each in (base, *sides)]
        old, one, two = ({word for _, word in each} for each in (base, *sides))
        wanted = (one & two | (one | two) - old) - {"aaaaa"}
        assert wanted <= {*merge_texts(*texts).text.split()}, seed


@pytest.mark.parametrize("label", ["[x] loan", "Loan from the bank"])
def test_an_edited_topic_is_recognised_between_new_ones(label):
    """The other side has moved it."""
    one = PLAN.replace("\t- Loan\n", "") + "- Loan\n"
    merged = merge_texts(PLAN, one, PLAN.replace("Loan", f"Gift\n\t- {label}"))
    wanted = f"{PLAN.replace('Loan', 'Gift')}- {label}\n"
    assert merged[:3] == (wanted, None, ())


def test_an_edit_of_an_emptied_text_returns_without_its_outline():
    """The text may have been erased, and a heading or item may be the secret."""
    base = "# Bank\n- PIN 1234\n  - since May\n"

    merged = merge_texts(base, "", base.replace("May", "June"))

    assert merged.text == "  - since June\n"
    assert merged.conflicts
