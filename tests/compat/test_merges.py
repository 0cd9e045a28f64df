"""Earlier releases merge by other rules, and come to rest on today's result."""

import pytest

from tests.compat.programs import (
    RELEASE_0_6,
    RELEASE_0_7,
    RELEASE_0_8,
    TODAY,
    ask,
    read,
    released,
    write,
)
from tests.compat.test_note_rules import advice, keep, rest
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import wait_in_step
from tests.support.replicas.moved_vaults import read_files, save_files

DAY = "# Monday\n\nGive {} ml.\n\nRain all day.\n".format
SECTIONS = [f"\n## {name}\n\n{name} asks.\n\n{name} comes.\n" for name in "ABC"]


@pytest.mark.parametrize("count", [pytest.param(2, marks=pytest.mark.variant), 3])
def test_old_and_new_devices_agree_on_the_new_merge(tmp_path, ending, count):
    """The conflict is listed, and an edit on the old device settles it."""
    old = released(RELEASE_0_6)
    old.init(tmp_path / "desk")
    daemons = [old.serve(ending, tmp_path / "desk")]
    for name in ("laptop", "tablet")[: count - 1]:
        TODAY.join(daemons[0], tmp_path / name)
        daemons.append(TODAY.serve(ending, tmp_path / name))
    roots = [tmp_path / f"notes{at}" for at in range(count)]
    save_files(roots[0], {"day.md": DAY("2.0")})
    for daemon, root in zip(daemons, roots, strict=True):
        keep(daemon, root)

    def wait_for(text):
        wait_until(lambda: all(read_files(e) == {"day.md": text} for e in roots))
        rest(*daemons)
        assert all(read_files(each) == {"day.md": text} for each in roots)

    wait_for(DAY("2.0"))
    for daemon in daemons:
        ask(daemon, "POST", "/v1/sync", {"paused": True})
    for at, daemon in enumerate(daemons):
        save_files(
            roots[at], {"day.md": DAY(("2.5", "3.0", "2.0")[at]) + SECTIONS[at - 2]}
        )
        wait_until(
            lambda d=daemon: b"##" in d.api.request("GET", "/v1/nodes/day/body").content
        )
    for daemon in daemons:
        ask(daemon, "POST", "/v1/sync", {"paused": False})

    def merged():
        rest(*daemons)
        text = (roots[0] / "day.md").read_text()
        top, *sections = text.split("\n## ")
        is_whole = sorted(f"\n## {e}" for e in sections) == SECTIONS[-count:]
        return is_whole and top == DAY("2.5 ml.\n\nGive 3.0") and text

    wait_until(merged)
    wait_for(text := merged())
    for daemon in daemons[1:]:
        assert daemon.api.get("/v1/status")["conflicts"] == ["day.md"]
    assert "Update Fractality on desk" in advice(daemons[1])[0]

    save_files(roots[0], {"day.md": (text := text.replace("Give 3.0 ml.\n\n", ""))})
    wait_for(text)
    assert daemons[1].api.get("/v1/conflicts")["items"] == []


def menu(*names, nuts=""):
    dishes = (
        f"## {e}\n\nAllergens: {'nuts' if e == nuts else 'none'}\n" for e in names
    )
    return "\nOrdered: no\n\n".join(dishes) + "\nOrdered: no\n"


def test_a_merge_that_0_7_0_gets_wrong_is_corrected(tmp_path, ending):
    """It takes git's result. All three come to rest, and an upgrade changes nothing."""
    old = released(RELEASE_0_7)
    old.init(tmp_path / "desk")
    daemons = [old.serve(ending, tmp_path / "desk")]
    for name in ("laptop", "tablet"):
        TODAY.join(daemons[0], tmp_path / name)
        daemons.append(TODAY.serve(ending, tmp_path / name))
    daemons[0].api.put_node("menu")
    write(daemons[0], "menu", base := menu("Soup", "Salad", "Cake"))
    wait_until(lambda: all(read(each, "menu") == base for each in daemons))
    for daemon in daemons:
        ask(daemon, "POST", "/v1/sync", {"paused": True})
    write(daemons[0], "menu", menu("Salad", "Cake", "Soup"))
    write(daemons[1], "menu", menu("Soup", "Salad", "Cake", nuts="Soup"))
    write(daemons[2], "menu", f"Sunday\n\n{base}")
    for daemon in daemons:
        ask(daemon, "POST", "/v1/sync", {"paused": False})

    wanted = "Sunday\n\n" + menu("Salad", "Cake", "Soup", nuts="Soup")
    wait_until(lambda: all(read(each, "menu") == wanted for each in daemons))
    wait_in_step(*daemons)
    digest = daemons[0].api.space()["digest"]
    assert daemons[0].stop() == 0
    daemons[0] = TODAY.serve(ending, tmp_path / "desk")

    assert [each.api.space()["digest"] for each in daemons] == [digest] * 3
    assert read(daemons[0], "menu") == wanted
    assert daemons[0].api.get("/v1/conflicts")["items"] == []


def labelled_menu(*names, nuts=""):
    dish = "**{}**\n- Vegan: yes\n- Allergens: {}\n- Ordered: no\n".format
    return "\n".join(dish(each, "nuts" if each == nuts else "none") for each in names)


ASK = "Ask [[{}]]{}\n".format
ROTA = "| Who | {} |\n|---|---|---|\n| Ann | | |\n| Bob | | {} |\n".format
NOTES = {
    "menu": (
        labelled_menu("Soup", "Salad", "Cake"),
        labelled_menu("Salad", "Cake", "Soup"),
        labelled_menu("Soup", "Salad", "Cake", nuts="Soup"),
    ),
    "link": (ASK("Doctor", ""), ASK("Surgery", ""), ASK("Doctor", " about it")),
    "rota": (ROTA("Mon | Tue", ""), ROTA("Tue | Wed", ""), ROTA("Mon | Tue", "x")),
}
"""The base and the two sides of notes that 0.8.0 merges differently."""


def test_merges_of_0_8_0_are_corrected(tmp_path, ending):
    """All three come to rest on today's texts, and an upgrade changes nothing."""
    old = released(RELEASE_0_8)
    old.init(tmp_path / "desk")
    daemons = [old.serve(ending, tmp_path / "desk")]
    for name in ("laptop", "tablet"):
        TODAY.join(daemons[0], tmp_path / name)
        daemons.append(TODAY.serve(ending, tmp_path / name))

    def wait_for(texts, *devices):
        wait_until(lambda: all(read(d, k) == texts[k] for d in devices for k in texts))

    def pause(*, is_paused):
        for daemon in daemons:
            ask(daemon, "POST", "/v1/sync", {"paused": is_paused})

    for key, (base, *_) in NOTES.items():
        daemons[0].api.put_node(key)
        write(daemons[0], key, base)
    wait_for({key: each[0] for key, each in NOTES.items()}, *daemons)
    pause(is_paused=True)
    for key, (_, one, two) in NOTES.items():
        write(daemons[0], key, one)
        write(daemons[2], key, two)
    pause(is_paused=False)

    wanted = {
        "menu": labelled_menu("Salad", "Cake", "Soup", nuts="Soup"),
        "link": ASK("Surgery", " about it"),
        "rota": "\n".join(sorted(NOTES["rota"][1:])),
    }
    wait_for(wanted, *daemons)
    wait_in_step(*daemons)
    assert "Update Fractality on desk" in advice(daemons[1])[0]
    digest = daemons[0].api.space()["digest"]
    assert daemons[0].stop() == 0
    daemons[0] = TODAY.serve(ending, tmp_path / "desk")

    assert [each.api.space()["digest"] for each in daemons] == [digest] * 3
    assert {key: read(daemons[0], key) for key in wanted} == wanted
    for daemon in daemons:
        listed = {each["key"] for each in daemon.api.get("/v1/conflicts")["items"]}
        assert "rota" in listed
        assert "menu" not in listed
