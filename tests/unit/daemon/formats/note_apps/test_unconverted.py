"""A converted note keeps its meaning, or a remark names what was dropped."""

import html
import io
import json
import zipfile

import pytest

from daemon.cli.importable import open_importable
from daemon.cli.reading_notes import is_plain_vault
from daemon.formats.note_apps.titles import with_title
from daemon.formats.tar import ArchivedFile
from tests.support.replicas.app_exports import (
    enex,
    enex_note,
    enex_resource,
    joplin_item,
    keep_json,
    packed,
)

X, N = "<mi>x</mi>", "<mn>2</mn>"
EVENT = {"summary": "Vet", "start": 1_706_696_100_000, "links": [{"uri": "tel:1"}]}


def named(graph):
    """Return what the import says that it could not convert."""
    found = (e for e in graph.remarks if e.code == "import.unconverted")
    return "".join(each.values["names"] for each in found)


def zipped(files):
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, each in files.items():
            archive.writestr(name, each)
    return content.getvalue()


def marked(style, content=""):
    return f'<div style="{html.escape(style)}">{content}</div>'


@pytest.mark.parametrize(
    ("mathml", "tex", "names"),
    [
        ("<mn>1</mn><mfrac><mn>3</mn><mn>4</mn></mfrac>", r"1\frac{3}{4}", ""),
        (f"<msqrt>{X}</msqrt><mroot>{X}{N}</mroot>", r"\sqrt{x}\sqrt[2]{x}", ""),
        (f"<msubsup><mn>10</mn>{X}{N}</msubsup>", "{10}_{x}^{2}", ""),
        (f"<mi>sin</mi><mo>&#x2061;</mo><mfenced>{X}{N}</mfenced>", r"\sin (x,2)", ""),
        (f"<mover>{X}<mo>&#xaf;</mo></mover>{N}{N}", r"\overline{x}2\,2", ""),
        ("<mtext>5% of</mtext><mo>$</mo>", r"\text{5}\%\text{ of}\$", ""),
        (
            "<mtable>" + f"<mtr><mtd>{X}</mtd><mtd>{N}</mtd></mtr>" * 2 + "</mtable>",
            r"\begin{matrix}x & 2 \\ x & 2\end{matrix}",
            "",
        ),
        (f"<mo><mfrac>{N}{N}</mfrac></mo>", r"\frac{2}{2}", ""),
        ("<mo>=&#x338;</mo><mo>⊄</mo>", r"\ne \not ⊂", ""),
        (f"<mfrac>{X}<mo>&#x2061;</mo>{N}</mfrac>", r"\frac{x}{2}", ""),
        (f"<mlongdiv>{N}{N}</mlongdiv>", r"\text{mlongdiv}(2, 2)", "<mlongdiv> (1)"),
        ("<mrow>" * 400 + X + "</mrow>" * 400, r"\text{x}", "<mrow> (1)"),
    ],
    ids=range(12),
)
def test_mathml_becomes_tex(graph, mathml, tex, names):
    """No two numbers become one."""
    graph.file("markdown", packed({"a.html": f"<math>{mathml}</math>"}), "/export")

    assert (graph.text("a"), named(graph)) == (f"${tex}$\n", names)


@pytest.mark.parametrize(
    ("content", "text", "names"),
    [
        (marked("--en-formulablock:true", "<div>a_1</div>*b"), "$$a_1 *b$$", ""),
        (
            marked("--en-mermaidblock:true", "<div>graph</div><div>a --&gt; b</div>"),
            "```mermaid\ngraph\na --> b\n```",
            "",
        ),
        (marked("--en-callout:true; --en-emoji:🔥;", "<div>a</div>"), "> 🔥 a", ""),
        (
            marked(f"--en-calendarEvent:{json.dumps(json.dumps(EVENT))};"),
            "> Vet  \n> 2024-01-31 10:15 UTC  \n> <tel:1>",
            "",
        ),
        (marked("--en-calendarEvent:?", "a"), "a", "--en-calendarEvent (1)"),
        (marked("--en-href:https://a.org; --en-title:A"), "[A](https://a.org)", ""),
        (
            "<div>a</div>" + marked("padding-left:40px", "b"),
            "a  \n" + "\xa0" * 4 + "b",
            "",
        ),
        (
            marked("--en-poll:true", "<en-vote>a</en-vote>"),
            "a",
            "--en-poll (1), <en-vote> (1)",
        ),
        (marked("color:#f00", "a") + marked("color:#333"), "a", "color (1)"),
        ('<ol reversed=""><li>a</li></ol>', "1. a", "<ol reversed> (1)"),
        ("<center>1</center><center>2</center>", "1  \n2", ""),
        ('<ruby>木<rt>ki</rt></ruby> <abbr title="b">a</abbr>', "木(ki) a (b)", ""),
        ('<i class="MathJax">x2</i><script type="math/tex">x^2</script>', "$x^2$", ""),
        (f"<mml:math><mml:msup>{X}{N}</mml:msup></mml:math>", "$x^{2}$", ""),
        (f'<i class="katex"><math>{X}</math><math>{N}</math></i>', "*$x$ $2$*", ""),
    ],
    ids=range(15),
)
def test_blocks_and_elements_are_converted_or_named(graph, content, text, names):
    """The text of an unknown one stays."""
    graph.file("enex", enex(enex_note("N", content)), "/a.enex")

    assert (graph.text("N"), named(graph)) == (text + "\n", names)


def test_evernote_keeps_descriptions_and_details_of_tasks(graph):
    """Its unknown fields and unreadable times are named."""
    shown, resource = enex_resource("a.png", b"png")
    reminder = "<reminder><reminderDate>2024010{}T070000Z</reminderDate></reminder>"
    more = (
        f"{resource}<note-attributes><mood>calm</mood></note-attributes><task><title>Sow"
        f"</title><taskFlag>true</taskFlag><size>2</size>{reminder.format(1)}"
        f"{reminder.format(2)}</task>"
    )
    content = shown.replace("/>", ' alt="a [gate] for $1"/>')

    graph.file("enex", enex(enex_note("N", content, more, "soon")), "/a.enex")

    assert graph.text("N").startswith(r"![a \[gate\] for \$1](attachments/")
    assert graph.text("N").endswith(
        "Sow (reminder 2024-01-01 07:00 UTC, reminder 2024-01-02 07:00 UTC, flagged)\n"
    )
    assert named(graph) == "created (1), mood (1), size (1)"


def test_the_remark_has_a_limit(graph):
    """All are still counted."""
    page = "".join(f"<x-{number}>a</x-{number}>" for number in range(100))

    graph.file("markdown", packed({"a.html": page}), "/export")

    assert named(graph).endswith("<x-9> (1), … (60)")


def test_joplin_keeps_what_html_says_of_attachments(graph):
    """A player keeps its file, too."""
    address, path = f":/{'2' * 32}", "attachments/222222222222/b.png"
    image = f"""<img alt='a &amp; b' src="{address}" title="c">"""
    text = f'A\n\n{image}<video src="{address}">'
    files = joplin_item(1, 1, text, user_data="{}") | joplin_item(2, 4, "b.png")
    files |= joplin_item(3, 13) | {f"resources/{'2' * 32}.png": "B"}

    graph.file("jex", packed(files), "/a.jex")

    assert graph.text("A") == f'![a & b]({path} "c")<video src="{path}">\n'
    assert named(graph) == "type_: 13 (1), user_data (1)"


@pytest.mark.parametrize(
    ("time", "created_ms", "names"),
    [
        (1.6e15, 1_600_000_000_000, ""),
        (1_600_000_000_000, 1_600_000_000_000, ""),
        ("2020-09-13T12:26:40Z", 1_600_000_000_000, ""),
        (0, 1_700_000_600_000, ""),
        (float("nan"), 1_700_000_600_000, "createdTimestampUsec (1)"),
        ("soon", 1_700_000_600_000, "createdTimestampUsec (1)"),
    ],
)
def test_a_time_of_keep_is_read_or_named(graph, time, created_ms, names):
    """Without it, the note is as old as its last edit."""
    graph.file("json", keep_json("A", createdTimestampUsec=time).encode(), "/A.json")

    assert (graph.node("A").created_ms, named(graph)) == (created_ms, names)


@pytest.mark.parametrize(
    ("plain", "text", "names"),
    [
        ("a\nb*", "**a**  \nb\\*\n", "tasks (1)"),
        ("other", "other\n", "tasks (1), textContentHtml (1)"),
    ],
)
def test_keep_has_its_formatting_if_both_copies_agree(graph, plain, text, names):
    """Otherwise the plain text counts."""
    formatted = '<p><span style="font-weight:700">a</span></p><p>b*</p>'
    note = keep_json(
        "A", textContent=plain, textContentHtml=formatted, tasks=[{"id": 1}]
    )

    graph.file("json", note.encode(), "/A.json")

    assert (graph.text("A"), named(graph)) == (text, names)


def test_simplenote_keeps_or_names_its_fields(graph):
    """Collaborators have the same property as in Keep."""
    note = {"id": "a", "content": "A", "collaboratorEmails": ["b@c.org"], "mood": 1}
    files = {"source/notes.json": json.dumps({"activeNotes": [note]})}

    graph.file("markdown", packed(files), "/notes.zip")

    assert graph.metadata("A")["shared-with"] == ["b@c.org"]
    assert named(graph) == "mood (1)"


def xmind_json(notes):
    task = {
        "provider": "org.xmind.ui.taskInfo",
        "content": [{"name": "progress", "content": "5"}],
    }
    topic = {
        "id": "a",
        "notes": {"plain": {"content": "the bus"}, **notes},
        "extensions": [task, {"provider": "audio"}],
        "numbering": {"numberFormat": "roman"},
    }
    sheet = {"rootTopic": topic, "theme": {"summary": {"type": "summary"}}}
    return {"content.json": json.dumps([sheet])}


LINK = {"href": "https://a.org", "spans": [{"text": "bus"}]}
SPANS = [{"text": "the "}, LINK, {"image": "xap:1.png"}]
XMIND_8 = """<xmap-content><sheet><topic id="a"><notes><html><xhtml:p>the <xhtml:a
xlink:href="https://a.org">bus</xhtml:a><xhtml:img xhtml:src="xap:1.png"/></xhtml:p>
</html><plain>the bus</plain></notes><numbering><prefix/></numbering><extensions>
<extension provider="audio"/><extension provider="org.xmind.ui.taskInfo"><content>
<progress>5</progress></content></extension></extensions></topic></sheet></xmap-content>"""
REAL_HTML = 'the <a href="https://a.org">bus</a><img src="xap:1.png">'


@pytest.mark.parametrize(
    "files",
    [
        xmind_json({"realHTML": {"content": REAL_HTML}}),
        xmind_json({"html": {"content": {"paragraphs": [{"spans": SPANS}]}}}),
        {"content.xml": XMIND_8},
    ],
    ids=["today", "Zen", "XMind 8"],
)
def test_a_note_of_xmind_keeps_links_and_pictures(graph, files):
    """Details of a task are metadata; other extensions and fields are named."""
    graph.file("xmind", zipped(files | {"1.png": "png"}), "/a.xmind")

    assert graph.text("a") == "the [bus](https://a.org)"
    assert graph.links("a") == {("attachment", "attachments/1/image.png")}
    assert graph.metadata("a") == {"task": {"progress": "5"}}
    assert named(graph) in ("audio (1), numbering (1)", "<numbering> (1), audio (1)")


RICH = '10<sup>6</sup> x<sub>i</sub> <s>no</s> <b>a</b> <img src="a.png" alt="gate"/>'
RICH_CONTENT = f'<richcontent TYPE="NODE"><html>{RICH}</html></richcontent>'


@pytest.mark.parametrize(
    ("kind", "document"),
    [
        (
            "opml",
            f'<opml><outline text="{html.escape(RICH)}"><cloud/></outline></opml>',
        ),
        (
            "freemind",
            f"<map><node>{RICH_CONTENT}<cloud/></node></map>",
        ),
    ],
    ids=["OPML", "FreeMind"],
)
def test_a_label_keeps_the_meaning_of_its_markup(graph, kind, document):
    """A power is not another number, and struck words do not count again."""
    graph.file(kind, document.encode(), "/a")

    assert [*graph.labels().values()] == ["10⁶ x_(i) ~~no~~ a gate"]
    assert named(graph) == "<b> (1), <cloud> (1)"


def test_freeplane_keeps_formulas_reminders_and_markdown(graph):
    """Unknown hooks and attributes are named."""
    document = """<map><node ID="a" TEXT="A" ALIAS="b"><hook NAME="Blink"/>
    <hook NAME="plugins/latex/LatexNodeHook.properties" EQUATION="x^2"/>
    <hook NAME="plugins/TimeManagementReminder.xml">
    <Parameters REMINDUSERAT="1706696100000"/></hook>
    <richcontent TYPE="NOTE" CONTENT-TYPE="plain/markdown"><text>*a*</text>
    </richcontent></node></map>"""

    graph.file("freemind", document.encode(), "/a.mm")

    assert graph.text("a") == "$$\nx^2\n$$\n\n*a*"
    assert graph.metadata("a") == {"reminder": "2024-01-31T10:15:00.000Z"}
    assert named(graph) == "ALIAS (1), Blink (1)"


def test_the_markup_of_roam_is_named(graph):
    """Not that in code. A block has the time of its last edit."""
    times = {"create-time": 1_600_000_000_000, "edit-time": 1_700_000_000_000}
    block = {"uid": "b", "string": "{{table}} ^^a^^ `{{x}}`", **times}

    graph.file("json", json.dumps([{"title": "A", "children": [block]}]).encode(), "/a")

    assert named(graph) == "^^ (1), {{table}} (1)"
    assert graph.node("b").updated_ms == times["edit-time"]


@pytest.mark.parametrize(
    ("text", "titled"),
    [
        ("Socks", "---\ntitle: Trip\n---\nSocks"),
        ("---\na: 1\n---\nSocks", "---\ntitle: Trip\na: 1\n---\nSocks"),
        ("# Socks", "# Socks"),
        ("---\nSocks", "---\nSocks"),
    ],
)
def test_a_single_textbundle_is_named_after_its_folder(text, titled):
    """Unless its text has a title."""
    file = with_title(ArchivedFile("text.md", text.encode()), "Trip.textbundle")

    assert file.content.decode() == titled


def test_a_textbundle_reaches_the_converter_with_its_name(graph, tmp_path):
    """As a folder, and packed."""
    (folder := tmp_path / "Trip.textbundle").mkdir()
    (folder / "text.md").write_text("Socks")
    (pack := tmp_path / "a.textpack").write_bytes(
        zipped({"Trip.textbundle/text.md": "Socks"})
    )

    graph.file("markdown", b"".join(open_importable(pack).chunks), "/a.textpack")

    assert [*graph.labels().values()] == ["Trip"]
    assert not is_plain_vault(open_importable(folder).notes)
