"""What a search finds, in which order, and what it shows."""

import html
import random
import re
import unicodedata

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from crdt.graph.commands import PatchNode, PutBody, PutNode
from crdt.graph.scope import NodeScope
from crdt.read_model.scoped_reader import ScopedReader
from crdt.read_model.text_search.hits import Similarity
from crdt.read_model.text_search.languages import are_english
from crdt.read_model.text_search.operators import ParsedQuery, parse_query
from crdt.read_model.text_search.text_search import CANDIDATES
from tests.unit.crdt.read_model.test_graph_reader import running


@pytest.fixture
def home():
    with running() as opened:
        yield opened


def write(home, **bodies):
    home.write(
        *(
            e
            for key, text in bodies.items()
            for e in (PutNode(key, key), PutBody(key, text))
        )
    )


def hits(home, text, limit=500, **options):
    query = parse_query(text)
    scopes = [home.reader.matching(query.condition)] if query.condition else []
    return home.reader.search(query, limit=limit, now_ms=0, scopes=scopes, **options)


def keys(home, text, **options):
    return [hit.node.key for hit in hits(home, text, **options)]


def test_frequent_and_rare_words_count(home):
    """The older note would lose a tie."""
    write(
        home, heap="Turn the compost. Compost needs air.", boiler="Bleed each radiator."
    )
    write(home, **{f"the day {n}": "We passed the compost." for n in range(9)})

    assert keys(home, "compost")[0] == "heap"
    assert keys(home, "bleed the radiator pressure")[0] == "boiler"


def test_names_and_phrases_come_first_among_many_better_scores(home):
    """They are found although bm25 alone would not make them candidates."""
    filler = " filler" * 3000
    write(
        home,
        title=filler,
        alias=filler,
        begins=filler,
        heading=f"## Rain barrel\n{filler}",
        phrase=f"A rain barrel.{filler}",
    )
    home.write(
        PatchNode("title", label="Rain barrel"),
        PatchNode("begins", label="Rain barrels of oak"),
        PatchNode("alias", metadata={"Aliases": ["Butt", "Rain barrel"]}),
    )
    write(home, **{f"n{n}": "barrel of rain, and " * 5 for n in range(2 * CANDIDATES)})

    assert keys(home, "rain barrel")[:5] == [
        "title",
        "alias",
        "begins",
        "heading",
        "phrase",
    ]


def test_notes_come_before_many_pictures_and_tags(home):
    """Unless a picture's whole name is typed."""
    write(home, note="Crop the image first.")
    for kind in "file", "tag", "placeholder":
        home.write(*(PutNode(f"{kind}{n}", f"image {n}.png", kind) for n in range(70)))

    assert keys(home, "image")[0] == "note"
    assert keys(home, "image 7.png")[:2] == ["file7", "note"]


@pytest.mark.parametrize(
    ("typed", "written"),
    [
        ("brekafast", "breakfast"),
        ("vreakfast", "breakfast"),
        ("acommodaton", "accommodation"),
        ("cats", "cat"),
        ("story", "stories"),
        ("stories", "story"),
        ("running", "runs"),
        ("Häusern", "Haus"),
        ("книгами", "книга"),
        ("Versicherungen", "Hausratversicherung"),
        ("Dach", "Garagendach"),
        ("Arbeitsvertrag", "Vertrag zur Arbeit"),
        ("backup", "back up"),
        ("back up", "backup"),
        ("e-mail", "email"),
    ],
)
def test_other_forms_are_found_at_once(home, typed, written):
    """Also in a note that is written after the vocabulary was loaded."""
    write(home, other="Der Zug ist nicht da. Что это и как?")
    assert keys(home, typed) == []
    write(home, note=f"Xx {written} xx")

    (hit,) = hits(home, typed, all_words=True)

    assert f"<mark>{written.split()[0]}" in hit.highlight


def test_words_of_a_large_write_are_found(home):
    """The vocabulary is then loaded again."""
    assert keys(home, "marmelade") == []
    write(home, one="filler " * 90_000, two="filler " * 90_000, jam="marmalade")

    assert keys(home, "marmelade") == ["jam"]


def test_what_is_no_typo_is_not_corrected(home):
    """That is a known word, a short one, and a number."""
    write(home, a="goats when invoice20261", b="boats")

    assert keys(home, "goats") == ["a"]
    assert keys(home, "wren") == keys(home, "invoice20262") == []
    write(home, a="")
    assert keys(home, "goats") == ["b"]


def test_meaning_adds_and_reorders_but_hides_nothing(home):
    """A name stays first."""
    write(home, backup="", near="a backup", far="a backup", copies="", cats="")
    nearest = Similarity({"near": 0.9, "copies": 0.4, "far": 0.3, "cats": 0.1}, 0.35)

    assert keys(home, "backup") == ["backup", "far", "near"]
    assert keys(home, "backup", similarity=nearest) == [
        "backup",
        "near",
        "far",
        "copies",
    ]


def test_meaning_counts_more_if_no_note_has_the_query_as_typed(home):
    """A note with the phrase, or with the only word, keeps the weight of words."""
    write(home, words="spare copies, spare copies of keys", meaning="backup")
    nearest = Similarity({"meaning": 0.6, "words": 0.2}, 0.35, 0.45)

    for query, first in (("keys spare", "meaning"), ("spare", "words")):
        assert keys(home, query, similarity=nearest)[0] == first


def test_hidden_texts_change_no_result_of_a_scope(home):
    """Else a program could test whether other notes have a word."""
    home.write(PutNode("task", "Feed goats daily", "task"), PutNode("diary", "Diary"))
    device, scope = home.device, NodeScope(types=("task",))
    with ScopedReader(device.database, device.replica.index, scope) as reader:
        before = reader.search("boats feed sails", limit=9, now_ms=0)
        home.write(PutBody("diary", "boats feed sails"))

        assert reader.search("boats feed sails", limit=9, now_ms=0) == before != []
        assert reader.matching(parse_query('"sails"').condition).numbers == []
        assert (reader.has_title("Diary"), home.reader.has_title("Diary")) == (
            False,
            True,
        )


@pytest.mark.parametrize("form", ["NFC", "NFD"])
def test_the_best_passage_is_shown_with_its_line(home, form):
    """Not the first one that has a word."""
    lines = ["A café. 白い船 C++ ⚓"] * 200 + [
        "The **cafés** roast coffee.",
        "A roast.",
    ]
    write(home, note=unicodedata.normalize(form, "\n".join(lines)))

    (hit,) = hits(home, "roast cafe coffee")

    assert "<mark>cafés</mark> <mark>roast</mark> <mark>coffee</mark>" in hit.highlight
    assert hit.excerpt.location.line in range(198, 202)
    assert hits(home, "roast coffee")[0].excerpt.location.line == 201


WORDS = ("oak", "elm", "fir", "yew")


def random_query(dice, depth):
    """Return a query, and a function that says whether a text matches it."""
    kind = dice.choice("wp-&|" if depth else "wp")
    if kind in "wp":
        text = " ".join(dice.sample(WORDS, 1 if kind == "w" else 2))
        return text if kind == "w" else f'"{text}"', lambda body: text in body
    (one, first), (other, second) = (random_query(dice, depth - 1) for _ in "12")
    return {
        "-": (f"-({one})", lambda body: not first(body)),
        "&": (f"({one} {other})", lambda body: first(body) and second(body)),
        "|": (f"({one} OR {other})", lambda body: first(body) or second(body)),
    }[kind]


def test_operators_are_boolean_algebra_and_pages_add_up(home):
    """The oracle reads each text."""
    dice = random.Random(1)
    bodies = {f"n{n}": " ".join(dice.sample(WORDS, n % 5)) for n in range(200)}
    write(home, **bodies)
    for _ in range(30):
        query, holds = random_query(dice, 3)
        query += " OR zzz"
        found = hits(home, query, excerpts=False)

        assert sorted(e.node.key for e in found) == sorted(
            k for k in bodies if holds(bodies[k])
        ), query
        assert [e.score for e in found] == sorted(
            (e.score for e in found), reverse=True
        )
        pages = (hits(home, query, 70, skip=n, excerpts=False) for n in (0, 70, 140))
        assert [hit for page in pages for hit in page] == found


@pytest.mark.parametrize(
    "text",
    [
        '"open',
        "a OR",
        "OR",
        "(a",
        "a)",
        "tag:",
        "a - b",
        "-5 degrees",
        "--force",
        "well-known",
        "[[Link]]",
        "- [x] done",
        "[a](b)",
        "f(x)",
        "a or b",
        '""',
        "(" * 999,
    ],
)
def test_a_text_without_valid_operators_is_words(text):
    """It is passed on unchanged, with a remark if an operator may have been meant."""
    query = parse_query(text)

    assert query == ParsedQuery(text, None, query.remark)
    assert bool(query.remark) == (text in {'"open', "a OR", "tag:", "-5 degrees", '""'})


PIECES = (
    *"\"*:^()-+[]{}' \0&船⚓é",
    " OR ",
    " AND ",
    "NEAR",
    "tag:",
    "path:",
    "label:",
    "line:",
    "task:",
    "match-case:",
    "/",
    "\\",
    "<b>",
    "one ",
)


@given(
    st.lists(
        st.lists(st.sampled_from(PIECES), max_size=9).map("".join),
        min_size=15,
        max_size=15,
    )
)
@settings(max_examples=settings().max_examples // 2)
def test_no_text_is_syntax_in_a_query_or_an_excerpt(texts):
    """Each query is answered, and an excerpt is short, escaped text."""
    with running() as home:
        write(
            home,
            **{f"n{n}": text.replace("\0", "") * 20 for n, text in enumerate(texts)},
        )
        for hit in (hit for text in texts for hit in hits(home, text, 3)):
            bare = re.sub("</?mark>", "", hit.highlight or "")
            assert bare == html.escape(html.unescape(bare))
            assert len(html.unescape(bare)) <= 162


def test_the_language_of_notes_is_told():
    """A single foreign note does not decide, nor do notes without prose."""
    english, german = "The roof of the café and it", "Der Zug ist nicht da"

    assert are_english([english] * 9 + [german]) is True
    assert are_english([english, german] * 3) is False
    assert are_english(["昨日は、港で、船を見た。"] * 3) is False
    assert are_english(["milk, eggs"] * 9) is None
    plain = (
        "Nasi goreng paling enak dibuat dari nasi kemarin, dengan sedikit kecap manis."
    )
    assert are_english([plain] * 3) is False
    assert are_english(["पानी जीवन के लिए ज़रूरी है।"] * 3) is False
