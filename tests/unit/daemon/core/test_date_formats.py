"""Dates are written as Moment.js writes them, which is the oracle here."""

import json
import os
import random
import subprocess
from datetime import UTC, datetime, timedelta, timezone
from pathlib import Path

import pytest

from daemon.core.date_formats import date_locale, formatted

ROOT = Path(__file__).parents[4]
DATA = ROOT / "daemon" / "core" / "date_locales.json"
LATE = datetime(2026, 3, 5, 23, 7, tzinfo=UTC)
TOKENS = """
    M Mo MM MMM MMMM Q Qo D Do DD DDD DDDo DDDD d do dd ddd dddd e E w wo ww W Wo WW
    Y YY YYY YYYY YYYYYY y yyyy N NNNN NNNNN g gg gggg GG GGGG A a H HH h hh k kk m mm
    s ss S SSS SSSSS Z ZZ X x LT LTS L l LL ll LLL lll LLLL llll [W] [Day] [LL] \\D \\L
    [ ] T o _
""".split()  # noqa: SIM905
USUAL = "D MMMM YYYY", "dddd, MMMM Do YYYY", "DD-MMM-YY", "gggg-[W]ww", "LLLL", "llll"
ORACLE = """
const moment = require("moment/min/moment-with-locales.js");
const cases = JSON.parse(require("fs").readFileSync(0, "utf8"));
const texts = cases.map(([form, time, name]) => moment.parseZone(time).locale(name).format(form));
console.log(JSON.stringify(texts));
"""  # noqa: E501


def node(*words, given=""):
    if not (ROOT / "page" / "node_modules" / "moment").exists():
        pytest.skip("needs the packages of the web app: make page")
    path = os.pathsep.join([os.environ["PATH"], str(ROOT / ".venv" / "bin")])
    return subprocess.run(
        ["node", *words],
        cwd=ROOT / "page",
        env=os.environ | {"PATH": path},
        input=given,
        capture_output=True,
        encoding="utf-8",
        check=True,
    ).stdout


@pytest.mark.posix("Node.js")
def test_the_locale_data_is_that_of_the_library():
    """After an update of Moment.js, run the command in `page/date_locales.js`."""
    assert node("date_locales.js") == DATA.read_text(encoding="utf-8")


@pytest.mark.posix("Node.js")
@pytest.mark.parametrize("seed", range(3))
def test_each_locale_writes_each_format_as_the_library_does(seed):
    """Half of the days are near the turn of a year, where weeks differ."""
    dice, cases = random.Random(seed), []
    for name in json.loads(DATA.read_text(encoding="utf-8"))["locales"]:
        drawn = (dice.choice(" -/,").join(dice.sample(TOKENS, 6)) for _ in range(20))
        for form in (*USUAL, *drawn):
            zone = timezone(timedelta(minutes=dice.choice((60, -210, 345))))
            days = dice.choice((dice.uniform(-7, 7), dice.uniform(0, 366)))
            time = datetime(dice.randint(2021, 2040), 1, 1, tzinfo=zone)
            time += timedelta(milliseconds=round(days * 86_400_000))
            cases.append((form, time.isoformat(), name))
    expected = json.loads(node("--eval", ORACLE, given=json.dumps(cases)))
    for (form, time, name), text in zip(cases, expected, strict=True):
        found = formatted(form, datetime.fromisoformat(time), date_locale([name]))
        assert found == text, (form, time, name)


@pytest.mark.parametrize(
    ("form", "names", "languages", "name"),
    [
        ("DD dddd", ["02 lundi", "03 mardi", "04 Friday", "Plan"], ["de"], "05 jeudi"),
        ("DD dddd", ["02 Monday"], ["fr-FR"], "05 Thursday"),
        ("DD dddd", [], ["xx", "fr_FR"], "05 jeudi"),
        ("DD dddd", ["Plan 9"], ["xx"], "05 Thursday"),
        ("YYYY-MM-DD", ["2026-03-02"], ["ar"], "2026-03-05"),
        ("YYYY-MM-DD", ["٢٠٢٦-٠٣-٠٢"], ["en"], "٢٠٢٦-٠٣-٠٥"),  # noqa: RUF001
        ("MMMM Do", ["Dezember 3."], ["en"], "März 5."),
        ("YYYY-MM-DD dd", ["2026-03-03 Di"], ["fr"], "2026-03-05 Do"),
        ("e YYYY-MM-DD", ["0 2026-03-02"], ["en", "en-GB"], "3 2026-03-05"),
        ("LL", [], ["zh-Hans-CN"], "2026年3月5日"),
    ],
)
def test_the_names_in_a_vault_decide_the_locale(form, names, languages, name):
    """The person's languages count only among locales that fit equally."""
    assert formatted(form, LATE, date_locale(languages, form, names)) == name
