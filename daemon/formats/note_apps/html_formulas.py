"""Replaces the formulas of a page by their TeX: MathML, KaTeX and MathJax."""

import re
from collections import Counter
from typing import Final

from turbohtml import Document, Element, Text

from daemon.formats.note_apps.html_blocks import previous_content
from daemon.formats.note_apps.html_inline import FORMULA
from daemon.formats.note_apps.mathml import tex_of
from daemon.formats.unconverted import Unconverted

_MATH: Final = r"math, mml\:math, m\:math"
_SOURCE: Final = "annotation[encoding$=tex i]"
_DRAWN: Final = ".katex, .mwe-math-element, mjx-container"
"""Containers that have both MathML and its rendering."""
_TEX_COMMENT: Final = re.compile(r"(\\.)|%.*")
_DELIMITED: Final = re.compile(r"(\$\$?)((?>\\.|[^$\\])*+)\1")
_ENDS_FORMULA: Final = re.compile(
    r"(\\(?:text[a-z]*|[mh]box)\{(?>[^{}$]|\$(?>[^{}$]|\{[^{}$]*+\})++\$)*+\}|\\.)"
    r"|\$|\\$"
)
"""Matches a dollar or final backslash, which would break a Markdown formula. The group
matches escapes and text commands, which must stay unchanged.
"""


def fit_formulas(
    page: Document, unconverted: Unconverted, *, is_cell: bool = False
) -> None:
    """Replace each formula and its drawing. With `is_cell`, the page is one cell."""
    for script in page.select('script[type^="math/tex"]'):  # MathJax 2
        while isinstance(drawn := previous_content(script), Element):
            if not drawn.matches('[class^="MathJax"], [class*=" MathJax"]'):
                break
            drawn.extract()
        is_block = "display" in (script.attr("type") or "")
        put_formula(script, script.text, is_block=is_block, is_cell=is_cell)
    formulas = page.select(_MATH)
    counts = Counter(math.closest(_DRAWN) for math in formulas)
    for math in formulas:
        if isinstance(math.parent, Element) and math.parent.closest(_MATH) is not None:
            continue
        source = math.select_one(_SOURCE)
        tex = (math.attr("alttext") or "") if source is None else source.text
        whole = math.closest(_DRAWN)
        put_formula(
            math if whole is None or counts[whole] > 1 else whole,
            tex.strip() or tex_of(math, unconverted),
            is_block=math.attr("display") == "block",
            is_cell=is_cell,
        )
    for each in page.select(f"{FORMULA} + {FORMULA}"):
        if isinstance(each.previous_sibling, Element):  # `$a$$b$` is one formula
            each.insert_before(Text(" "))


def put_formula(
    place: Element, tex: str, *, is_block: bool, is_cell: bool = False
) -> None:
    """Replace an element by a formula on one line."""
    tex = " ".join(_TEX_COMMENT.sub(r"\1", tex).split())
    if delimited := _DELIMITED.fullmatch(tex):
        tex = delimited[2].strip()
    tex = _ENDS_FORMULA.sub(lambda e: e[1] or (r"\$" if e[0] == "$" else r"\ {}"), tex)
    if is_cell or place.closest("td, th") is not None:
        tex = tex.replace(r"\|", r"\Vert{}").replace("|", r"\vert{}")
    dollars = "$$" if is_block else "$"
    text = tex and f"{dollars}{tex}{dollars}"
    place.replace_with(Element(FORMULA, {}, [Text(text)]))
