"""In a shared space a reader changes nothing, and a writer destroys nothing at once."""

import pytest

from crdt.envelopes.validation import EnvelopeFault
from crdt.errors import ConflictError, ReadOnlyError
from crdt.graph.commands import (
    DeleteNode,
    EditBody,
    PutBody,
    PutNode,
    RenameNode,
    RestoreNode,
)
from crdt.keys.identity import new_paired_identity
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.past.node_past import DAY_MS, TRASH_MS
from crdt.read_model.past.trash import set_emptying
from crdt.replica.erasing.erasures import ScrubState
from crdt.roster.authoring import add
from crdt.roster.roster import Role
from crdt.roster.statement import apply_for
from crdt.store.bodies import load_body
from crdt.store.erasures import ErasureKind
from daemon.sync.devices.roster_upkeep import remove_device, rename_device
from tests.support.hostile.forging import Letter, letters
from tests.support.replicas.exchanging import checkpoint_of, give, missing
from tests.support.replicas.members import members, tell_roster
from tests.support.replicas.replicas import SPACE_KEYS, dice
from tests.support.replicas.yjs_clients import YjsClient

YEAR_MS = 365 * DAY_MS


def do(device, *commands):
    for outcome in device.replica.apply(commands, device.now_ms):
        assert not isinstance(outcome, Exception), outcome
    device.replica.seal()


def sync(giver, *takers):
    """Give envelopes, or a checkpoint if those are deleted."""
    for taker in takers:
        give(giver, taker)
        theirs = taker.replica.vector
        if any(n > theirs.get(d, 0) for d, n in giver.replica.vector.items()):
            parts = checkpoint_of(giver)
            taker.replica.install_checkpoint_parts(parts, taker.now_ms)


def scrub(device, days=0):
    device.now_ms += days * DAY_MS
    while device.replica.erasures.step(device.now_ms) is not ScrubState.IDLE:
        pass


def read(device):
    return GraphReader(device.database, device.replica.index)


def text(device, key):
    with read(device) as reader:
        return reader.body(key)


def versions(device, key):
    with read(device) as reader:
        changes = reader.history(key, limit=100, before=2**62)
        edits = [each for each in changes if "body" in each.changed]
        return [(each.device, reader.version(key, each.id).text) for each in edits]


def has_written(device):
    device.replica.seal()
    return device.identity.device in device.replica.vector


def test_a_reader_is_refused_and_goes_on_receiving():
    """Also a command that would change nothing is refused, with the reason."""
    with members(Role.READER) as (admin, reader):
        do(admin, PutNode("a", "A"))
        sync(admin, reader)
        for command in PutNode("b", "B"), PutNode("a", "A"), DeleteNode("absent"):
            with pytest.raises(ReadOnlyError, match="only read"):
                reader.replica.apply([command], reader.now_ms)
        with pytest.raises(ReadOnlyError):
            reader.replica.erasures.erase(["a"], ErasureKind.NODE, reader.now_ms)
        do(admin, PutBody("a", "later"))
        sync(admin, reader)
        assert text(reader, "a") == "later"
        assert reader.replica.digest == admin.replica.digest
        assert not has_written(reader)


def test_a_readers_editor_may_send_what_is_stored_but_nothing_new():
    """An editor sends its deletions whenever it connects."""
    with members(Role.READER) as (admin, reader):
        do(admin, PutNode("a", "A"), PutBody("a", "one two"))
        do(admin, PutBody("a", "one"))
        sync(admin, reader)
        number = reader.replica.index.keys.number("a")
        body = load_body(reader.database.writer, number, 1)
        do(reader, EditBody(key="a", updates=(body.snapshot(),)))
        with pytest.raises(ReadOnlyError):
            do(reader, EditBody(key="a", updates=(letters(77, 0, Letter("x")),)))
        assert text(reader, "a") == "one"
        assert not has_written(reader)


def test_a_reader_does_not_mend_what_writers_did_at_the_same_time():
    """Crossed renames and crossed edits are left to those who may write."""
    with members(Role.WRITER, Role.READER) as (admin, writer, reader):
        do(admin, PutNode("a", "A"), PutNode("b", "B"), PutBody("b", "at 10:00"))
        sync(admin, writer, reader)
        do(admin, RenameNode("a", "x"), PutBody("b", "at 11:00"))
        do(writer, RenameNode("a", "y"), PutBody("b", "at 12:00"))
        for giver in admin, writer, admin, writer, admin:
            sync(
                giver, *(each for each in (reader, admin, writer) if each is not giver)
            )
        assert reader.replica.digest == admin.replica.digest
        assert not has_written(reader)


def test_what_a_reader_signs_with_another_program_is_refused(monkeypatch):
    """Neither its envelopes nor its checkpoints are accepted."""
    monkeypatch.setattr("crdt.replica.replica.write_refusal", lambda *_, **__: None)
    with members(Role.READER) as (admin, reader):
        before = admin.replica.digest
        do(reader, PutNode("forged", "Forged"))
        refused = admin.replica.receive_envelopes(missing(reader, admin), admin.now_ms)
        assert [each.cause for each in refused] == [EnvelopeFault.NOT_A_WRITER]
        admin.replica.install_checkpoint_parts(checkpoint_of(reader), admin.now_ms)
        assert admin.replica.digest == before


@pytest.mark.parametrize("is_shared", [True, False])
def test_a_removed_device_stops_writing_only_in_a_shared_space(is_shared):
    """One of a personal space can join again and bring its changes along."""
    with members(Role.WRITER, is_shared=is_shared) as (admin, writer):
        do(writer, PutNode("a", "A"))
        remove_device(admin.replica, writer.identity.device, dice("key"), admin.now_ms)
        tell_roster(admin, writer)
        if is_shared:
            with pytest.raises(ReadOnlyError, match="removed"):
                do(writer, PutNode("b", "B"))
        else:
            do(writer, PutNode("b", "B"))


@pytest.mark.parametrize("role", [Role.WRITER, Role.READER])
def test_only_an_admin_changes_other_members(role):
    """Nobody else adds a device or a relay, or removes or renames another device."""
    with members(role) as (admin, member):
        replica, now_ms, other = member.replica, member.now_ms, admin.identity
        new = new_paired_identity(
            "Family", other.person_public_key, bytes(32), bytes(64), "x"
        )
        applicant = apply_for(new, SPACE_KEYS.space)
        for act in (
            lambda: remove_device(replica, other.device, dice("key"), now_ms),
            lambda: rename_device(replica, other.device, "Mallory", now_ms),
            lambda: replica.make_statement(
                lambda *held: add(*held, applicant, Role.READER), now_ms
            ),
            lambda: replica.make_statement(
                lambda *held: add(*held, applicant, Role.RELAY), now_ms
            ),
        ):
            with pytest.raises(ConflictError, match="may not"):
                act()
        assert replica.roster.hashes == admin.replica.roster.hashes


def erase(writer, _):
    writer.replica.erasures.erase(["a"], ErasureKind.NODE, writer.now_ms)


def delete_and_erase(writer, tell):
    do(writer, DeleteNode("a"))
    tell()
    erase(writer, tell)


def let_expire(writer, tell):
    """Empty the trash at once, as a program does whose clock jumps."""
    writer.replica.write_store(lambda store: set_emptying(store, 0, is_on=True))
    do(writer, DeleteNode("a"))
    tell()
    writer.replica.write_store(lambda store: store.execute("DELETE FROM node_change"))
    later_ms = writer.now_ms + 2 * TRASH_MS
    assert writer.replica.erasures.empty_trash(later_ms, later_ms)


def erase_again(writer, tell):
    writer.replica.erasures.erase(["a"], ErasureKind.VERSIONS, writer.now_ms)
    tell()
    erase(writer, tell)
    tell()
    erase(writer, tell)


@pytest.mark.parametrize("is_online", [True, False])
@pytest.mark.parametrize("clock_ms", [0, -YEAR_MS, YEAR_MS])
@pytest.mark.parametrize("way", [erase, delete_and_erase, let_expire, erase_again])
def test_what_a_writer_erases_comes_back(way, clock_ms, is_online):
    """The grace period runs by the clock of who restores, not by the writer's."""
    with members(Role.WRITER) as (admin, writer):
        admin.replica.write_store(lambda store: set_emptying(store, 0, is_on=True))
        do(admin, PutNode("a", "Recipe", metadata={"by": "Ada"}), PutBody("a", "rye"))
        do(admin, PutBody("a", "rye and salt"))
        sync(admin, writer)
        admin.now_ms += 2 * YEAR_MS
        writer.now_ms = admin.now_ms + clock_ms
        way(writer, lambda: is_online and sync(writer, admin))
        if not is_online:
            scrub(writer)
        sync(writer, admin)
        scrub(writer)
        scrub(admin, days=6)

        admin.replica.erasures.answer(["a"], admin.now_ms, is_kept=True)
        admin.replica.apply([RestoreNode("a")], admin.now_ms)  # if it was in the trash
        scrub(admin, days=40)
        sync(admin, writer)

        for device in admin, writer:
            with read(device) as reader:
                node = reader.node("a")
            assert (node.label, node.metadata["by"]) == ("Recipe", "Ada")
            assert text(device, "a") == "rye and salt"
        assert ("local", "rye") in versions(admin, "a")


def test_a_reader_cannot_restore_but_gets_what_a_writer_restores():
    """Its own grace period ends without harm then."""
    with members(Role.WRITER, Role.READER) as (admin, writer, reader):
        do(admin, PutNode("a", "A"), PutBody("a", "rye"))
        sync(admin, writer, reader)
        erase(writer, None)
        sync(writer, admin, reader)
        with pytest.raises(ReadOnlyError):
            reader.replica.erasures.answer(["a"], reader.now_ms, is_kept=True)
        admin.replica.erasures.answer(["a"], admin.now_ms, is_kept=True)
        sync(admin, reader)
        scrub(reader, days=8)
        assert text(reader, "a") == "rye"
        assert not has_written(reader)


def test_old_changes_keep_their_authors():
    """Thinning the history gives nobody the changes of another member."""
    with members(Role.WRITER) as (admin, writer):
        do(admin, PutNode("a", "A"))
        sync(admin, writer)
        for author, taker, new in (writer, admin, "one"), (admin, writer, "two"):
            do(author, PutBody("a", new))
            sync(author, taker)
        while admin.replica.maintenance.thin_past(admin.now_ms + 40 * DAY_MS):
            pass
        assert versions(admin, "a") == [("local", "one"), (writer.identity.device, "")]


def test_a_text_edit_soon_after_another_member_s_names_its_author():
    """On all devices. Further typing of the same member is noted once a minute."""
    with members(Role.WRITER) as (admin, writer):
        do(admin, PutNode("a", "A"), PutBody("a", "one"))
        sync(admin, writer)
        first_ms = writer.now_ms = admin.now_ms + 3_000
        editor, number = YjsClient(1001), writer.replica.index.keys.number("a")
        editor.hear(load_body(writer.database.writer, number, 1).snapshot())
        for new in ("two", "three"):
            do(writer, EditBody(key="a", updates=(editor.insert(0, new),)))
            writer.now_ms += 3_000
        sync(writer, admin)

        for device, author in (admin, writer.identity.device), (writer, "local"):
            with read(device) as reader:
                assert reader.figures(["a"], first_ms)[0].author == author
                assert reader.node("a").updated_ms == first_ms
