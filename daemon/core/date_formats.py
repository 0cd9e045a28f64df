"""Writes dates in the formats and locales of Moment.js, which Obsidian uses.

`page/date_locales.js` generates the locale data from that library.
"""

import re
from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date, datetime, timedelta
from functools import cache
from importlib.resources import files
from operator import itemgetter
from typing import Final

import msgspec

ISO_DAY: Final = "YYYY-MM-DD"
_LONG_TOKEN: Final = re.compile(r"\[[^\[]*\]|\\?(?:LTS|LT|L{1,4}|l{1,4})")
_TOKEN: Final = re.compile(
    r"\[[^\[]*\]|\\?(?:(?:DDD|[MDdwWQ])o|M{1,4}|D{1,4}|d{1,4}|N{1,5}|Y{4,6}|YY|y{1,4}"
    r"|gg(?:ggg?)?|GG(?:GGG?)?|S{1,9}|([wWhHkmszZ])\1?|.)"
)
_PLAIN_SIGNS: Final = "0123456789,"
_WIDELY_USED: Final = "en de fr es pt it nl ru pl uk tr sv da nb fi cs id zh-cn ja ko"
type _Runs = list[tuple[int, str]]
"""A step function, as (first number, value) pairs."""


class DateLocale(msgspec.Struct, frozen=True):
    """How one language and region write dates."""

    names: dict[str, list[tuple[str, list[str]]]]
    """By format token: (pattern of formats, month or weekday names to use in them)."""
    ordinals: dict[str, _Runs]
    """Ordinal forms by format token; `%` stands for the number."""
    meridiems: dict[str, _Runs]
    """AM/PM words by format token, and then by the minute of the day."""
    long_formats: dict[str, str]
    first_weekday: int
    """Sunday is 0."""
    in_first_week: int
    """The day of January that is always in the first week."""
    era: tuple[str, str, str, int]
    """Three forms of the present era's name, and the year before its first."""
    signs: str
    """The locale's characters for the ten digits and the comma."""


class _LocaleFile(msgspec.Struct, frozen=True):
    locales: dict[str, msgspec.Raw]


def formatted(form: str, time: datetime, locale: DateLocale) -> str:
    """Format a time with a Moment.js format string."""
    form = _expanded(form, locale)
    text = "".join(_text(each[0], form, time, locale) for each in _TOKEN.finditer(form))
    return text.translate(str.maketrans(_PLAIN_SIGNS, locale.signs))


def date_locale(
    languages: Sequence[str], form: str = ISO_DAY, names: Sequence[str] = ()
) -> DateLocale:
    """Return the locale in which most of `names` are dates in the format `form`.

    Obsidian does not record it in a vault. In a tie, the first of `languages` wins, and
    then a widely used language without a region.
    """
    best, most = _locale("en"), -1
    for locale in map(_locale, dict.fromkeys(_candidates(languages))):
        count = sum(map(_name_check(form, locale), names))
        if count > most:
            best, most = locale, count
        if count == len(names):
            break
    return best


@cache
def _locales() -> dict[str, msgspec.Raw]:
    content = (files(__package__) / "date_locales.json").read_bytes()
    return msgspec.json.decode(content, type=_LocaleFile).locales


def _locale(name: str) -> DateLocale:
    return msgspec.json.decode(_locales()[name], type=DateLocale)


def _candidates(languages: Iterable[str]) -> Iterator[str]:
    for language in languages:
        parts = re.split("[-_]", language.lower())
        names = "-".join(parts[:2]), f"{parts[0]}-{parts[-1]}", parts[0]
        yield from (each for each in names if each in _locales())
    yield from _WIDELY_USED.split()
    yield from sorted(_locales(), key=lambda each: "-" in each)


def _expanded(form: str, locale: DateLocale) -> str:
    """Return a format with tokens such as `LL` spelled out."""
    return _LONG_TOKEN.sub(lambda e: locale.long_formats.get(e[0], e[0]), form)


def _text(token: str, form: str, time: datetime, locale: DateLocale) -> str:
    if token in locale.names:
        index = time.month - 1 if token[0] == "M" else time.isoweekday() % 7
        return _names(token, form, locale)[index]
    if token in locale.meridiems:
        return _value(locale.meridiems[token], 60 * time.hour + time.minute)
    if token[0] in "NSZzXx":
        return _rare_text(token, time, locale)
    if (number := _number(token, time, locale)) is None:
        is_quoted = len(token) > 1 and token[0] == "["
        return token[1:-1] if is_quoted else token.replace("\\", "")
    if token.endswith("o"):
        return _value(locale.ordinals[token[:-1]], number).replace("%", str(number))
    if token in ("YY", "gg", "GG"):
        number %= 100
    width = {"DDD": 1, "DDDD": 3}.get(token, len(token))
    return "+" * (token == "YYYYYY") + str(number).zfill(width)  # noqa: S105


def _rare_text(token: str, time: datetime, locale: DateLocale) -> str:
    offset = f"{time:%z}"
    return {
        "N": str(locale.era[max(len(token) - 3, 0)]),
        "S": f"{time.microsecond // 1000:03}000000"[: len(token)],
        "Z": offset if len(token) > 1 else f"{offset[:3]}:{offset[3:]}",
        "X": str(int(time.timestamp())),
        "x": str(round(time.timestamp() * 1000)),
    }.get(token[0], "")


def _number(token: str, time: datetime, locale: DateLocale) -> int | None:
    """Return the value of a token, None if it is literal text."""
    match token.rstrip("o"):
        case "DDD" | "DDDD":
            return time.timetuple().tm_yday
        case "g" | "G":
            return None
        case _:
            week_year, week = _week(time.date(), locale)
    return {
        "Y": time.year,
        "y": time.year - locale.era[3],
        "g": week_year,
        "G": time.isocalendar().year,
        "Q": (time.month + 2) // 3,
        "M": time.month,
        "w": week,
        "W": time.isocalendar().week,
        "D": time.day,
        "d": time.isoweekday() % 7,
        "e": (time.isoweekday() - locale.first_weekday) % 7,
        "E": time.isoweekday(),
        "H": time.hour,
        "h": time.hour % 12 or 12,
        "k": time.hour or 24,
        "m": time.minute,
        "s": time.second,
    }.get(token[0])


def _week(day: date, locale: DateLocale) -> tuple[int, int]:
    """Return the year and the number of a day's week."""
    passed = (day.isoweekday() - locale.first_weekday) % 7
    # This day of a week is always in the year to which the week belongs.
    deciding = day + timedelta(7 - locale.in_first_week - passed)
    return deciding.year, (deciding.timetuple().tm_yday + 6) // 7


def _names(token: str, form: str, locale: DateLocale) -> list[str]:
    return next(names for each, names in locale.names[token] if re.search(each, form))


def _value(runs: _Runs, number: int) -> str:
    return runs[bisect_right(runs, number, key=itemgetter(0)) - 1][1]


def _name_check(form: str, locale: DateLocale) -> Callable[[str], bool]:
    """Return a function that tells whether a name is a date in a format."""
    form = _expanded(form, locale)
    tokens = [each[0] for each in _TOKEN.finditer(form)]
    pattern = re.compile("".join(f"((?>{_pattern(e, form, locale)}))" for e in tokens))
    plain_signs = str.maketrans(locale.signs, _PLAIN_SIGNS)

    def is_date(name: str) -> bool:
        if (found := pattern.fullmatch(name.translate(plain_signs))) is None:
            return False
        time = _parsed(dict(zip(tokens, found.groups(), strict=True)), form, locale)
        # A name without a whole date has nothing more to check.
        return time is None or formatted(form, time, locale) == name

    return is_date


def _pattern(token: str, form: str, locale: DateLocale) -> str:
    """Return a regular expression for all texts that a token can give."""
    sample = datetime(2024, 12, 29, 22, 22, 22).astimezone()
    if token in locale.names:
        texts = _names(token, form, locale)
    elif token.endswith("o") and token[:-1] in locale.ordinals:
        texts = [text for _, text in locale.ordinals[token[:-1]]]
    elif _number(token, sample, locale) is not None:
        return rf"\d{{1,{len(_text(token, form, sample, locale))}}}"
    else:
        return re.escape(_text(token, form, sample, locale))
    longest_first = sorted({*texts}, key=len, reverse=True)
    return "|".join(map(re.escape, longest_first)).replace("%", r"\d{1,3}")


def _parsed(texts: dict[str, str], form: str, locale: DateLocale) -> datetime | None:
    """Return the date described by `texts` (matched text by token), if any."""
    numbers: dict[str, int] = {}
    for token, text in texts.items():
        if token in ("MMM", "MMMM"):
            numbers["M"] = _names(token, form, locale).index(text) + 1
        elif token in ("YYYY", "M", "MM", "D", "DD", "Do"):
            numbers[token[0]] = int(re.sub(r"\D", "", text) or 0)
    try:
        return datetime(numbers["Y"], numbers["M"], numbers["D"], 12).astimezone()
    except KeyError, ValueError, OverflowError, OSError:
        return None
