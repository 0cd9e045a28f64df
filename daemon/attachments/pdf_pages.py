"""Reads what a reader sees on a PDF page: its text, form fields and comments."""

from collections.abc import Callable, Iterator
from functools import cache, partial
from itertools import accumulate
from typing import Any, Final

import pypdfium2
from pypdfium2 import raw

from daemon.attachments.pdf_words import (
    CharacterBox,
    with_accents,
    with_additions,
    with_both_readings,
)

_HIDDEN: Final = raw.FPDF_ANNOT_FLAG_HIDDEN | raw.FPDF_ANNOT_FLAG_NOVIEW
_NO_COMMENTS: Final = raw.FPDF_ANNOT_LINK, raw.FPDF_ANNOT_POPUP
"""A pop-up only repeats the comment that it belongs to."""
_CHOICES: Final = raw.FPDF_FORMFIELD_COMBOBOX, raw.FPDF_FORMFIELD_LISTBOX
_PASSWORD: Final = 1 << 13
"""The flag of a text field that shows dots in place of its value."""


def page_text(page: pypdfium2.PdfPage) -> str:
    """Return the text to index for a page. Raises `PdfiumError`."""
    text_page = page.get_textpage()
    text = text_page.get_text_range()
    text = with_both_readings(with_accents(text, _boxes(text_page, text)))
    return with_additions(text, *_annotations(page))


def _boxes(
    text_page: pypdfium2.PdfTextPage, text: str
) -> Callable[[int], CharacterBox]:
    @cache
    def offsets() -> list[int]:
        """PDFium counts UTF-16 code units."""
        return [0, *accumulate(1 + (each > "\uffff") for each in text)]

    @cache
    def box_at(at: int) -> CharacterBox:
        index = raw.FPDFText_GetCharIndexFromTextIndex(text_page, offsets()[at])
        box = raw.FS_RECTF()
        raw.FPDFText_GetLooseCharBox(text_page, index, box)  # it stays empty if unknown
        return CharacterBox(box.left, box.bottom, box.right, box.top)

    return box_at


def _annotations(page: pypdfium2.PdfPage) -> Iterator[str]:
    for number in range(raw.FPDFPage_GetAnnotCount(page)):
        annotation = raw.FPDFPage_GetAnnot(page, number)
        if not annotation:
            continue
        subtype = raw.FPDFAnnot_GetSubtype(annotation)
        if raw.FPDFAnnot_GetFlags(annotation) & _HIDDEN or subtype in _NO_COMMENTS:
            pass
        elif subtype != raw.FPDF_ANNOT_WIDGET:
            yield _string(
                partial(raw.FPDFAnnot_GetStringValue, annotation, b"Contents")
            )
        elif page.formenv:
            yield from _field_values(page.formenv, annotation)
        raw.FPDFPage_CloseAnnot(annotation)


def _field_values(form: Any, widget: Any) -> list[str]:
    """Return the visible texts of a form field; none for buttons and check boxes."""
    kind = raw.FPDFAnnot_GetFormFieldType(form, widget)
    if kind in _CHOICES:
        labels = [
            _string(partial(raw.FPDFAnnot_GetOptionLabel, form, widget, option))
            for option in range(raw.FPDFAnnot_GetOptionCount(form, widget))
            if raw.FPDFAnnot_IsOptionSelected(form, widget, option)
        ]
        if labels:
            return labels
    elif kind != raw.FPDF_FORMFIELD_TEXTFIELD:
        return []
    if raw.FPDFAnnot_GetFormFieldFlags(form, widget) & _PASSWORD:
        return []
    return [_string(partial(raw.FPDFAnnot_GetFormFieldValue, form, widget))]


def _string(read: Callable[[Any, int], int]) -> str:
    """Ask a function of PDFium for the size of a UTF-16 string, then for its bytes."""
    size = read(None, 0)
    buffer = (raw.FPDF_WCHAR * (size // 2))()
    read(buffer, size)
    return bytes(buffer)[:-2].decode("utf-16-le", "replace")
