"""Makes the texts of a post from a note: its excerpt, and the whole note.

Rule: both are made from `visible_blocks` alone, so nothing hidden is in them.
"""

import re
import unicodedata
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from functools import partial
from itertools import chain, dropwhile, pairwise
from typing import Final

import msgspec

from consensus.records.contribution import Reference
from consensus.records.published_text import MAX_TEXT_BYTES, fitting_characters
from consensus.records.whole_note import POST_LINK
from crdt.read_model.text_search.plain_text import plain_text
from crdt.unicode_forms import LETTER
from daemon.formats.markdown.inline_spans import split_at_spans
from daemon.formats.markdown.visible_inline import OMISSION, VISIBLE_LINK
from daemon.formats.markdown.visible_text import VisibleBlock, line_markers

type _IsPrivate = Callable[[str], bool]
"""Whether the target of a link is no post, so that its name must not be shown."""
type MayName = Callable[[str], bool]
"""Whether the author sends the name of a note that is no post, as plain words."""

USUAL_BYTES: Final = 700
"""The length of an excerpt that its author has not edited."""
_PRIVATE_NAME: Final = "…"
_LEAST_WORDS: Final = 4
_LABELLED: Final = re.compile(
    r"\W*+(?:tags?|status|links?|related|source|date|up|parent|created|type|topics?)"
    r"[^\w:]*+:|[\d\s:./-]{8,}$"
    rf"|\W*+\w++[*_]*+:[*_]*+(?>[\s,|]*+{VISIBLE_LINK.pattern})++$",
    re.IGNORECASE,
)
"""Matches a property-like line at the start of a note, such as `Tags: …` or a date."""
_LINK_ITEM: Final = re.compile(rf"\s*+[-*+] {VISIBLE_LINK.pattern}")
_DOTTED_NAME: Final = re.compile(r"[\w-]++(?>\.[\w-]++)++(?:#.*)?")
_BARE_CALLOUT: Final = re.compile(r"[> ]++\[![^\]\n]*+\](?:[-+].*+| *+[\w:]{0,12}+ *+)")
"""The first line of a callout that can be folded, or whose title is one word."""
_FORMULA: Final = re.compile(r"\$|(?<!=)=(?!=)")
_DATA: Final = re.compile(r"(?<=;base64,)[\w+/=]++")
_WORD: Final = re.compile(
    rf"[\u0e00-\u0eff\u3040-\u30ff\u3400-\u9fff]{{1,2}}|(?:{LETTER}|_){{2,}}"
)
_SENTENCE_END: Final = re.compile(r"[.!?](?=\s)|[。！？।؟۔\n]")  # noqa: RUF001  # other scripts


def no_names(_name: str) -> bool:
    """Hide the names of all unposted notes; the default `MayName`."""
    return False


def excerpt_of(
    blocks: Iterable[VisibleBlock],
    most_bytes: int = USUAL_BYTES,
    is_private: _IsPrivate = lambda _: False,
    may_name: MayName = no_names,
) -> str:
    """Return the first blocks as Markdown, without code and tables; empty without text.

    If these fill less than half of `most_bytes`, the next block may reach up to twice
    `most_bytes`. Only a block that is longer still is cut.
    """
    words = partial(_words, is_private=is_private, may_name=may_name)
    shown = (
        _with_text(each, VISIBLE_LINK.sub(words, each.text))
        for each in _excerpt_blocks(blocks)
    )
    taken, size = list[VisibleBlock](), 0
    for block in _with_merged_omissions(shown):
        is_short = size < most_bytes // 2
        length = len(f"{block.separator}{block.text}".encode())
        if size + length > (2 if is_short else 1) * most_bytes:
            if is_short and (start := _shortened(block.text, most_bytes - size)):
                taken.append(_with_text(block, start))
            taken = [*_without_lead_in(taken)]
            if taken and not taken[-1].text.endswith(f"\n{OMISSION}"):
                taken.append(VisibleBlock(OMISSION))
            break
        taken.append(block)
        size += length
    return _joined(taken)


def whole_text(
    blocks: Iterable[VisibleBlock],
    is_private: _IsPrivate,
    reference_of: Callable[[str], Reference | None],
    may_name: MayName = no_names,
) -> str:
    """Return all blocks as Markdown; a link to a post becomes a `POST_LINK`."""

    def linked(link: re.Match[str]) -> str:
        words = _words(link, is_private, may_name)
        reference = reference_of(link["target"])
        return words if reference is None else f"[{words}](post:{reference.hex()})"

    shown = (
        _with_text(each, VISIBLE_LINK.sub(linked, each.text))
        for each in _without_empty_callouts(blocks)
    )
    return _joined([*_with_merged_omissions(shown)])


def without_unposted_links(whole: str, posted: Container[Reference]) -> str:
    """Return a whole note without the names in links that lead to no post."""

    def shown(link: re.Match[str]) -> str:
        return link[0] if bytes.fromhex(link["reference"]) in posted else _PRIVATE_NAME

    return POST_LINK.sub(shown, whole)


def prose_of(excerpt: str, most_characters: int) -> str:
    """Return the plain sentences of an excerpt: no headings, short lines, formulas."""
    parts = split_at_spans(excerpt.replace(OMISSION, ""))
    prose = ""
    for line in "".join(e for e in parts if not e.startswith("$$")).splitlines():
        if len(prose) > most_characters:
            break
        is_sentence = len(_WORD.findall(line)) >= _LEAST_WORDS
        if is_sentence and not (line.startswith("#") or _LABELLED.match(line)):
            prose += f"{plain_text(line)}\n"
    return prose[:most_characters].rstrip()


def compared_text(title: str, excerpt: str) -> str:
    """Return the text of a post that is embedded for matches; empty without prose."""
    prose = prose_of(excerpt, MAX_TEXT_BYTES)
    text = prose and " ".join(f"{title}: {prose}".split())
    cut = text.encode()[:MAX_TEXT_BYTES].decode(errors="ignore")
    return text if cut == text else cut.rsplit(" ", 1)[0]


def without_data(body: str) -> str:
    """Return a text without the data of its inline images."""
    return _DATA.sub("", body) if ";base64," in body else body


def name_in(target: str) -> str:
    """Return the name of the note in a link's target, without folder and heading."""
    return target.partition("#")[0].rpartition("/")[2].removesuffix(".md").strip()


def has_content(block: VisibleBlock) -> bool:
    """Whether a block has more than markers, punctuation and omissions."""
    text = block.text.removeprefix(line_markers(block.text))
    return bool(text.strip(f"{OMISSION} \t\n#*_=>|,.;:()-"))


def has_text(blocks: Iterable[VisibleBlock]) -> bool:
    """Whether a note says anything. A heading does if it is a sentence or a formula."""
    return any(
        not each.level
        or _FORMULA.search(each.text)
        or len(_WORD.findall(each.text)) >= _LEAST_WORDS
        for each in filter(has_content, _without_empty_callouts(blocks))
    )


def _without_empty_callouts(blocks: Iterable[VisibleBlock]) -> Iterator[VisibleBlock]:
    """Drop callouts that have no content left, unless their title says something."""
    for block, following in pairwise(chain(blocks, [VisibleBlock("")])):
        has_more = following.separator != "\n\n" and following.text.startswith(">")
        if has_more or not _BARE_CALLOUT.fullmatch(block.text):
            yield block


def _words(link: re.Match[str], is_private: _IsPrivate, may_name: MayName) -> str:
    target, words = link["target"], link["words"]
    name = name_in(target)
    is_named = not words or name.casefold() in words.casefold()
    # Dendron writes the name last.
    shown = words if _DOTTED_NAME.fullmatch(words) else name if is_named else ""
    if name and shown and is_private(target) and not may_name(shown):
        return _PRIVATE_NAME
    return words or name or target.lstrip("#^")


def _excerpt_blocks(blocks: Iterable[VisibleBlock]) -> Iterator[VisibleBlock]:
    """Yield a note's blocks without leading lines such as `Tags: …`, replacing code and
    tables with `OMISSION`.
    """
    has_begun = is_below_label = False
    for block in _without_empty_callouts(blocks):
        if block.kind != "text":
            markers = line_markers(block.text)
            text = (markers if markers.strip() else "") + OMISSION
            yield VisibleBlock(text * (block.kind != "rule"), "text", block.separator)
        elif has_begun or block.level:
            is_below_label = False
            yield block
        elif not (is_below_label and _LINK_ITEM.fullmatch(block.text)):
            is_below_label = block.text.endswith(":")
            lines = dropwhile(_LABELLED.match, block.text.split("\n"))
            rest = _with_text(block, "\n".join(lines))
            has_begun = has_content(rest)
            yield rest


def _with_merged_omissions(blocks: Iterable[VisibleBlock]) -> Iterator[VisibleBlock]:
    """Yield one omission for a run of blocks that have only omissions and `…`."""
    last_omission, has_gap = None, False
    for block in blocks:
        text = block.text
        if block.kind != "text" or has_content(block):
            last_omission = None
        elif _PRIVATE_NAME not in text:
            text = ""
        elif not block.level:
            omission = line_markers(text) + OMISSION
            text, last_omission = omission * (omission != last_omission), omission
        if text:
            separator = "\n\n" if has_gap else block.separator
            yield msgspec.structs.replace(block, text=text, separator=separator)
        has_gap = not text and (has_gap or block.separator == "\n\n" or not block.text)


def _without_lead_in(blocks: Sequence[VisibleBlock]) -> Sequence[VisibleBlock]:
    """Drop the last blocks if they only announce text that does not follow."""
    for end in range(len(blocks), 0, -1):
        last = blocks[end - 1]
        text = last.text.rstrip("*_")
        if text.endswith(":"):
            text = text[: _last_sentence_end(text, len(text))].rstrip()
            last = _with_text(last, text)
        if has_content(last) and not last.level:
            return [*blocks[: end - 1], last]
    return blocks


def _with_text(block: VisibleBlock, text: str) -> VisibleBlock:
    return msgspec.structs.replace(block, text=text)


def _joined(blocks: Sequence[VisibleBlock]) -> str:
    if not any(map(has_content, blocks)):
        return ""
    text = blocks[0].text + "".join(each.separator + each.text for each in blocks[1:])
    return unicodedata.normalize("NFC", text)


def _shortened(text: str, most_bytes: int) -> str:
    """Cut at the end of a sentence, or else of a word before any code or formula."""
    limit = fitting_characters(text, most_bytes)
    if end := _last_sentence_end(text, limit):
        return text[:end].rstrip()
    return split_at_spans(text)[0][:limit].rsplit(" ", 1)[0]


def _last_sentence_end(text: str, limit: int) -> int:
    """Return the last end of a sentence or line outside of code and formulas, or 0."""
    parts = split_at_spans(text)
    parts[1::2] = ["x" * len(each) for each in parts[1::2]]
    ends = _SENTENCE_END.finditer("".join(parts), len(line_markers(text)), limit)
    return max((each.end() for each in ends), default=0)
