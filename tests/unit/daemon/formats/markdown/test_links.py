"""A text points at what a reader of it would follow, and at nothing in code."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daemon.formats.markdown.links import MarkdownLink, find, normal_tags


def _wiki(body: str) -> dict[str, int]:
    found = find(body).links
    return {link.target: found[link] for link in found if not link.is_relative}


def _relative(body: str) -> list[str]:
    return [link.target for link in find(body).links if link.is_relative]


@pytest.mark.parametrize(
    ("body", "links"),
    [
        ("[[a]] and [[a|other]] and ![[a#part]]", {"a": 3}),
        ("[[a b]] [[folder/c.md]] [[ d ]]", {"a b": 1, "folder/c": 1, "d": 1}),
        ("| [[a\\|alias]] |", {"a": 1}),
        ("[[e\u0301]]", {"\u00e9": 1}),
        ("[[#here]] [[]] [[|x]]", {}),
        ("\\[[a]] [a] [[a\nb]]", {}),
        ("`[[a]]` ``[[a]] ` `` [[b]]", {"b": 1}),
        ("a ` b [[c]]", {"c": 1}),
        ("` one\n\n[[c]] `", {"c": 1}),
        ("` one\n[[c]] `", {}),
        ("```\n[[a]]\n```\n[[b]]", {"b": 1}),
        ("````\n```\n[[a]]\n````\n[[b]]", {"b": 1}),
        ("~~~ js\n[[a]]\n```\n[[b]]", {}),
        ("- ```\n  [[a]]\n  ```\n- [[b]]", {"b": 1}),
        ("``` not ` a fence\n[[a]]", {"a": 1}),
        ("- ```\n  [[a]]\n\n[[b]]", {"b": 1}),
        ("```\n> [[a]]\n```\n> ~~~\n> [[b]]\n\n[[c]]", {"c": 1}),
        ("text\n\n    [[a]]\n\ttext", {}),
        ("text\n    [[a]]\n\n- b\n\n  [[c]]\n\n      [[d]]", {"a": 1, "c": 1}),
        ("- a\n    > b\n    - [[c]]\n        - [[d]]", {"c": 1, "d": 1}),
        ("<!-- [[a]] --> [[b]]\n\nx <!-- [[c]] --> [[d]]", {"d": 1}),
        ("<pre>\n\n[[a]]\n</pre>\n[[b]]", {"b": 1}),
        ("<details>\n[[a]]\n\n[[b]]\n</details>", {"b": 1}),
        ("<br>\n[[a]]\n\nx\n<br>\n[[b]]", {"b": 1}),
        ("$M = [[m]]$ $5 [[a]] $6 [[c]]\n\nx $$[[b]]$$", {"a": 1, "c": 1}),
        ("$$\n[[a]]\n\n[[b]]\n$$\n[[c]]", {"c": 1}),
        ("%%[[a]]%% [[b]]\n\n%%\n[[c]]\n\n[[d]] %%", {"a": 1, "b": 1, "c": 1, "d": 1}),
        ("t[[0]] m[[1, 2]] [[2024]]", {"2024": 1}),
        ("[[a] b]] [[c [d]] [[1](e)] f [[g]]", {"a] b": 1, "c [d": 1, "g": 1}),
        ("[[[Draft] a]] [[b [c]]] [[[d]]] [x:: [[e]]] [[f|[1]]]", {
            "[Draft] a": 1, "b [c]": 1, "[d": 1, "e": 1, "f": 1}),
        ("[[[[a|x]] [[[b]] [[[[c]]]]", {"[a": 1, "[b": 1, "[c": 1}),
        ("|a|b|\n|-|-|\n|[[a\\|x]]|[[b|y]]|", {"a": 1, "b": 1}),
        ("[[a\u00a0b]] [[c.d]] [[100% e]] [[f%20g]]", {
            "a b": 1, "c.d": 1, "100% e": 1, "f%20g": 1}),
    ],
)  # fmt: skip
def test_wiki_links(body: str, links: dict[str, int]) -> None:
    """Alias, section and embedding name the same note; code names none."""
    assert links == _wiki(body)


@pytest.mark.parametrize(
    ("body", "links"),
    [
        ("[x](a.md) ![y](b.MD#part) [z](<c d.md>)", ["a", "b", "c d"]),
        ('[x](a%20b.md "title") [y](../up.md)', ["a b", "../up"]),
        ("[x](Old%20boat) [y](F%23%20minor.md#Coda)", ["Old boat", "F# minor"]),
        ("[x](Boat%20(red).md) [y](a\\(b.md) [z](100%.md)", [
            "Boat (red)", "a(b", "100%"]),
        ("![x](a.png) [a [b] c](d.pdf) [![i](e.png)](f.md)", [
            "a.png", "d.pdf", "e.png", "f"]),
        ("[4][x] [X] [y]\n\n[x]: Old%20boat.md 'title'\n[z]: a.md", ["Old boat"]),
        ("[x](http://a/b.md) [y](mailto:a.md) [z](//a/b.md)", []),
        ("[x](.md) [z](#part) `[q](a.md)` [x](a b.md) x](a.md) [x] (a.md)", []),
    ],
)  # fmt: skip
def test_markdown_links(body: str, links: list[str]) -> None:
    """Links to files of the vault count; links to the web do not."""
    assert links == _relative(body)


@pytest.mark.parametrize(
    ("body", "tags"),
    [
        ("#one two #Two/three, #one", ["one", "Two/three"]),
        ("## Sails #mend\n#yes.", ["mend", "yes"]),
        ("a#no [[x #no]] [x](#no) `#no` \\#no (#no) 5#no", []),
        ("#नमस्ते #a_b-c #été #✅done #a—no", ["नमस्ते", "a_b-c", "été", "✅done", "a"]),
        ("#red#blue #1984 #1990s #1984#no", ["red", "blue", "1990s"]),
        ("_#soon_ and **#now** ==#a== ~#no~\n\n*#no ==#no", ["soon", "now", "a"]),
        ("|a|b|\n|-|-|\n|#pine|x|\n\nx|#no|", ["pine"]),
        ("[#a](b) [[c]]#d `e`#f <br>#g [h #i](j)", ["a", "d", "f", "g", "i"]),
        ("<!-- #no -->\n<div>\n#no\n</div>\n\n$a #no b$ %%#no%% %% #a %%", ["a"]),
        ("https://a.b/#no <https://a.b/ #x> https://a_b/_#no", ["x"]),
    ],
)
def test_tags(body: str, tags: list[str]) -> None:
    """Tags are what Obsidian shows as one; the manual names its rules."""
    assert tags == find(body).tags


def test_tags_as_names() -> None:
    """Case and marks do not make another tag, and a number alone makes none."""
    assert list(normal_tags(["#A", "b/C/", "2024", " ", "e\u0301"])) == [
        "a",
        "b/c",
        "\u00e9",
    ]


@pytest.mark.parametrize(
    ("body", "heading"),
    [
        ("text\n## The `code` word ##\n# Later", "The `code` word"),
        ("```\n# no\n```\n#no\n#\n# Yes\r", "Yes"),
        ("none", None),
        ("Plum\n====\n# Later", "Plum"),
        ("two\nlines\n---\n# Later", "Later"),
        ("- # In a list", "In a list"),
    ],
)
def test_the_first_heading(body: str, heading: str | None) -> None:
    """The first heading outside code, without its marks."""
    assert heading == find(body).heading


_pieces = (
    *("`", "``", "```", "[[", "]]", "a", "|", "#", "](", "b.md)", "\n", " ", "~~~"),
    *(
        "$",
        "$$",
        "%%",
        "<!--",
        "-->",
        "<b>",
        "<div>",
        "- ",
        "    ",
        "> ",
        "_",
        "[",
        "1",
    ),
    *("]:", "\\", "|-|-|", "---"),
)


@given(st.lists(st.sampled_from(_pieces), max_size=40).map("".join))
def test_any_text_can_be_searched(body: str) -> None:
    """Whatever is found has a name without the marks around it."""
    for link, count in find(body).links.items():
        assert count > 0
        assert link.target
        assert not {"#", "\n"} & set(link.target)
        assert link.is_relative or "[[" not in link.target


@given(st.lists(st.sampled_from(_pieces), max_size=40).map("".join))
def test_spaces_in_an_empty_line_change_nothing(body: str) -> None:
    """Simple paragraphs are read in another way than all others, to the same end."""
    assert find(body) == find(body.replace("\n\n", "\n \n"))


@given(st.lists(st.sampled_from(_pieces), max_size=40).map("".join))
def test_code_hides_any_text_and_no_more(body: str) -> None:
    """What stands in a fence points at nothing, and what comes after it counts."""
    fence = "~" * (body.count("~") + 3)

    found = find(f"{fence}\n{body}\n{fence}\n[[after]] #after")

    assert {MarkdownLink("after", is_relative=False): 1} == found.links
    assert found.tags == ["after"]


def test_links_are_told_apart_by_how_they_name() -> None:
    """A path from the note's place is not a name anywhere in the vault."""
    assert {
        MarkdownLink("a", is_relative=False): 1,
        MarkdownLink("a", is_relative=True): 1,
    } == find("[[a]] [x](a.md)").links


def test_many_quotes_without_blank_lines_are_read():
    """If each looked at all lines below it, this would take an hour."""
    assert find("> # a\n#b\n" * 20_000).tags == ["b"]


def test_a_deep_outline_has_its_links():
    """The parser's own limit would end at the tenth level."""
    outline = "".join(f"{'  ' * depth}- [[{depth}a]]\n" for depth in range(49))

    assert len(find(outline).links) == 49
