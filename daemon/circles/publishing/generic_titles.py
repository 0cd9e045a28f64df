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
    apunte apuntes nota notas tema temas unidad tarea tareas ejercicio ejercicios
    borrador índice nuevo nueva copia conclusión ejemplo ejemplos preguntas reunión
    anotações apontamentos rascunho tarefas exercícios novo cópia conclusão exemplos
    appunti bozza esercizi riassunto nuovo nuova indice conclusione esempi
    brouillon exercice exercices nouveau nouvelle copie sommaire exemple exemples
    mitschrift entwurf aufgabe aufgaben neu neue kopie inhalt
    naamloos notitie notities aantekeningen hoofdstuk samenvatting inleiding
    notatka notatki notlar namnlös anteckningar nimetön névtelen catatan
    заметка заметки черновик новая нотатка нотатки 笔记 筆記 メモ ノート 메모 노트
    rozdział wykład lekcja tydzień wstęp bölüm ders hafta giriş özet
    глава часть лекция урок семинар неделя билет введение заключение конспект без
    названия розділ лекція тиждень вступ
    无标题 未命名 简介 总结 目录 無題 はじめに まとめ 무제 개요 요약
    monday tuesday wednesday thursday friday saturday sunday january february march
    april may june july august september october november december
    """.split()  # noqa: SIM905  # shorter than a list
)
_UNTITLED: Final = re.compile(
    r"\b(?:sin t[ií]tulo|sem t[ií]tulo|sans (?:titre|nom)|senza (?:titolo|nome)"
    r"|ohne titel|sense títol|bez (?:tytułu|nazwy|názvu)|без назви|uten tittel"
    r"|ba\u015fl\u0131ks\u0131z"
    r"|fără titlu|tanpa judul|제목 없음|無題のファイル|بدون عنوان)(?![^\W\d_])"
)
"""What editors call a new file. These words alone can be subjects, like "Sin"."""
_CONNECTING: Final = frozenset(
    {"de", "del", "la", "da", "do", "di", "du", "zur", "van"}
)
"""They make no subject of generic words: "Apuntes de clase"."""


def says_nothing(title: str) -> bool:
    """Whether a title names no subject, like `Chapter 2`, `Summary` or a date."""
    words = _TITLE_WORD.findall(_UNTITLED.sub("untitled", title.casefold()))
    words[1:-1] = [each for each in words[1:-1] if each not in _CONNECTING]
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
