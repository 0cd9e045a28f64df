"""The matcher finds each note wherever its file has gone, and gives no file twice."""

from dataclasses import replace
from functools import partial
from itertools import count

from hypothesis import given
from hypothesis import strategies as st
from msgspec import structs

from crdt.store.sources.notes_folders import BaselineEntry, content_digest
from daemon.notes.folders.baseline import Baseline
from daemon.notes.folders.match.matcher import match
from daemon.notes.folders.plan.states import FileNow, FormerNote
from tests.support.replicas.memory_vault import OWN, File, MemoryVault

NOTES = "abcde"
PLACES = [(of, f"{at}.md") for of in (OWN, "family", "work") for at in "abcdexyz"]


def text_of(name):
    return "".join(f"Line {number} of {name}.\n" for number in range(6)).encode()


class Story:
    """A folder that has synced `NOTES`, and what a person then does in the vault."""

    def __init__(self):
        self.vault, self.baseline, self._inodes = MemoryVault(), Baseline(), count(1)
        self.places = {}
        """Where the file of each note really is."""
        for name in NOTES:
            path, file = f"{name}.md", File(text_of(name), next(self._inodes))
            digest = content_digest(file.content)
            self.baseline.put(BaselineEntry(name, path, path, file.mark, digest, b""))
            self.vault.files[OWN, path], self.places[name] = file, (OWN, path)
            self.vault.last_synced[name] = file.content

    def act(self, verb, name, place):
        files, at = self.vault.files, self.places.get(name)
        if at is None or (verb in {"move", "copy", "create"} and place in files):
            return
        longer = files[at].content + b"More.\n" * (b"More" not in files[at].content)
        match verb:
            case "move":
                files[place], self.places[name] = files.pop(at), place
            case "edit":
                files[at] = replace(files[at], content=longer, time_ns=2)
            case "rewrite":
                files[at] = File(longer, next(self._inodes), 2)
            case "copy":
                files[place] = File(files[at].content, next(self._inodes), 2)
            case "create":
                inode = next(self._inodes)
                files[place] = File(text_of(inode), inode, 2)
            case "delete":
                del files[at], self.places[name]

    def sync(self):
        """Record the renames in the baseline, and the paths that notes have left."""
        for name, (_, path) in moved(self).items():
            entry = self.baseline.entries[name]
            self.baseline.put(entry := structs.replace(entry, item=path, path=path))
            note = FormerNote(name, 0, partial(self.vault.versions, name), entry)
            self.vault.former[f"{name}.md"] = [note]

    def save(self, path, content):
        self.vault.files[OWN, path] = File(content, next(self._inodes), 3)

    def late_saves(self):
        saves = match(self.baseline, self.scanned(), self.vault).late_saves
        return {each.path: each.note.key for each in saves}

    def scanned(self):
        own = {at: e for (of, at), e in self.vault.files.items() if of == OWN}
        found = {
            at: FileNow(e.mark, content_digest(e.content)) for at, e in own.items()
        }
        return dict.fromkeys(self.baseline.paths) | found

    def matched(self, order=list):
        """Return the place of each note with a verdict, after all rounds."""
        found = {}
        while True:
            files = dict(order(self.scanned().items()))
            verdicts = match(self.baseline, files, self.vault)
            found |= {e: (OWN, at) for e, at in verdicts.renamed.items()}
            found |= {e: (to.source, to.item) for e, to in verdicts.crossed.items()}
            if not verdicts.are_displaced:
                return found
            for key in (*verdicts.renamed, *verdicts.crossed):
                self.baseline.forget(key)
                self.vault.settled.add(found[key])
                if key in verdicts.renamed:
                    del self.vault.files[found[key]]


def stories(*verbs, places=PLACES):
    def played(acts):
        story = Story()
        for each in acts:
            story.act(*each)
        return story

    acts = st.tuples(*map(st.sampled_from, (verbs, NOTES, places)))
    return st.lists(acts, max_size=8).map(played)


def moved(story):
    return {e: at for e, at in story.places.items() if at != (OWN, f"{e}.md")}


NEW_PLACES = [each for each in PLACES if each[0] != OWN or each[1][0] not in NOTES]


@given(stories("move", "edit", "rewrite", "create", "delete", places=NEW_PLACES))
def test_each_note_is_found_in_whichever_space(story):
    """Also if it was edited or replaced by its editor. No deleted note is found."""
    assert story.matched() == moved(story)


@given(stories("move", "create"))
def test_notes_that_take_each_others_paths_are_found(story):
    """In chains and cycles, and if new files take their paths."""
    assert story.matched() == moved(story)


@given(stories("move", "copy", places=NEW_PLACES))
def test_a_copy_is_never_taken_for_the_moved_file(story):
    """The stat in another space outranks an equal text in the note's own folder."""
    assert story.matched() == moved(story)


@given(stories("move", "edit", "rewrite", "copy", "create", "delete"), st.booleans())
def test_a_file_is_the_successor_of_one_note_at_most(story, is_reversed):
    """Whatever was done, and in whichever order it was scanned. The file exists."""
    files = {*story.vault.files}

    found = story.matched(reversed if is_reversed else list)

    assert len({*found.values()}) == len(found)
    assert {*found.values()} <= files


@given(stories("move", "edit", "create", places=[(OWN, f"{e}.md") for e in "xyz"]))
def test_a_rename_in_one_folder_scans_no_other(story):
    """So the rename of a large folder costs the same with shared spaces."""
    story.vault.files["family", "Plan.md"] = File(b"A plan.\n", 99)

    assert story.matched() == moved(story)
    assert story.vault.scans == 0


@given(stories("move", "edit", "create", "delete", places=NEW_PLACES))
def test_an_edited_note_is_found_after_the_other_space_has_read_it(story):
    """As after a restart, under any name. Its inode and its lines are the evidence."""
    story.vault.settled.update(story.vault.files)

    assert story.matched() == moved(story)


OWN_PLACES = [each for each in PLACES if each[0] == OWN]


@given(stories("move", places=OWN_PLACES), st.sampled_from(NOTES))
def test_a_save_at_a_former_path_is_of_the_note_that_was_there(story, name):
    """Whether the path is free, or another note has taken it."""
    story.sync()
    story.save(path := f"{name}.md", text_of(name) + b"Typed late.\n")

    assert story.late_saves() == ({path: name} if name in moved(story) else {})


@given(stories("move", places=OWN_PLACES), st.data())
def test_no_other_act_at_a_former_path_is_a_late_save(story, data):
    """Notes are edited, created, renamed back and swapped back."""
    story.sync()
    verbs = "move", "edit", "rewrite", "create"
    acts = st.tuples(*map(st.sampled_from, (verbs, NOTES, OWN_PLACES)))
    for each in data.draw(st.lists(acts, max_size=6)):
        story.act(*each)

    assert story.late_saves() == {}
