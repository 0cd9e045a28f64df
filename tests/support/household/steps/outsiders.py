"""Steps that check what a new member and a removed computer can decrypt."""

import re

from tests.support.daemons.daemons import wait_until
from tests.support.daemons.spaces import in_space, invite
from tests.support.household import transitions
from tests.support.household.computers import Computer
from tests.support.household.laws import require
from tests.support.household.notes import DOSE, folder_of, text_of
from tests.support.household.steps.weights import step
from tests.support.replicas.remains import all_in_home, of_folder, secrets_of, unpacked

_FILE_NAME = re.compile(r"[a-z]+\d+\.md")


def _founded_by(house, one):
    return [e for e, founder in house.founders.items() if founder == one.person]


def _on_stick(house, one, space):
    held = secrets_of(one.daemon.home, space)
    return [*of_folder(house.route, held.identity)] if house.has_stick else []


def _readable(house, one, space, copied=()):
    """Return all that a computer's keys open: its store, the transfer folder, and the
    records that were `copied` from there.
    """
    records = [*_on_stick(house, one, space), *copied]
    keys = secrets_of(one.daemon.home, space).keys
    values = [*all_in_home(one.daemon.home, space), *unpacked(records, keys)]
    return b"\n".join(values).decode("latin1")


def _use_names_once(house, one):
    """Let a shared note have a tag and a property for a while; return their names."""
    names = tag, field = house.new_name("formertag"), house.new_name("formerfield")
    files = one.files()
    path = min(at for at in files if folder_of(at) == "box1" and at.endswith(".md"))
    marked = files[path].replace("---\n", f"---\n{field}: 1\ntags: [{tag}]\n", 1)
    for text in (marked, files[path]):
        with house.editing(one):
            house.save(one, path, text)
        house.rest()
    return names


@step(0)
def invite_nobody(house, one, _dice):
    """An invitation takes the trash out of the spaces, and nobody comes."""
    if one.is_on and not one.is_full and not one.is_revoked:
        for space in _founded_by(house, one):
            one.ask("POST", f"/v1/spaces/{space}/invitations", {"member": "Cleo"})


@step(0)
def welcome_reader(house, one, _dice):
    """A third person joins `box1`, has only its present, and is removed again."""
    house.rest()
    one, space = house.named("ada0"), house.spaces["box1"]
    if house.space_of(one, "box1") is None:
        return
    former = _use_names_once(house, one)
    cleo = Computer(house.folder, house.new_name("cleo"), house.daemon_class, 0)
    cleo.initialise()
    cleo.turn_on()
    copied = _on_stick(house, one, space)
    code = invite(one.daemon, space, cleo.name, "reader")
    cleo.run("space", "join", code["code"], "--at", code["endpoint"], "--yes")
    wait_until(lambda: cleo.digests()[-1] in one.digests())
    house.let_arrive(60)
    files = {at: e for at, e in one.files().items() if folder_of(at) == "box1"}
    present = f"{files} {one.items('/v1/conflicts', space)}"
    found = _readable(house, cleo, space, copied)
    past = {*DOSE.findall(found)} - {*DOSE.findall(present)}
    past |= {*_FILE_NAME.findall(found)} - {*_FILE_NAME.findall(str([*files]))}
    past |= {each for each in former if each in found}
    nodes = in_space(cleo.daemon, space).get("/v1/nodes", limit=1000)["items"]
    past |= {e["key"] for e in nodes if e["type"] == "note" and "note" in e["key"]}
    require(not past, "past: a new member has it", sorted(past))
    cleo.turn_off(is_killed=False)
    one.run("space", "remove", space, cleo.name, "--yes")
    house.is_at_rest = False


@step(0)
def steal(house, one, dice):
    """The computer is revoked while it is off, and while the partner is. It gets
    nothing that its person writes afterwards.
    """
    house.rest()
    other = house.other(one)
    away = [each for each in house.computers if each.person != one.person]
    lost = one.daemon.api.get("/v1/status")["device"]["id"]
    for each in (one, *away):
        each.turn_off(is_killed=False)
    other.run("revoke", lost, "--yes")
    one.is_revoked = True
    house.repairs.append(lambda: transitions.join_again(house, one))
    lines = {top: house.new_line(other, dice) for top in house.top_folders(other)}
    with house.editing(other):
        for top, line in lines.items():
            house.save(other, f"{top}/{house.new_name('note')}.md", text_of([line]))
    other.scan()
    one.turn_on()
    house.let_arrive(60)
    found = " ".join(_readable(house, one, each) for each in (None, *one.spaces()))
    later = {*DOSE.findall(found)} & {*DOSE.findall(str(lines))}
    require(not later, "removal: a removed computer reads on", sorted(later))
