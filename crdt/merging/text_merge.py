"""Merges two texts with a common base, by the laws of docs/reference/merging.md.

Rules of this file:
1. There are three ways to merge: as `git merge-file` does, by blocks, and by blocks
   after repeating the moves of headings and list items in all versions. A result is
   accepted only if `merge_check` doubts none of its lines. Before that, a link that one
   side renamed is renamed in the other side's edit of its line, footnotes get common
   labels, and the layout that a side has changed is taken out.
2. If no result is accepted, the doubtful passages of the best result become conflicts.
3. In a merge by blocks, a fenced block or a table that both sides changed is merged by
   its lines in the same way, and a line by its words.
4. Data, such as a drawing, are not merged if they conflict. Both texts stay.
"""

import operator
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import takewhile

from crdt.merging.additions import filled_in
from crdt.merging.block_merge import merge_blocks
from crdt.merging.blocks import (
    BlockKind,
    TextBlock,
    is_unclosed_fence,
    markdown_blocks,
    plain_blocks,
)
from crdt.merging.branch_moves import nesting_of, with_all_moves
from crdt.merging.doubtful_passages import disputed_lines, with_doubts
from crdt.merging.fences import (
    UnmergeableError,
    is_data,
    is_json,
    is_packed,
    looks_like_json,
    merged_data,
)
from crdt.merging.footnotes import with_common_labels
from crdt.merging.front_merge import (
    has_merged_values,
    has_repeated_name,
    merge_fronts,
    split_front,
)
from crdt.merging.inline_properties import merged_property, with_single_properties
from crdt.merging.layout import laid_out, with_first_numbers
from crdt.merging.line_difference import hunks
from crdt.merging.link_updates import with_renamed_links
from crdt.merging.merge_check import doubtful_lines, is_same_line
from crdt.merging.plain_form import PlainForm
from crdt.merging.regions import merged_cleanly
from crdt.merging.results import MergedText, TextConflict, concatenated, with_line_end
from crdt.merging.tables import (
    cells_of,
    merged_row,
    row_key,
    template_of,
    with_same_columns,
)
from crdt.merging.word_merge import merged_line
from crdt.yjs.text_difference import lines_of


def merge_texts(base: str, one: str, two: str) -> MergedText:
    """Merge two edits of `base`. Where both add text at the same position, that of
    `one` comes first.
    """
    if len({base, one, two}) == 3:
        labelled = with_common_labels(base, one, two)
        if (plain := PlainForm(*labelled)).is_needed:
            merged = _merge_content(*plain.texts)
            return (
                plain.restored(merged) if merged.other is None else MergedText(one, two)
            )
        base, one, two = labelled
    return _merge_content(base, one, two)


def _merge_content(base: str, one: str, two: str) -> MergedText:
    if len({base, one, two}) == 3:
        base, one, two = with_renamed_links(base, one, two)
    if len({base, one, two}) < 3:
        return MergedText(_changed(base, one, two))
    doubted = []
    for merged in _candidates(base, one, two):
        doubts = doubtful_lines(base, one, two, merged.text, disputed_lines(merged))
        if not doubts or merged.other is not None:
            return merged
        doubted.append((merged, doubts))
    return with_doubts(*min(doubted, key=lambda each: len(each[1])), one, two)


def _candidates(*texts: str) -> Iterator[MergedText]:
    """Yield the results of each way to merge, the preferred one first."""
    if (clean := _well_formed_merge(*texts)) is not None:
        yield MergedText(clean)
    results = [_by_parts(*texts)]
    moved = _with_moves(*texts) if results[0].other is None else None
    if moved is not None and moved.other is None:
        # Repeating the moves rewrites indentation and gaps, so it must gain something.
        plain, followed = (
            (bool(each.conflicts), nesting_of(with_line_end(each.text)))
            for each in (results[0], moved)
        )
        results.insert(int(plain == followed), moved)
    yield from results


def _with_moves(*texts: str) -> MergedText | None:
    """Merge after applying both sides' moves to all versions; None if unneeded."""
    line_end = "\r\n" if all("\r\n" in each for each in texts[1:]) else "\n"
    whole = [with_line_end(each, line_end) for each in texts]
    fronts, (base, one, two) = zip(*map(split_front, whole), strict=True)
    added = _changed(*(a[len(b) :] for a, b in zip(whole, texts, strict=True)))

    def merge(*bodies: str) -> MergedText:
        versions = [*map(operator.add, fronts, bodies, strict=True)]
        clean = _checked_merge(*versions)
        return _by_parts(*versions) if clean is None else MergedText(clean)

    if (first := with_all_moves(base, one, two)) is None:
        return None
    merged = merge(first.base, first.one, first.two)
    if first.is_disputed and (
        second := with_all_moves(base, two, one, removals_win=True)
    ):
        merged = _with_choice(merged, merge(second.base, second.two, second.one).text)
    return merged._replace(text=merged.text.removesuffix(added))


def _with_choice(merged: MergedText, other: str) -> MergedText:
    """Add a conflict to a merge that offers the text `other` as its second side."""
    lines, others = lines_of(merged.text), lines_of(other)
    if not (changed := hunks(lines, others)):
        return merged
    top = changed[0].start
    passage = "".join(lines[top : changed[-1].end])
    sides = passage, "".join(others[top : changed[-1].new_end])
    conflict = TextConflict(sum(map(len, lines[:top])), passage, sides)
    return merged._replace(conflicts=tuple(sorted((*merged.conflicts, conflict))))


def _by_parts(base: str, one: str, two: str) -> MergedText:
    """Merge the front matter by its properties, and the rest by its blocks."""
    line_end = "\r\n" if "\r\n" in one and "\r\n" in two else "\n"
    texts = [with_line_end(each, line_end) for each in (base, one, two)]
    fronts, bodies = zip(*map(split_front, texts), strict=True)
    try:
        body = _checked_merge(*bodies) if bodies != (base, one, two) else None
        merged = concatenated(
            (merge_fronts(*fronts), _by_blocks(bodies) if body is None else body)
        )
    except UnmergeableError:
        return MergedText(one, two)
    added = (a[len(b) :] for a, b in zip(texts, (base, one, two), strict=True))
    is_front_removed = len({*fronts}) == 3 and not all(fronts[1:])
    return merged._replace(
        text=merged.text.removesuffix(_changed(*added)),
        removed_front=fronts[0] if is_front_removed else "",
    )


def without_repeats(merged: str, one: str, two: str) -> str:
    """Remove from `merged` the duplicates of lines that occur once in each side.

    One edit can reach both sides by separate routes, and end up in different positions.
    A duplicate stays if other lines stand below it, as they would get a wrong parent.
    """
    counts = [
        Counter(each.key for each in markdown_blocks(with_line_end(text)))
        for text in (one, two)
    ]
    text, seen, repeats = with_line_end(merged), set[str](), set[TextBlock]()
    for block in (blocks := markdown_blocks(text)):
        if block.key in seen:
            repeats.add(block)
        elif block.has_words:
            repeats.difference_update(block.ancestors())
            if counts[0][block.key] == counts[1][block.key] == 1:
                seen.add(block.key)
    at, kept = 0, list[str]()
    for block in blocks:
        end = text.index(block.text, at) + len(block.text)
        kept.append(merged[at : end - len(block.text) * (block in repeats)])
        at = end
    return "".join((*kept, merged[at:]))


def _changed(base: str, one: str, two: str) -> str:
    """Return the side that differs from the base; the first one if both do."""
    return two if base == one else one


def _well_formed_merge(base: str, one: str, two: str) -> str | None:
    """Return git's merge, None if it conflicts or breaks the text's structure."""
    clean = merged_cleanly(base, one, two)
    if clean is None:
        return None
    if not has_merged_values(*(split_front(e)[0] for e in (clean, base, one, two))):
        return None
    if not (defects := {*_defects(clean)}):
        return clean
    return clean if defects <= {*_defects(one), *_defects(two)} else None


def _checked_merge(base: str, one: str, two: str) -> str | None:
    """Return git's merge result, None if it conflicts, breaks the text's structure or
    fails `merge_check`.
    """
    clean = _well_formed_merge(base, one, two)
    return None if clean is None or doubtful_lines(base, one, two, clean) else clean


def _defects(text: str) -> Iterator[str]:
    """Yield the kinds of structure that are broken in a text."""
    front, body = split_front(with_line_end(text))
    if has_repeated_name(front):
        yield "front matter"
    names: set[str] = set()
    for block in markdown_blocks(body):
        if block.property_name in names:
            yield "property"
        if block.property_name:
            names.add(block.property_name)
        else:
            names.clear()
        if block.kind is BlockKind.TABLE:
            if len({len(cells_of(row)) for row in lines_of(block.text)}) > 1:
                yield "table"
        elif block.kind is BlockKind.FENCE:
            if looks_like_json(block.text) and not is_json(block.text):
                yield "JSON"
        elif is_unclosed_fence(block):
            yield "fence"


def _by_blocks(texts: Sequence[str], kind: BlockKind | None = None) -> MergedText:
    """Merge Markdown, or with `kind` the inside of a fenced block or a table."""
    lines = [lines_of(each) for each in texts]
    if kind is None:
        versions = [markdown_blocks(each) for each in texts]
    else:
        versions = [plain_blocks(each, kind) for each in lines]
    if kind is BlockKind.ROW:
        for row in (each for rows in versions for each in rows):
            row.key = row_key(row.text)
    blocks = with_single_properties(merge_blocks(versions, _merged_block))
    empty_line = "\r\n" if all("\r\n" in each for each in texts[1:]) else "\n"
    top = ("".join(takewhile(str.isspace, each)) for each in lines)
    bottom = (each[len(each.rstrip()) :].partition("\n")[2] for each in texts)
    return concatenated(
        (
            _changed(*top),
            laid_out([*with_first_numbers(blocks)], empty_line),
            _changed(*bottom),
        )
    )


def _merged_block(
    old: TextBlock | None, one: TextBlock, two: TextBlock
) -> MergedText | None:
    """Merge two edits of a block; return None if both versions must stay."""
    texts = old.text if old else "", one.text, two.text
    if one.key == two.key:  # spaces at the end of a line can be a line break
        return MergedText(_changed(*texts) if old else max(texts, key=len))
    if old and old.key in (one.key, two.key):
        edited = two.text if old.key == one.key else one.text
        ends = [each[len(each.rstrip()) :] for each in texts]
        if edited.rstrip() + ends[0] == edited:  # the other side's last blanks stay
            edited = edited.rstrip() + _changed(*ends)
        return MergedText(edited)
    if one.kind is BlockKind.FENCE:
        return _merged_fence(*texts)
    if one.kind is BlockKind.TABLE:
        return _merged_table(*texts)
    if is_packed(one.text) and is_packed(two.text):
        raise UnmergeableError
    if one.property_name and one.property_name == two.property_name:
        return merged_property(one.property_name, *texts)
    if old is None:
        line = filled_in(one.text, two.text)
    else:
        line = merged_row(*texts) if one.kind is BlockKind.ROW else merged_line(*texts)
        if line not in texts and not all(is_same_line(old.text, e) for e in texts[1:]):
            return None  # one side may have replaced the line by another
    return None if line is None else MergedText(line)


def _merged_fence(*texts: str) -> MergedText | None:
    if all(map(is_data, texts[1:])):
        return merged_data(*texts)
    versions = [lines_of(each) for each in texts]
    opening, closing = (merged_line(*(e[at] for e in versions)) for at in (0, -1))
    if opening is None or closing is None:
        return None
    codes = ["".join(each[1:-1]) for each in versions]
    code = merged_cleanly(*codes) or _by_blocks(codes, BlockKind.CODE)
    merged = concatenated((opening, code, closing))
    return merged if len(markdown_blocks(merged.text)) == 1 else None


def _merged_table(base: str, one: str, two: str) -> MergedText | None:
    first, second = lines_of(one), lines_of(two)
    before = lines_of(base) or template_of(first, second)
    tables = with_same_columns(before, first, second)
    if tables is None or (header := merged_row(*(e[0] for e in tables))) is None:
        return None
    delimiter = _changed(*(each[1] for each in tables))
    rows = _by_blocks(["".join(each[2:]) for each in tables], BlockKind.ROW)
    return concatenated((header, delimiter, rows))
