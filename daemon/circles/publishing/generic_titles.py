"""Recognises titles that name no subject."""

import re
from collections.abc import Iterable
from typing import Final

from crdt.unicode_forms import LETTER

_TITLE_WORD: Final = re.compile(rf"{LETTER}{{2,}}|\b[^\W\d_][+#]")
_NUMBERED: Final = re.compile(rf"\W*+({LETTER}++)[\W_]*+(\d{{1,4}})\W*+")
_GENERIC: Final = frozenset(
    """
    chapter ch part section unit week day lecture lec lesson session module tutorial lab
    exercise assignment homework note notes untitled new copy draft readme index home
    inbox todo tasks misc template introduction intro overview summary conclusion
    references reference resources links linking related example examples definition
    questions daily weekly journal meeting of the and st nd rd th
    kapitel teil woche tag vorlesung übung notiz notizen unbenannt einleitung überblick
    zusammenfassung fazit quellen beispiel
    chapitre semaine séance cours leçon résumé capítulo semana clase aula lección
    introducción introdução resumen resumo capitolo lezione settimana introduzione
    rozdział wykład lekcja tydzień wstęp bölüm ders hafta giriş özet
    глава часть лекция урок семинар неделя билет введение заключение конспект без
    названия розділ лекція тиждень вступ
    无标题 未命名 简介 总结 目录 無題 はじめに まとめ 무제 개요 요약
    monday tuesday wednesday thursday friday saturday sunday january february march
    april may june july august september october november december
    """.split()  # noqa: SIM905  # shorter than a list
)


def says_nothing(title: str) -> bool:
    """Whether a title names no subject, like `Chapter 2`, `Summary` or a date."""
    words = _TITLE_WORD.findall(title.casefold())
    return all(word in _GENERIC for word in words) and not (
        len(title) == 1 and title.isalpha()
    )


def numbered_series(titles: Iterable[str]) -> set[str]:
    """Return the titles that are one word with running numbers, in any language."""
    found = {
        title: (match[1], int(match[2]))
        for title in titles
        if (match := _NUMBERED.fullmatch(title.casefold()))
    }
    known = {*found.values()}
    # Two in a row can be subjects: Python 2 and Python 3.
    words = {word for word, n in known if {(word, n + 1), (word, n + 2)} <= known}
    return {title for title, (word, _) in found.items() if word in words}
