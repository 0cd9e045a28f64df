"""What saves a parse gives the same results as the parse."""

from hypothesis import given
from hypothesis import strategies as st

from daemon.formats.markdown import notes
from daemon.formats.markdown.parse_cache import ParseCache

LINES = st.sampled_from(
    [
        *("# tea", "# other", " # other", "    # other", "\t# other", "#", "#tag"),
        *("## tea", "## other", "tea", "other", "===", " = ", "---", "", " ", "```"),
        *("> # other", "- # other", "  - block", "$$", "<div>", "title:: page"),
        "title: front",
    ]
)


@given(
    st.lists(LINES, max_size=6),
    st.sampled_from(["\n", "\r\n", "\r"]),
    st.sampled_from(["tea", "a/other", "pages/tea", "pages/a___b"]),
)
def test_labels_without_a_parse_equal_those_of_the_parser(lines, end, path):
    """The whole parse is the oracle."""
    text = notes.text_of(end.join(lines).encode())
    labels = notes.read(path, text).labels
    assert notes.label_in(path, text) == labels.present
    for label in "tea", "other", "page", "front", "a/b":
        assert notes.gives_label(path, text, label) == (label in labels)


def test_the_least_recently_used_result_goes_when_the_cache_is_full():
    """Results for other rules are other results."""
    cache, parsed = ParseCache(4, len), []

    def get(text, rules=0):
        return cache.get(text, rules, lambda: parsed.append(text) or text)

    assert [get(each) for each in ("aa", "bb", "aa", "cc", "aa")][-1] == "aa"
    assert parsed == ["aa", "bb", "cc"]
    get("bb")
    get("bb", rules=1)
    assert parsed == ["aa", "bb", "cc", "bb", "bb"]


def test_clearing_frees_all_room_and_drops_a_running_parse():
    """A text that is erased during its parse does not stay."""
    cache = ParseCache(4, len)
    cache.get("a", 0, lambda: "aa")
    cache.get("b", 0, lambda: cache.clear() or "bb")

    assert [cache.get(each, 0, lambda: "22") for each in "ba"] == ["22", "22"]
    assert [cache.get(each, 0, lambda: "33") for each in "ba"] == ["22", "22"]
