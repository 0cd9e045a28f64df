"""Steps that change who may read which files."""

import shutil
from posixpath import basename

from tests.support.daemons.daemons import wait_until
from tests.support.daemons.households import wait_listed
from tests.support.household import transitions
from tests.support.household.notes import File, folder_of, text_of
from tests.support.household.steps.weights import step


@step(3)
def ignore(house, one, dice):
    """Write a secret note, and a pattern for it unless there is one."""
    one.turn_on()
    one.set_full(is_full=False)
    folder, name = house.pick_folder(one, dice), house.new_name("secret")
    top = folder.partition("/")[0]
    if (one.name, top.partition(" ")[0]) in house.globs and house.space_of(one, top):
        folder = top
    elif "/" in folder or dice.random() < 0.3:
        one.ignore(f"/{folder}/{name}.md")
    else:
        one.ignore(f"/{folder}/secret*.md")
        if house.space_of(one, folder):
            house.globs.add((one.name, folder_of(folder)))
    one.scan()
    one.left_out.add(name)
    one.has_ignored = True
    with house.editing(one):
        if (one.vault / folder).is_dir():
            house.save(one, f"{folder}/{name}.md", text_of([house.new_line(one, dice)]))
    one.scan()


@step(3)
def share(house, one, dice):
    """Share a folder for the first time, or again."""
    folders = [
        each
        for each in house.top_folders(one)
        if each.startswith("box") and not house.space_of(one, each)
    ]
    former = [each for each in folders if folder_of(each) in house.spaces]
    if folders and not one.is_revoked:
        transitions.share(house, one, dice.choice(former or folders), dice)


@step(3)
def unshare(house, one, dice):
    folders = [each for each in house.top_folders(one) if house.space_of(one, each)]
    if folders and not one.is_revoked:
        transitions.unshare(house, one, dice.choice(folders), dice)


@step(1)
def move_by_request(house, one, dice):
    """Fractality moves a note to another space, and may be killed meanwhile."""
    house.rest()
    files = one.files()
    if (path := house.pick_note(one, dice, files)) is None or one.left_out:
        return
    folder = house.pick_folder(one, dice, other_than=path)
    body = {"paths": [str(one.vault / path)], "to": str(one.vault / folder)}
    plan = one.ask("POST", "/v1/spaces/move", body | {"dry_run": True})
    if plan.status == 200 and plan.document["files"] == [path]:
        moved = f"{folder}/{basename(path)}"
        after = {moved if at == path else at: text for at, text in files.items()}
        house.model.hear(one.name, files, after)
        one.loaded.pop(path, None)
        one.ask_until_done("/v1/spaces/move", body, transitions.kill_time(dice))
        wait_until((one.vault / moved).exists)
        house.is_at_rest = False


@step(1)
def copy_shared_folder(house, one, dice):
    """A copy gets a private note, and may take the place of the folder for a while."""
    house.rest()
    folders = [each for each in house.top_folders(one) if house.space_of(one, each)]
    if not folders or one.left_out:
        return
    name, copy = dice.choice(folders), one.vault / house.new_name("copy")
    folder, aside = one.vault / name, one.vault.parent / "aside"
    shutil.copytree(folder, copy)
    line = house.new_line(one, dice)
    house.model.hear(one.name, {}, {f"{copy.name}/secret0.md": line})
    house.save(one, f"{copy.name}/secret0.md", text_of([line]))
    wait_listed(one.daemon, copy)
    if dice.random() < 0.5:
        with one.daemon.standing_still():
            folder.rename(aside)
            copy.rename(folder)
        wait_listed(one.daemon, folder)
        shutil.rmtree(aside)
        shutil.rmtree(folder)
        folder.mkdir()
        body = {"path": str(folder), "to": house.space_of(one, name)}
        assert one.ask("POST", "/v1/spaces/share", body).status == 200
    else:
        shutil.rmtree(copy)
    house.rest()


@step(1)
def remove_member(house, one, dice):
    """The partner is removed from a space, and is invited again by the next rest."""
    spaces = [e for e, founder in house.founders.items() if founder == one.person]
    if spaces and not house.repairs and not one.is_revoked:
        house.rest()
        transitions.remove_partner(house, one, dice.choice(spaces))


@step(0)
def remove_member_now(house, one, _dice):
    """The founder of `box1` removes the partner, whose edits may be on their way."""
    one.make_usable()
    transitions.remove_partner(house, one, house.spaces["box1"])


@step(0)
def remove_editing_member(house, one, dice):
    """The founder of `box1` and the partner, who is apart, each change another digit
    of a dose. The partner is removed before that edit is sent.
    """
    partner, line = house.partner(one), house.new_line(one, dice)
    path = f"box1/{house.new_name('note')}.md"
    with house.editing(one):
        house.save(one, path, text_of([line]))
    house.rest()
    partner.set_apart(is_apart=True)
    for each, dose in ((partner, "3.0"), (one, "2.5")):
        with house.editing(each):
            house.save(each, path, text_of([line.replace("2.0", dose)]))
        each.scan()
    transitions.remove_partner(house, one, house.spaces["box1"])


@step(0)
def settle_duplicate(house, one, dice):
    """A person keeps one of two files of a note, or both."""
    house.rest()
    files, keep = one.files(), dice.choice(("first", "second", "both"))
    pair = one.items("/v1/duplicates")[0]
    if keep == "both":
        path = pair["first"]["path"]
        house.model.history_of(File(one.person, path, files[path])).copies_kept += 1
    else:
        gone = pair["second" if keep == "first" else "first"]["path"]
        house.model.hear(one.name, files, {e: files[e] for e in files.keys() - {gone}})
    sides = {e: {"space": pair[e]["space"], "key": pair[e]["key"]} for e in pair}
    assert one.ask("POST", "/v1/duplicates", sides | {"keep": keep}).status == 204
    house.is_at_rest = False
    house.rest()
    assert not house.other(one).items("/v1/duplicates")
