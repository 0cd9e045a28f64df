"""Writes presentation MathML as TeX."""

import re
import unicodedata
from typing import Final

from turbohtml import Element, Node, Text

from daemon.formats.unconverted import Unconverted

_MAX_DEPTH: Final = 60
_MAX_FENCE: Final = 8
"""Maximum characters of an `mfenced` bracket or separator, since separators repeat."""
_STRUCK: Final = {
    chr(code): rf"\not {parts[0]}"
    for code in range(0x2190, 0x2300)
    if (parts := unicodedata.normalize("NFD", chr(code))).endswith("\u0338")
}
"""Signs such as "not an element of", which the web app's renderer refuses."""
_SIGNS: Final = str.maketrans(
    {each: f"\\{each}" for each in "#$%&_{}"}
    | {"\\": r"\backslash ", "^": r"\hat{}", "~": r"\sim ", "\xa0": "~"}
    | {"\u2212": "-", "\u2032": "'", "\u2033": "''", "\u2016": r"\|"}
    | _STRUCK
    | {"≠": r"\ne ", "∉": r"\notin "}
    | {"\u2061": "", "\u2062": "", "\u2063": "", "\u2064": ""}  # invisible operators
)
_SIGN_IN_TEXT: Final = re.compile(r"([#$%&_{}\\^~])")
_FUNCTIONS: Final = re.compile(
    r"(?:arc)?(?:sin|cos|tan)|(?:sin|cos|tan|cot)h|cot|sec|csc|log|ln|exp|lim|min|max"
    r"|det|gcd|sup|inf"
)
_VARIANTS: Final = {
    "normal": "mathrm",
    "italic": "mathit",
    "bold": "mathbf",
    "bold-italic": "boldsymbol",
    "double-struck": "mathbb",
    "script": "mathcal",
    "fraktur": "mathfrak",
    "sans-serif": "mathsf",
    "monospace": "mathtt",
}
_ACCENTS: Final = {
    **dict.fromkeys("^\u02c6\u0302", "hat"),
    **dict.fromkeys("~\u02dc\u0303", "tilde"),
    **dict.fromkeys("_\xaf\u203e\u2015\u0304\u0305", "overline"),
    **dict.fromkeys("\u2192\u20d7", "vec"),
    **dict.fromkeys(".\u02d9\u0307", "dot"),
    **dict.fromkeys("\xa8\u0308", "ddot"),
    "\u23de": "overbrace",
}
_BELOW: Final = {
    **dict.fromkeys("_\xaf\u203e\u2015\u0332", "underline"),
    "\u23df": "underbrace",
}
_ENCLOSURES: Final = {
    **dict.fromkeys(("box", "roundedbox"), "boxed"),
    "radical": "sqrt",
    "top": "overline",
    "bottom": "underline",
    "updiagonalstrike": "cancel",
    "downdiagonalstrike": "bcancel",
}
_TOKENS: Final = frozenset(("mi", "mn", "mo", "ci", "cn", "mtext", "ms"))
_ROWS: Final = frozenset(("math", "mrow", "mpadded", "mstyle", "merror", "mtd"))
_EMPTY: Final = frozenset(
    ("none", "mprescripts", "annotation", "annotation-xml", "maligngroup", "malignmark")
)
_NO_LINE: Final = re.compile(r"0+(?:\.0*)?[a-z%]*")
_ATOM: Final = re.compile(r"[^\W_]|\\[a-z]+ ")


def tex_of(math: Element, unconverted: Unconverted) -> str:
    """Return the TeX of a formula. An unknown element is written as `name(a, b)`."""
    return _Writer(unconverted).tex(math, 0)


def _name(element: Element) -> str:
    return element.tag.rpartition(":")[2]


def _is_content(node: Node) -> bool:
    if isinstance(node, Element):  # KaTeX adds this operator even to a fraction
        return _name(node) != "mo" or node.text != "\u2061"
    return isinstance(node, Text) and bool(node.data.strip())


def _signs(text: str) -> str:
    return unicodedata.normalize("NFC", " ".join(text.split())).translate(_SIGNS)


def _words(text: str) -> str:
    """Wrap words in TeX's text command; symbols stay outside, for
    portable rendering.
    """
    parts = _SIGN_IN_TEXT.split(text)
    parts[::2] = [each and rf"\text{{{each}}}" for each in parts[::2]]
    parts[1::2] = map(_signs, parts[1::2])
    return "".join(parts)


def _base(tex: str) -> str:
    return tex if _ATOM.fullmatch(tex) else f"{{{tex}}}"


class _Writer:
    def __init__(self, unconverted: Unconverted) -> None:
        self._unconverted = unconverted

    def tex(self, element: Element, depth: int) -> str:
        name = _name(element)
        if name in _EMPTY:
            return ""
        if depth > _MAX_DEPTH:
            self._unconverted.add(f"<{name}>")
            return _words(" ".join(element.stripped_strings))
        if name in _TOKENS and element.select_one("*") is None:
            return self._styled(element, _token(name, element))
        children = [each for each in element.children if _is_content(each)]
        parts = [
            self.tex(each, depth + 1)
            if isinstance(each, Element)
            else _signs(each.text)
            for each in children
        ]
        if name in _ROWS or name in _TOKENS:  # KaTeX puts elements into tokens
            return self._styled(element, _row(parts))
        if name == "mmultiscripts" and parts:
            names = [_name(e) if isinstance(e, Element) else "" for e in children]
            return _multiscripts(parts, names)
        marks = [e.text.strip() for e in children[1:2] if name in ("mover", "munder")]
        tex = _scripted(name, parts, "".join(marks))
        if tex is None:
            tex = _laid_out(name, parts, element)
        if tex is None:
            self._unconverted.add(f"<{name}>")
            return _words(name) + (f"({', '.join(parts)})" if parts else "")
        return tex

    def _styled(self, element: Element, tex: str) -> str:
        variant = element.attr("mathvariant")
        if variant == "normal" and not tex.isalpha():
            return tex
        if variant in _VARIANTS:
            return rf"\{_VARIANTS[variant]}{{{tex}}}"
        if variant:
            self._unconverted.add("mathvariant")
        return tex


def _token(name: str, element: Element) -> str:
    text = element.text.strip()
    if name in ("mtext", "ms"):
        return _words(f'"{text}"' if name == "ms" else element.text)
    if _FUNCTIONS.fullmatch(text):
        return f"\\{text} "
    if name == "mn":
        return _signs(text).replace(",", "{,}")
    is_word = len(text) > 1 and text.isalpha() and not element.attr("mathvariant")
    return rf"\mathrm{{{text}}}" if is_word else _signs(text)


def _row(parts: list[str]) -> str:
    """Join parts; two numbers must not become one."""
    pairs = zip(["", *parts], parts, strict=False)
    return "".join(
        r"\," * (before[-1:].isdecimal() and each[:1].isdecimal()) + each
        for before, each in pairs
    )


def _scripted(name: str, parts: list[str], mark: str) -> str | None:
    match name, parts:
        case "msup", [base, above]:
            return f"{_base(base)}^{{{above}}}"
        case "msub", [base, below]:
            return f"{_base(base)}_{{{below}}}"
        case "msubsup", [base, below, above]:
            return f"{_base(base)}_{{{below}}}^{{{above}}}"
        case "mover", [base, _] if mark in _ACCENTS:
            return rf"\{_ACCENTS[mark]}{{{base}}}"
        case "munder", [base, _] if mark in _BELOW:
            return rf"\{_BELOW[mark]}{{{base}}}"
        case "mover", [base, above]:
            return rf"\overset{{{above}}}{{{base}}}"
        case "munder", [base, below]:
            return rf"\underset{{{below}}}{{{base}}}"
        case "munderover", [base, below, above]:
            return rf"\mathop{{{base}}}\limits_{{{below}}}^{{{above}}}"
        case _:
            return None


def _laid_out(name: str, parts: list[str], element: Element) -> str | None:
    match name, parts:
        case "mfrac", [above, below]:
            has_line = not _NO_LINE.fullmatch(element.attr("linethickness") or "")
            command = r"\frac" if has_line else r"\genfrac{}{}{0pt}{}"
            return f"{command}{{{above}}}{{{below}}}"
        case "msqrt", _:
            return rf"\sqrt{{{_row(parts)}}}"
        case "mroot", [base, index]:
            return rf"\sqrt[{_base(index)}]{{{base}}}"
        case "mphantom", _:
            return rf"\phantom{{{_row(parts)}}}"
        case "mspace", _:
            return r"\;"
        case "semantics" | "maction", _:
            return "".join(parts[:1])
        case "mtable", _:
            return r"\begin{matrix}" + r" \\ ".join(parts) + r"\end{matrix}"
        case "mtr", _:
            return " & ".join(parts)
        case "mlabeledtr", [label, *cells]:
            return " & ".join((*cells, label))
        case "mfenced", _:
            return _fenced(parts, element)
        case "menclose", _ if command := _ENCLOSURES.get(
            element.attr("notation") or "", ""
        ):
            return rf"\{command}{{{_row(parts)}}}"
        case _:
            return None


def _fenced(parts: list[str], element: Element) -> str:
    def given(name: str, default: str) -> str:
        value = element.attr(name)
        return default if value is None else "".join(value.split())[:_MAX_FENCE]

    separators = given("separators", ",") or " "
    inner = "".join(
        (_signs(separators[min(at, len(separators)) - 1]) if at else "") + each
        for at, each in enumerate(parts)
    )
    return _signs(given("open", "(")) + inner + _signs(given("close", ")"))


def _multiscripts(parts: list[str], names: list[str]) -> str:
    def scripts(pairs: list[str]) -> str:
        both = zip(pairs[::2], [*pairs[1::2], ""], strict=False)
        return "".join(f"{{}}_{{{below}}}^{{{above}}}" for below, above in both)

    cut = names.index("mprescripts") if "mprescripts" in names else len(names)
    return scripts(parts[cut + 1 :]) + parts[0] + scripts(parts[1:cut])
