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
"""These hold MathML, and a drawing of the same."""
_TEX_COMMENT: Final = re.compile(r"(\\.)|%.*")


def fit_formulas(page: Document, unconverted: Unconverted) -> None:
    """Replace each formula, and what is drawn beside it."""
    for script in page.select('script[type^="math/tex"]'):  # MathJax 2
        while isinstance(drawn := previous_content(script), Element):
            if not drawn.matches('[class^="MathJax"], [class*=" MathJax"]'):
                break
            drawn.extract()
        is_block = "display" in (script.attr("type") or "")
        put_formula(script, script.text, is_block=is_block)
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
        )
    for each in page.select(f"{FORMULA} + {FORMULA}"):
        if isinstance(each.previous_sibling, Element):  # `$a$$b$` is one formula
            each.insert_before(Text(" "))


def put_formula(place: Element, tex: str, *, is_block: bool) -> None:
    """Replace an element by a formula on one line."""
    tex = " ".join(_TEX_COMMENT.sub(r"\1", tex).split())
    if place.closest("td, th") is not None:
        tex = tex.replace(r"\|", r"\Vert{}").replace("|", r"\vert{}")
    dollars = "$$" if is_block else "$"
    text = tex and f"{dollars}{tex}{dollars}"
    place.replace_with(Element(FORMULA, {}, [Text(text)]))
