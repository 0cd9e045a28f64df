"""An edit stays with its subject, and edits that do not touch it are no conflict."""

import random
import re
from itertools import permutations, starmap

import pytest

from crdt.merging.property_merge import merge_values
from crdt.merging.text_merge import merge_texts
from crdt.properties import front_matter

DISHES = "Soup", "Salad", "Cake", "Bread"
FIELDS = "Vegan: yes", "Allergens: none", "Ordered: no"
STYLES = {
    "bold label": ("**{}**\n", "- {}\n", "\n"),
    "bold label above paragraphs": ("**{}:**\n", "\n{}\n", "\n"),
    "callout": ("> [!note] {}\n", "> {}\n", "\n"),
    "list in a callout": ("> [!todo]- {}\n", "> - {}\n", "\n"),
    "heading in a quote": ("> ## {}\n", "> {}\n", ">\n"),
    "plain label": ("{}:\n", "- {}\n", "\n"),
    "plain lines": ("{}\n", "{}\n", "\n"),
    "underlined heading": ("{}\n=====\n", "\n{}\n", "\n"),
    "details": ("<summary>{}</summary>\n", "{}\n", "<hr>\n"),
}


def both_orders(base, one, two):
    return merge_texts(base, one, two), merge_texts(base, two, one)


def by_dish(text):
    """Return each name of a dish with the fields between it and the next one."""
    parts = re.split(f"({'|'.join(DISHES)})", text)
    return [sorted(re.findall(r"[A-Z][a-z]+", each)) for each in parts]


def menus(dice):
    """Return the base, a rearranged side, an edited side, and their right merge."""
    base = dict.fromkeys(DISHES[: dice.randint(3, 4)], FIELDS)
    order = dice.sample([*base], len(base) - dice.randrange(2))
    fields, at = [*FIELDS], dice.randrange(3)
    fields[at : at + dice.randrange(2)] = ["Contains peanuts"]
    if dice.random() < 0.25:
        fields = FIELDS[:at] + FIELDS[at + 1 :]
    edited = base | {dice.choice([*base]): fields}
    return base, dict.fromkeys(order, FIELDS), edited, {e: edited[e] for e in order}


@pytest.mark.parametrize("style", STYLES)
@pytest.mark.parametrize("seed", range(3))
def test_an_edit_stays_below_its_label(style, seed):
    """The other side reorders or deletes blocks that look alike."""
    label, field, gap = STYLES[style]
    dice = random.Random(seed)
    for _ in range(15):
        *texts, wanted = (
            gap.join(
                label.format(name) + "".join(map(field.format, fields))
                for name, fields in menu.items()
            )
            for menu in menus(dice)
        )
        for merged in both_orders(*texts):
            assert merged.conflicts or by_dish(merged.text) == by_dish(wanted), texts


@pytest.mark.parametrize("style", ["bold label", "callout", "plain label"])
def test_an_addition_stays_below_its_label(style):
    """No line is repeated. Below a label with markup, that is no conflict."""
    label, field, gap = STYLES[style]
    soup, salad, cake = (label.format(e) + field.format(f"{e} pot") for e in DISHES[:3])
    more = soup + field.format("peanuts")
    versions = (soup, salad, cake), (salad, cake, soup), (more, salad, cake)

    for merged in both_orders(*map(gap.join, versions)):
        is_right = merged[:3] == (gap.join((salad, cake, more)), None, ())
        assert is_right or (style == "plain label" and merged.conflicts)


ROTA = "| Who | {} |\n|---|---|---|\n| Ann | {} |\n| Al | | |\n| Bob | {} |\n".format


@pytest.mark.parametrize("columns", ["Tue | Wed", "Tue | Mon", "Wed | Thu"])
def test_a_cell_gets_no_other_column_name(columns):
    """Bob chose Tuesday. The merge keeps that, or lists a conflict."""
    base = ROTA("Mon | Tue", " | ", " | ")
    sides = ROTA(columns, " | ", " | "), ROTA("Mon | Tue", " | ", " | x")

    for merged in both_orders(base, *sides):
        assert merged.conflicts or "| Bob | x |" in merged.text


@pytest.mark.parametrize(("name", "ann"), [("Tuesday", " | x"), ("Tue 3rd", " | ")])
def test_a_renamed_column_is_no_conflict(name, ann):
    """It is recognised by a cell that it kept, or by its name."""
    texts = [ROTA(f"Mon | {a}", ann, b) for b in (" | ", " | y") for a in ("Tue", name)]

    for merged in both_orders(*texts[:3]):
        assert merged[:3] == (texts[3], None, ())


def dose(name="syrup", ml=2, at="night"):
    return {"name": name, "ml": ml, "at": at}


PILLS = dose("pills")


@pytest.mark.parametrize(
    ("base", "one", "two", "merged"),
    [
        ([dose()], [dose(ml=3)], [dose(at="noon")], [dose(ml=3, at="noon")]),
        ([dose(), PILLS], [PILLS, dose()], [dose(ml=3), PILLS], [PILLS, dose(ml=3)]),
        ([dose(), PILLS], [PILLS], [dose(ml=3), PILLS], [dose(ml=3), PILLS]),
        ([52.1, 13.4], [52.1, 13.5], [52.2, 13.4], [52.2, 13.5]),
        (["draft"], ["done"], ["urgent"], ["done", "urgent"]),
        ([dose()], [dose(ml=3)], [dose(ml=4)], None),
        ([dose()], [PILLS], [dose(ml=4)], None),
        (["syrup 2 ml"], ["syrup 3 ml"], ["syrup 2 ml at noon"], None),
        ([2, 5], [3, 5], [4, 5], None),
    ],
)
def test_an_item_of_a_property_has_both_edits_or_a_conflict(base, one, two, merged):
    """It is never doubled. Only tags and links are united."""
    wanted = (one, True) if merged is None else (merged, False)
    assert merge_values("doses", base, one, two) == wanted


@pytest.mark.parametrize("seed", range(3))
def test_an_edit_stays_with_its_item_in_front_matter(seed):
    """The lines of the items look alike, so a merge by lines confuses them."""
    dice = random.Random(seed)
    for _ in range(10):
        base = dict.fromkeys(DISHES, "none")
        order = dice.sample(DISHES, len(DISHES))
        edited = base | {dice.choice(DISHES): "peanuts"}
        versions = (
            base,
            dict.fromkeys(order, "none"),
            edited,
            {e: edited[e] for e in order},
        )
        item = "  - name: {}\n    vegan: true\n    has: {}\n    ordered: false\n".format
        *texts, wanted = (
            f"---\nmenu:\n{''.join(starmap(item, each.items()))}---\nText\n"
            for each in versions
        )
        for merged in both_orders(*texts):
            assert not merged.conflicts
            assert properties_of(merged.text) == properties_of(wanted)


def properties_of(text):
    return front_matter.decode(front_matter.split(text)[0])


@pytest.mark.parametrize(
    "template",
    [
        "<# Builder\n\n>Met him.\n\nHe comes in May.\n{\nAsk for references.\n}",
        "<# Builder\n\n>Met him.\n{\n## Costs\n\nHigh.\n}",
        "# Trip\n\nIn May.\n\n<# Pack\n\n>- tent\n- stove\n{- map\n}",
        "## Trip\n\nIn May.\n\n<## Pack\n\n>- tent\n{- map\n}- stove\n",
        "## Trip\n\nIn May.\n\n<### Costs\n\n>Train.\n{\nHotel.\n}",
        "In May.\n\n<**Pack**\n>- tent\n{- map\n}",
    ],
)
@pytest.mark.parametrize("is_removed", [False, True])
def test_a_line_goes_with_its_neighbours_below_another_heading(template, is_removed):
    """One side adds or removes the heading in <>. The other adds the line in {}."""

    def version(has_heading, has_line):
        text = re.sub(r"(?s)<(.*)>", r"\1" * (has_heading != is_removed), template)
        return re.sub(r"(?s)\{(.*)\}", r"\1" * has_line, text)

    for merged in both_orders(version(0, 0), version(1, 0), version(0, 1)):
        assert merged[:3] == (version(1, 1), None, ())


@pytest.mark.parametrize(
    ("base", "heading", "added"),
    [
        ("# Buy\n- milk\n{}- eggs\n", "## Bought\n", "- bread\n"),
        ("## Soup\n\nHot.\n\n{}Cold.\n", "## Salad\n\n", "\nWith peanuts.\n"),
    ],
)
def test_a_line_at_the_end_of_a_split_section_is_a_conflict(base, heading, added):
    """It could belong to either part."""
    texts = base.format(""), base.format(heading), base.format("") + added

    assert all(each.conflicts for each in both_orders(*texts))


@pytest.mark.parametrize(
    ("line", "old", "new", "edited"),
    [
        ("Ask {}\n", "[[Doctor]]", "[[Surgery]]", "Ask {} about it\n"),
        ("See {}.\n", "[[Old plan]]", "[[The new route]]", "See also {}.\n"),
        ("- {}\n", "[[Kicad]]", "[[Tools/Kicad]]", "- {} #pcb #board #tool\n"),
        ("- [ ] {}\n", "[Ann](a/b.md)", "[Ann](c/d%20e.md)", "- [x] {}\n"),
        ("{0}\n\nBy {0}\n", "[[Ann]]", "[[Mrs Lee]]", "{0} is kind\n\nBy {0}\n"),
    ],
)
def test_a_renamed_link_and_other_words_in_its_line_are_no_conflict(
    line, old, new, edited
):
    """The line has both changes."""
    for merged in both_orders(line.format(old), line.format(new), edited.format(old)):
        assert merged[:3] == (edited.format(new), None, ())


@pytest.mark.parametrize(
    ("line", "edited"),
    [
        ("- [ ] Call {}\n", "- [x] Call {}\n"),
        ("Give {}\n", "Give {} 500 mg\n"),
        ("- {}\n", "- {} is dangerous\n"),
        ("Take {}\n\nOr [[Aspirin]]\n", "Take {} daily\n\nOr [[Aspirin]]\n"),
    ],
)
def test_an_edit_does_not_pass_to_what_may_be_another_link(line, edited):
    """Nothing shows that the note was renamed, and the edit is about the link."""
    texts = line.format("[[Aspirin]]"), line.format("[[Ibuprofen]]")

    for merged in both_orders(*texts, edited.format("[[Aspirin]]")):
        assert merged.conflicts
        assert edited.format("[[Ibuprofen]]") not in merged.text


@pytest.mark.parametrize("order", [*permutations(range(3))])
@pytest.mark.parametrize("frame", ["{}{}{}", "{}- Tea\n{}- Wine\n{}"])
def test_an_edit_stays_with_its_line_among_reordered_and_edited_lines(frame, order):
    """The other side gives a similar line the same value, or edits another word."""
    lines = [f"- {each} for {{}} guests at noon on Monday\n" for each in DISHES[:3]]
    base = frame.format(*(each.format(2) for each in lines))
    reordered = frame.format(*(lines[at].format(3 + at) for at in order))
    for old, new in ("for 2", "for 4"), ("for 2", "for 5"), ("Monday", "Friday"):
        for merged in both_orders(base, reordered, base.replace(old, new, 1)):
            assert re.search(f"Soup.*{new}", merged.text)
            assert not re.search("(Salad|Cake).*Friday", merged.text)
