"""HTML notes become Markdown that says the same."""

import pytest

from daemon.formats.note_apps import html_text
from tests.support.replicas.app_exports import enex, enex_note, packed


@pytest.mark.parametrize(
    ("content", "text"),
    [
        ("<div>a</div><div>b<br/></div><div><br/></div><div>c</div>", "a  \nb\n\nc"),
        (
            '<div><en-todo checked="true"/>a</div><div><b><en-todo/>b</b></div>',
            "- [x] a  \n- [ ] **b**",
        ),
        ('<ul><li style="--en-checked:false;"><div>a</div></li></ul>', "- [ ] a"),
        ('<ul><li><div class="checkbox-on"></div> a</li></ul>', "- [x] a"),
        (
            '<div style="--en-codeblock:true"><div>a #b</div><div>  c_</div></div>',
            "```\na #b\n  c_\n```",
        ),
        ('<img src="https://a.example/s/*">', "![a.example](https://a.example/s/*)"),
        ('<a href="https://a.example/">^1</a>', r"[\^1](https://a.example/)"),
        ('<p>Save <a href="#"></a><a href="#">now</a></p>', "Save now"),
        ("<p>snake_case&nbsp;#5a [[b]]</p>", r"snake_case \#5a \[\[b\]\]"),
        (
            (
                '<table><tr><td rowspan="2">a</td><td colspan="2">b</td></tr>'
                "<tr><td>c</td><td>d</td></tr></table>"
            ),
            "| a | b |  |\n| --- | --- | --- |\n|  | c | d |",
        ),
        ("<table><tr><td><pre>a</pre></td></tr></table>", "```\na\n```"),
        ('<div style="display:none">folded</div>', "folded"),
        ("10<sup>6</sup> H<sub>2</sub>O", "10<sup>6</sup> H<sub>2</sub>O"),
        ('<span style="text-decoration: line-through">a </span>b', "~~a~~ b"),
        (
            '<style>.c1{vertical-align:super}</style>m<span class="c1">2</span>',
            "m<sup>2</sup>",
        ),
        ('<span style="--en-highlight:yellow">a</span> b==c', r"==a== b\=\=c"),
        ("<div>if a:</div><div>&nbsp; &nbsp;b</div>", "if a:  \n\xa0\xa0\xa0b"),
        ("<div><en-todo/>a</div><div>b</div>", "- [ ] a\n\nb"),
        ("<ul><li><en-todo/>a</li></ul>" * 2, "- [ ] a\n- [ ] a"),
        (
            '<ol><li>a</ol><ol start="2"><li>b</ol><ol start="3"><li>c</ol>',
            "1. a\n2. b\n3. c",
        ),
        (
            '<div style="--en-codeblock:true;--en-syntaxLanguage:go">a</div>',
            "```go\na\n```",
        ),
        (
            '<pre><a href="https://a.org">b</a></pre>',
            "```\nb\n```\n\n[b](https://a.org)",
        ),
        (
            '<figure class="callout" style="white-space:pre-wrap">a\nb</figure>',
            "> a  \n> b",
        ),
        (
            (
                '<span class="katex"><math><mi>ez</mi><annotation'
                ' encoding="application/x-tex">e^z</annotation></math>ez</span>'
            ),
            "$e^z$",
        ),
        ('<a href="#x">a</a><h2 id="x">b c</h2>', "[a](#b%20c)\n\n## b c"),
        ("<table><tr><td>1<br/>2</td></tr></table>", "| 1<br>2 |\n| --- |"),
        ('<a href="/wiki/Bean">a</a><script>b</script>', "a"),
    ],
)
def test_markup_of_note_apps_becomes_markdown(graph, content, text):
    """Plain text makes no tags or links."""
    graph.file("enex", enex(enex_note("N", content)), "/a.enex")

    assert (graph.text("N"), graph.links("N")) == (text + "\n", set())


def test_a_folder_of_pages_keeps_titles_times_tags_links_and_files(graph):
    """Also in a code page, and with a picture inside the page."""
    beans = (
        '<meta charset="windows-1252"><title>Böhnchen</title>'
        '<meta itemprop="created" content="20240131T101500Z">'
        '<meta name="keywords" content="garden, old boat"><h1>Böhnchen</h1>'
        '<a href="../Soil%20%231.htm#top">soil</a><img src="a (1).png">'
        '<video src="../b.mp4"></video><img src="data:image/png;base64,AAEC">'
    )
    files = {
        "Beds/a (1).png": b"png",
        "Beds/beans.html": beans.encode("cp1252"),
        "Soil #1.htm": "<p>Clay #wet",
        "b.mp4": b"mp4",
    }

    graph.file("markdown", packed(files), "/export")

    node = graph.node("Beds/beans")
    assert (node.label, node.created_ms) == ("Böhnchen", 1_706_696_100_000)
    assert graph.text("Beds/beans").startswith("[soil](../Soil%20%231.md)")
    assert graph.targets("Beds/beans") == {
        *("Soil #1", "Beds/a (1).png", "b.mp4", "attachments/ae4b3280e56e/file.png"),
        *("tag:garden", "tag:old-boat"),
    }
    assert graph.targets("Soil #1") == {"tag:wet"}


def test_unclosed_styles_cannot_multiply_a_page():
    """They are dropped, and the text is kept."""
    styles = "".join(f"<b id={number}>" for number in range(300))

    page = html_text.parse_html(f"<p>{styles}" + "<p>a" * 4000)

    assert (len(page.select("b")), page.text) == (0, "a" * 4000)


def test_a_page_that_is_too_complex_costs_only_itself(graph, monkeypatch):
    """Its tree would take much more memory than its bytes."""
    monkeypatch.setattr(html_text, "MAX_TAGS", 3)

    graph.file("markdown", packed({"a.html": "<p>a", "b.html": "<b>" * 4}), "/export")

    assert graph.labels() == {"a": "a"}
    assert [each.item for each in graph.refusals] == ["b.html"]


def test_what_is_dropped_is_counted(graph):
    """Also in XHTML, where an empty script hides nothing."""
    page = '<head><script src="a.js"/></head><a href="/b">Slate</a><svg/><canvas/>'

    graph.file("markdown", packed({"a.xhtml": page}), "/export")

    assert graph.text("a") == "Slate\n"
    assert [(each.code, each[-2]) for each in graph.remarks] == [
        ("import.dropped_addresses", "1"),
        ("import.dropped_objects", "2"),
    ]
