"""A step in which a person looks at a member's change, and reverts it.

The model knows no seen marks, so the step checks its own note, and then deletes it.
"""

from tests.support.household.laws import require
from tests.support.household.steps.weights import step
from tests.support.replicas.prose import flat, sentence

WRONG_LIST = "truth: a wrong list of changes"


@step(0)
def revert_member(house, one, dice):
    house.rest()
    member, own = house.partner(one), (one, house.other(one))
    shared = (e for e in house.top_folders(one) if house.space_of(member, f"{e}/"))
    if not (folder := next((e for e in shared if house.space_of(one, f"{e}/")), None)):
        return
    path, space = f"{folder}/reverted.md", house.space_of(one, f"{folder}/")
    lines = [flat([sentence(dice)]) for _ in range(4)]

    def write(by, *chosen):
        (by.vault / path).write_text("\n\n".join(lines[at] for at in chosen) + "\n")
        by.scan()
        house.let_arrive()
        return by.files()[path]

    def listed(on):
        found = on.ask("GET", "/v1/unseen", space=space).document
        return found, [(e["kind"], *e["members"]) for e in found["items"]]

    def expect(rows):
        house.let_arrive()
        found = [listed(each)[1] for each in own]
        require(found == [rows, rows], WRONG_LIST, found)

    write(member, 0, 1)
    one.ask("POST", "/v1/seen", {"position": listed(one)[0]["position"]}, space)
    expect([])
    write(member, 2, 0, 1)
    write(own[1], 2, 0, 1, 3)
    expect([("edited", member.person)])
    found = listed(one)[0]
    wish = {"member": member.person, "keys": [found["items"][0]["key"]]}
    one.ask("POST", "/v1/reverts", wish | {"position": found["position"]}, space)
    house.let_arrive()
    text = member.files()[path]
    require(text.split() == " ".join(lines[:2] + lines[3:]).split(), WRONG_LIST, text)
    (one.vault / path).unlink()
    one.scan()
    house.let_arrive()
