"""Removes the hidden parts of a paragraph or heading, for `visible_text`.

The text has no control characters, so some of them mark links, added signs, and the
characters of code and formulas to which no later rule may apply.
"""

import re
from bisect import bisect_left
from collections.abc import Mapping
from functools import cached_property
from typing import Final
from urllib.parse import unquote

from daemon.formats.markdown.comment_callouts import COMMENT_TYPE
from daemon.formats.markdown.inline_spans import InlineSpans
from daemon.formats.markdown.links import LINK_TARGET, WIKI_LINK
from daemon.formats.markdown.passages import reference_name

OMISSION: Final = "[…]"
VISIBLE_LINK: Final = re.compile(
    "\x01(?P<target>[^\x01-\x03]*+)\x02(?P<words>[^\x01-\x03]*+)\x03"
)
"""The one form that links have in visible text."""
_PROTECTED: Final = str.maketrans("\n:", "\x04\x05")
_RESTORED: Final = str.maketrans("\x04\x05", "\n:", "\x06\x07")
_ADDED: Final = re.compile("\x06[^\x06\x07]*+\x07")
_OMITTED: Final = f"\x06{OMISSION}\x07"
_MAX_BRACKETS: Final = 8
_MAX_INLINE_FORMULA: Final = 1_000
_CLOSERS: Final = {
    "%%": "%%",
    "<!--": "-->",
    "<%": "%>",
    "{{": "}}",
    "#+BEGIN_COMMENT": "#+END_COMMENT",
    ":LOGBOOK:": ":END:",
}
_SIGN: Final = re.compile(
    rf"\\[!-/:-@\[-`{{-~]|!?(?:{WIKI_LINK})|``*+|\$\$?|%%|<!--|<%|<|!?\[|\]"
    r"|\{\{(?=\w+ )|#\+BEGIN_COMMENT|:LOGBOOK:|(?<![^\s(])#[^\s#!-,.:-@\[-^`{-~]++"
)
_NAME_IN_CODE: Final = re.compile(
    r"(?<![\w\])])\[\[(?![\s\"':\\\[]|[\d\s.,]++\])(?>[^\[\]\n]|\[[^\[\]\n]*\])++\]\]"
)
"""Matches `[[note name]]` in code, but not arrays, indexes or shell tests."""
_MARKUP: Final = re.compile(
    r"%%|<!--|<%|`|~~~|!\[|\[\[(?![\d\s.,]++\])|\w::|</\w|<\w++\s++(?:[\w-]++=[\"']|hidden)"
    r"|\]\(<|\.md\b|%20|://|\[\^\w++\]|\s#[^\W\d]"
    rf"|>\s*+{COMMENT_TYPE}"
)
_TEX_COMMENT: Final = re.compile(r"(\\.)|%.*")
_HIDING_TAG: Final = re.compile(
    r"<(script|style|template|textarea|noscript|iframe|object|svg|head|title|pre|table"
    r"|a(?=\s[^<>]*?href\s*+=\s*+[\"']?+(?!https?:|#))"
    r"|[a-z][a-z0-9-]*+(?=[^<>]*?(?:\s(?:aria-)?hidden|\sclass\s*=|display\s*:\s*none"
    r"|visibility|opacity|font-size\s*:\s*0(?![.\d]*[1-9])|transparent)))(?=[\s>])",
    re.IGNORECASE,
)
"""Matches a tag whose content may be hidden, if only by a class and the vault's CSS."""
_VOID_TAGS: Final = frozenset({"br", "hr", "img", "input", "link", "meta", "source"})
_TAG_NAME: Final = re.compile(r"[\s>]|(?<=\w)/")
_TAG_SIGNS: Final = {
    "<sup": "^(",
    "</sup": ")",
    "<sub": "\\_(",
    "</sub": ")",
    **dict.fromkeys(("<s", "</s", "<del", "</del"), "~~"),
    **dict.fromkeys(("<img", "<video", "<audio"), OMISSION),
}
"""Replacements for HTML tags whose removal would change a text's meaning."""
_LOOSE_TARGET: Final = re.compile(
    r"\(([^()\n]{1,500}\.[a-z]{2,4}(?:#[^()\n]{0,500})?)\)"
)
"""A path with spaces makes no link, but still names a file."""
_REFERENCE: Final = re.compile(r"\[([^\[\]\n]{0,999}+)\]")
_QUERY: Final = re.compile(r"`++\s*+\$?=(?![=>]*+\s*+`)")
_UNSAFE_IN_LINK: Final = re.compile(r"[\[\]|\x00-\x04\x08-\x1f]")


def restored(text: str) -> str:
    """Turn the placeholders in `InlineReader` output back into Markdown. Links stay in
    the form of `VISIBLE_LINK`.
    """
    return text.translate(_RESTORED)


def as_written(text: str) -> str:
    """Return the result of `InlineReader` with wiki links, and without added signs."""
    text = VISIBLE_LINK.sub(lambda e: f"[[{e['words'] or e['target']}]]", text)
    return restored(_ADDED.sub("", text))


def has_markup(text: str) -> bool:
    """Whether code or a formula would hide or link anything if it were prose."""
    return _MARKUP.search(text) is not None


def without_note_names(code: str) -> str:
    return _NAME_IN_CODE.sub("[[…]]", code)


class InlineReader:
    """Reads the passages of one text in order. Hidden text may reach over many."""

    def __init__(self, text: str, definitions: Mapping[str, str]) -> None:
        self._text, self._definitions = text, definitions
        self.read_until = 0
        """The end of the last comment, hidden element or display formula."""

    def read(self, start: int, end: int) -> str:
        """Return the visible Markdown of a passage."""
        text = self._text[start:end]
        spans, parts, at = InlineSpans(text), list[str](), 0
        brackets: list[int] = []
        while found := _SIGN.search(text, at):
            sign, after = found[0], found.end()
            parts.append(text[at : found.start()])
            if sign == "%%" and self._is_stray(start + found.start(), end):
                self.read_until = len(self._text)
            elif sign in _CLOSERS:
                self._skip(_CLOSERS[sign], start + after)
            elif sign == "$$":
                parts.append(self._display_formula(start + after))
            elif sign[0] in "`<$" and (span := _span_at(found, spans)):
                after = found.start() + len(span)
                parts.append(self._span(span, start + after))
            elif sign.startswith("![["):
                parts.append(_OMITTED)
            elif sign.startswith("[["):
                parts.append(self._wiki_link(start + found.start(), start + after))
            elif sign == "]" and brackets:
                opened = brackets.pop()
                shown, after = self._bracketed("".join(parts[opened:]), text, after)
                parts[opened:] = [shown]
            elif not sign.startswith("#") or sign[1:].isdigit():
                brackets += [len(parts)] * (sign in ("[", "!["))
                parts.append(sign)
            at = max(after, self.read_until - start)
            del brackets[:-_MAX_BRACKETS]  # each level of brackets is joined again
        return "".join([*parts, text[at:]])

    @cached_property
    def _comment_marks(self) -> list[int]:
        return [each.start() for each in re.finditer("%%", self._text)]

    def _is_stray(self, at: int, end: int) -> bool:
        """Whether a `%%` within a line may have no partner, as in "50%% more".

        Paired with the start of a later comment, it would reveal that comment.
        """
        marks = self._comment_marks
        return (
            (len(marks) - bisect_left(marks, at)) % 2 == 1
            and self._text.find("%%", at + 2, end) < 0
            and bool(self._text[self._text.rfind("\n", 0, at) + 1 : at].strip("> \t"))
        )

    def _skip(self, closer: str, start: int) -> None:
        """Skip the text up to a closing sign, or all the rest if there is none."""
        at = self._text.find(closer, start)
        self.read_until = len(self._text) if at < 0 else at + len(closer)

    def _skip_element(self, name: str, start: int) -> None:
        depth, self.read_until = 1, len(self._text)
        tags = re.compile(rf"<(/?){re.escape(name)}(?:\s[^<>]*+)?>", re.IGNORECASE)
        for tag in tags.finditer(self._text, start):
            depth += -1 if tag[1] else 1
            if not depth:
                self.read_until = tag.end()
                return

    def _display_formula(self, start: int) -> str:
        end = self._text.find("$$", start)
        if end < 0:
            self.read_until = start
            return "\x06\\$\\$\x07"
        formula = self._text[start:end]
        if has_markup(formula):
            self.read(start, end)  # a comment may begin in it, and end later
            self.read_until = max(self.read_until, end + 2)
            return _OMITTED
        self.read_until = end + 2
        formula = _TEX_COMMENT.sub(r"\1", formula).translate(_PROTECTED)
        return f"\x06$${formula}$$\x07"

    def _span(self, span: str, end: int) -> str:
        """Return the visible part of inline code, a formula or an HTML tag."""
        if span[0] != "<":
            shown = without_note_names(span).translate(_PROTECTED)
            return _OMITTED if _QUERY.match(span) else shown
        hiding = _HIDING_TAG.match(span)
        if hiding and not span.endswith("/>") and hiding[1].lower() not in _VOID_TAGS:
            self._skip_element(hiding[1], end)
            return _OMITTED
        name = _TAG_NAME.split(span.lower(), 1)[0]
        if "://" in name:
            return _OMITTED
        if name in _TAG_SIGNS:
            return f"\x06{_TAG_SIGNS[name]}\x07"
        return " " if name == "<br" else ""

    def _wiki_link(self, start: int, end: int) -> str:
        inner = self._text[start + 2 : end - 2]
        if has_markup(inner):
            inner = self.read(start + 2, end - 2)
        return _link(*inner.replace("\\|", "|").partition("|")[::2])

    def _bracketed(self, opened: str, text: str, end: int) -> tuple[str, int]:
        """Return the visible form and the end of a link, an image or `[words]`."""
        words = opened.partition("[")[2]
        target = self._definitions.get(reference_name(words))
        if inline := LINK_TARGET.match(text, end) or _LOOSE_TARGET.match(text, end):
            target, end = inline[inline.lastindex or 0], inline.end()
        elif text.startswith(":", end):
            return f"{opened}]", end
        elif (reference := _REFERENCE.match(text, end)) and reference[1][:1] != "^":
            name = reference_name(reference[1] or words)
            if name in self._definitions:
                target, end = self._definitions[name], reference.end()
        if words.startswith("^") or "::" in words:  # a footnote's mark, or a field
            return "", end
        if target is None:
            return f"{opened}]", end
        if opened.startswith("!"):
            return _OMITTED, end
        if re.match(r"https?://|mailto:|#", target, re.IGNORECASE):
            return words, end
        # The address of an app, such as obsidian://, may end with the name of a note.
        name = unquote(target.strip("[]"))
        return _link(name.rpartition("=")[2] if "://" in name else name, words), end


def _span_at(sign: re.Match[str], spans: InlineSpans) -> str:
    """Return the inline code, formula or HTML tag that begins with a sign, or ""."""
    start, is_formula = sign.start(), sign[0] == "$"
    end = spans.end_of(sign[0], start)
    if end is None or (is_formula and end - start > _MAX_INLINE_FORMULA):
        return ""
    span = sign.string[start:end]
    is_prose = is_formula and (has_markup(span) or "$" in span[1:-1] or "\n" in span)
    return "" if is_prose else span


def _link(target: str, words: str) -> str:
    parts = (VISIBLE_LINK.sub("…", each) for each in (target, words))
    target, words = (_UNSAFE_IN_LINK.sub(" ", each).strip() for each in parts)
    return f"\x01{target}\x02{words}\x03"
