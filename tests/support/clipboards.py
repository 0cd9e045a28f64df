"""HTML in the form in which browsers and editors put it on the clipboard."""

from typing import Final

_COMPUTED: Final = (
    "color: rgb(32, 33, 34); font-family: sans-serif; font-size: 16px; font-style:"
    " normal; font-weight: 400; white-space: normal; background-color: rgb(255, 255,"
    " 255); text-decoration-thickness: initial; text-decoration-color: initial;"
)
WIKIPEDIA: Final = f"""<meta charset='utf-8'><p style="{_COMPUTED}">A<span> </span>\
<a href="https://wiki.example/wiki/Litre" title="Litre" style="text-decoration: none; \
color: rgb(51, 102, 204); background: none;">tank</a><span> </span>holds 10<sup>3</sup>\
 or <span class="frac">1<span class="sr-only">+</span><sup>1</sup>&frasl;<sub>2</sub>\
</span>:<span> </span><span class="mwe-math-element"><span class="mwe-math-mathml-inline
mwe-math-mathml-a11y" style="display: none;"><math alttext="{{\\displaystyle |x|}}">\
<semantics><mrow><mo>|</mo><mi>x</mi><mo>|</mo></mrow><annotation \
encoding="application/x-tex">{{\\displaystyle |x|}}</annotation></semantics></math>\
</span><img src="https://wiki.example/math/render/svg/9f" aria-hidden="true" \
class="mwe-math-fallback-image-inline" alt="{{\\displaystyle |x|}}"></span> and <math>\
<mfrac><mi>a</mi><mn>2</mn></mfrac></math>.</p>"""

_RUN: Final = (
    "font-size:11pt;font-family:Arial,sans-serif;color:#000000;background-color:"
    "transparent;font-style:normal;font-variant:normal;text-decoration:none;"
    "white-space:pre;white-space:pre-wrap;"
)
_PLAIN: Final = f'<span style="{_RUN}font-weight:400;vertical-align:baseline;">'
_ITEM: Final = (
    f'<li dir="ltr" style="list-style-type:disc;{_RUN}" aria-level="1">'
    f'<p dir="ltr" style="line-height:1.38;" role="presentation">{_PLAIN}'
)
GOOGLE_DOCS: Final = f"""<meta charset='utf-8'><meta charset="utf-8"><b \
style="font-weight:normal;" id="docs-internal-guid-5c1e"><p dir="ltr">{_PLAIN}The \
</span><span style="{_RUN}font-weight:700;">roof</span>{_PLAIN} has 40 m</span>{_PLAIN}\
<span style="font-size:0.6em;vertical-align:super;">2</span></span></p><ul>{_ITEM}oak\
</span></p></li>{_ITEM}fir</span></p></li></ul><p dir="ltr">{_PLAIN}<span \
style="border:none;display:inline-block;"><img \
src="data:image/png;base64,iVBORw0KGgo=" width="60"></span></span></p></b>\
<br class="Apple-interchange-newline">"""


def _word_item(level: int, mark: str, text: str) -> str:
    return f"""<p class=MsoListParagraphCxSpMiddle style='text-indent:-.25in;mso-list:\
l0 level{level} lfo1'><![if !supportLists]><span style='font-family:Symbol'><span
style='mso-list:Ignore'>{mark}<span style='font:7.0pt "Times New Roman"'>&nbsp;&nbsp;
</span></span></span><![endif]>{text}<o:p></o:p></p>

"""


WORD: Final = f"""<html xmlns:o="urn:schemas-microsoft-com:office:office">
<head><meta http-equiv=Content-Type content="text/html; charset=windows-1252">
<link rel=File-List href="file:///C:/Temp/msohtmlclip1/01/clip_filelist.xml">
<!--[if gte mso 9]><xml><o:OfficeDocumentSettings/></xml><![endif]-->
<style><!-- p.MsoNormal {{margin:0in; font-size:11.0pt;}} --></style></head>
<body lang=DE style='tab-interval:.5in'><!--StartFragment-->
<h1>Größe<o:p></o:p></h1>

<p class=MsoNormal><b>CO<sub>2</sub></b> is <span style='color:red'>high</span>.\
<o:p></o:p></p>

<p class=MsoNormal><o:p>&nbsp;</o:p></p>

{_word_item(1, "·", "oak")}{_word_item(2, "1.", "old")}{_word_item(1, "·", "fir")}\
<p class=MsoNormal><!--[if gte vml 1]><v:shape id="Picture_1"></v:shape><![endif]-->\
<![if !vml]><img src="file:///C:/Temp/msohtmlclip1/01/clip_image002.png"><![endif]>\
<o:p></o:p></p>
<!--EndFragment--></body></html>"""

CODE_EDITOR: Final = """<meta charset='utf-8'><div style="color: #cccccc;\
background-color: #1f1f1f;font-family: Menlo, Monaco, monospace;font-weight: normal;\
white-space: pre;"><div><span style="color: #569cd6;font-weight: bold;"># Roof</span>\
</div><br><div><span style="color: #6796e6;">-</span><span> a_b * 2</span></div>\
</div>"""

AS_MARKDOWN: Final = {
    WIKIPEDIA: (
        'A [tank](https://wiki.example/wiki/Litre "Litre") holds 10<sup>3</sup> or'
        " 1+<sup>1</sup>\u2044<sub>2</sub>: ${\\displaystyle |x|}$ and $\\frac{a}{2}$."
    ),
    GOOGLE_DOCS: "The **roof** has 40 m<sup>2</sup>\n\n- oak\n- fir",
    WORD: "# Größe\n\n**CO<sub>2</sub>** is high.\n\n- oak\n  1. old\n- fir",
}
