"""Keeps the attachments of one folder and the graph in step, one `step` at a time.

Rules of this file:

1. A file is looked at when it has settled, and read only if its mark has changed.
2. It appears under its name only when all of its bytes are here and checked.
3. If many files are gone or empty at once, none is passed on before the person answers.
4. Ignored files are treated as `ignored_notes` says of notes.
5. If the store lacks the bytes of a file that lies here, it gets them from that file.
"""

import hashlib
from collections.abc import Callable, Iterable, Iterator, Set
from contextlib import contextmanager, suppress
from typing import Final

from msgspec.structs import replace

from crdt.errors import InvalidError, NotFoundError, RefusedError
from crdt.graph.conflict_copies import copy_path
from crdt.graph.replaced_files import is_known
from crdt.ids import NodeKey
from crdt.store.sources.agreed_files import AgreedFile
from crdt.store.sources.notes_folders import IGNORED, UNMARKED, FileMark
from daemon.interchange.markdown.attachments import media_type_of
from daemon.notes_folders.attachments.agreed_attachments import (
    AgreedAttachments,
    differ,
    next_step,
)
from daemon.notes_folders.attachments.attachment_graph import AttachmentGraph, NodeFile
from daemon.notes_folders.attachments.attachment_planning import Todo
from daemon.notes_folders.attachments.file_bytes import FileBytes
from daemon.notes_folders.disk import ignore_file
from daemon.notes_folders.disk.errors import (
    CHANGED,
    HELD,
    READ_ONLY,
    UNOPENABLE,
    BlockedFileError,
    NameRefusedError,
    NameTakenError,
    NoteChangedError,
)
from daemon.notes_folders.graph.node_modes import NEW_FILE
from daemon.notes_folders.note_paths import (
    folded,
    is_kept_attachment,
    item_at,
    local_path,
    next_path,
)
from daemon.notes_folders.notes_disk import NotesDisk
from daemon.notes_folders.permissions import Permissions
from daemon.notes_folders.settled_files import SettlingFiles
from daemon.notes_folders.unreadable_files import still_listed
from daemon.sources.vanishing import GoneNotes, Question
from fractality_client.messages import Message, message_of

SETTLED_MS: Final = 300
"""A file that is the same for so long is not being written any more."""
_RETRY_MS: Final = 3_000
_ELSEWHERE: Final = Message(
    "attachment.elsewhere",
    "no device that is connected now has this file; it follows later",
)
_REFUSED: Final = Message("attachment.name_refused", "the disk does not allow its name")
_PASSING: Final = frozenset({_ELSEWHERE, HELD})
_NO_FILE: Final = Message(
    "attachment.no_longer_described", "its thought describes no file any more"
)
_TAKEN: Final = Message(
    "attachment.name_taken",
    "another file or folder is in its way here; rename one of them",
)


class AttachmentMirror:
    """The attachments of one folder and the nodes of its source. All methods block."""

    def __init__(
        self,
        disk: NotesDisk,
        graph: AttachmentGraph,
        files: FileBytes,
        awake_ms: Callable[[], int],
        is_read_only: Callable[[], bool] = bool,
    ) -> None:
        """Compare nothing yet."""
        self._is_read_only = is_read_only
        self._disk = disk
        self._graph = graph
        self._bytes = files
        self._awake_ms = awake_ms
        self._is_begun = self._must_look = False
        self._is_folding = False
        self._agreed = AgreedAttachments(graph)
        self._nodes: dict[NodeKey, NodeFile] = {}
        self._items: dict[str, NodeKey] = {}
        """By the paths that their items have on this system."""
        self._files = SettlingFiles(disk, self._agreed.mark_at, awake_ms, SETTLED_MS)
        self._leaving: dict[str, AgreedFile] = {}
        """Files that are not there any more, by their hashes."""
        self._removals: list[tuple[Todo, AgreedFile]] = []
        """What is gone on one side; with `Todo.TAKE`, files that are empty now."""
        self._question = Question(awake_ms, self._is_waiting)
        self._permissions = Permissions(disk, graph.modes)
        self._named: dict[str, str] = {}
        """Files that are only on one side, with the reasons."""
        self._skipped: dict[str, str] = {}
        """Files that the last scan listed and could not open."""

    @property
    def left_out(self) -> dict[str, str]:
        """Files that are not in step, with the reasons."""
        return self._skipped | self._permissions.failed | self._named

    @property
    def gone(self) -> GoneNotes | None:
        """What is gone on one side, if the person must say what that means."""
        return self._question.gone

    def waiting(self) -> Set[str] | None:
        """Return the files that are still to be read, None if that is not known yet."""
        return None if self._disk.ignore.is_outdated() else self._files.seen.keys()

    def unread(self) -> list[str]:
        """Return the files that are left out with what was saved in them."""
        marks = ((path, self._disk.mark(path)) for path in self._named)
        return [
            path for path, mark in marks if mark and mark != self._agreed.mark_at(path)
        ]

    def files_changed(self, paths: Iterable[str]) -> None:
        """Look at some files again; notes and hidden files do not matter."""
        self._files.add(filter(is_kept_attachment, paths))

    def nodes_changed(self, keys: Iterable[NodeKey]) -> None:
        """Look at some nodes again."""
        self._agreed.touched.update(keys)

    def answer(self, *, are_deleted: bool) -> None:
        """Say what `gone` means: the files were deleted, or they shall come back."""
        self._question.answer(are_deleted=are_deleted)

    def look_again(self) -> None:
        """Compare the marks of all files, in case that a change was not reported."""
        self._must_look = True

    def _look_at_all(self) -> None:
        self._must_look = False
        marks = {each.path: each.mark for each in self._agreed.files.values()}
        skipped: dict[str, str] = {}
        found = self._disk.scan(is_kept_attachment, skipped)
        self._skipped = {at: why for at, why in skipped.items() if why == UNOPENABLE}
        self.files_changed(
            path
            for path, mark in (marks | found).items()
            if not (path in found and mark.proves(marks.get(path)))
        )
        # What was in the way of these names may be gone.
        self.files_changed(self.left_out)

    def step(self, is_ended: Callable[[], bool] = lambda: False) -> int | None:
        """Bring both sides into step, as far as files have settled.

        Returns in how many milliseconds to call it again, None if nothing waits. Raises
        `FolderFaultError` or a `StoreError`; the next call begins anew.
        """
        is_complete = False
        try:
            self._disk.check()
            if self._disk.ignore.follow(self._awake_ms()) or not self._is_begun:
                self._begin()
            if self._must_look:
                self._look_at_all()
            touched = self._follow_nodes()
            self._removals = []
            for path, reason in self._named.items():
                if reason in _PASSING:
                    self._files.add([path])
            settled = self._settled()
            for path in settled:
                if is_ended() or self._disk.ignore.is_outdated():
                    break
                del self._files.seen[path]
                self._compare(path)
            self._remove()
            self._agreed.follow_modes(
                self._permissions, {*touched, *map(self._agreed.paths.get, settled)}
            )
            self.save()
            is_complete = True
        finally:
            self._is_begun = is_complete
        return self._next_ms()

    def _begin(self) -> None:
        """Learn what was agreed, and compare everything with it."""
        self._disk.remove_leftovers()
        self._nodes, self._items, self._files.seen = {}, {}, {}
        self._is_folding, self._named = self._disk.is_folding(), {}
        self._permissions.begin()
        for each in self._agreed.load():
            if self._is_ignored(each.path) and each.mark != IGNORED:
                self._agreed.agree(replace(each, mark=IGNORED))
        self.save()
        if not self._agreed.files:
            self._join()
        self._graph.joined()
        self._agreed.touched = {*self._graph.all_keys(), *self._agreed.files}
        self._must_look = True
        agreed = self._agreed.files.values()
        lacking = self._bytes.lacking([each.hash for each in agreed])
        self.files_changed(each.path for each in agreed if each.hash in lacking)

    def _join(self) -> None:
        """Agree on the files of an old copy, so that each follows its node."""
        former = self._graph.former_files(lambda: self._disk.scan(is_kept_attachment))
        for path, nodes in former.items():
            with suppress(NoteChangedError):
                if (mark := self._disk.mark(path)) is not None:
                    file = self._hash(path, mark, None)
                    for key, had in nodes.items():
                        if key not in self._agreed.files and is_known(file, had):
                            self._agreed.agree(AgreedFile(key, path, mark, file))
                            break
        self.save()

    def _follow_nodes(self) -> set[NodeKey]:
        """Return the nodes that may have changed, and look at their files."""
        touched, self._agreed.touched = self._agreed.touched, set()
        found = self._graph.nodes(touched) if touched else {}
        lost = (touched - found.keys()) & self._agreed.files.keys()
        for key in self._graph.mixtures(
            {e: item_at(self._agreed.files[e].path) for e in lost}
        ):
            self._files.add([self._agreed.files[key].path])
            self._agreed.forget(self._agreed.files[key])
        for key in touched:
            before, now = self._nodes.pop(key, None), found.get(key)
            if before is not None and self._items.get(local_path(before.item)) == key:
                del self._items[local_path(before.item)]
            if before is not None and self._named:
                self.files_changed(
                    self._named.keys() & {self._disk.spelt(local_path(before.item))}
                )
            if now is not None:
                self._nodes[key] = now
                # Two devices may have given an item to two nodes while apart.
                name = local_path(now.item)
                self._items[name] = min(key, self._items.get(name, key))
            agreed = self._agreed.files.get(key)
            if agreed and now and self._has_left_ignored(agreed, now):
                self._agreed.forget(agreed)
                agreed = None
            if agreed is not None and (now is None or differ(agreed, now)):
                self._files.add([agreed.path])
            elif agreed is None and now is not None:
                self._files.add([self._disk.spelt(local_path(now.item))])
        return touched

    def _is_ignored(self, path: str) -> bool:
        return self._disk.ignore.rules.ignores(path)

    def _has_left_ignored(self, agreed: AgreedFile, node: NodeFile) -> bool:
        names = node.item, local_path(node.item)
        return self._is_ignored(agreed.path) and not any(map(self._is_ignored, names))

    def _settled(self) -> list[str]:
        """Return the files that nobody writes any more, and that are not ignored."""
        for path in [*filter(self._is_ignored, self._files.seen)]:
            del self._files.seen[path]
        now_ms = self._awake_ms()
        found = {path: self._files.look(path, now_ms) for path in [*self._files.seen]}
        gone = (
            self._agreed.paths.get(path)
            for path, (mark, _) in found.items()
            if not mark
        )
        self._leaving = {
            self._agreed.files[e].hash: self._agreed.files[e] for e in gone if e
        }
        # A disk may spell a name in another way than the graph.
        coming = {item_at(path) for path, (mark, _) in found.items() if mark}
        return [
            path
            for path, (mark, is_settled) in found.items()
            if is_settled and (mark or path in self._agreed.paths or path not in coming)
        ]

    def _next_ms(self) -> int | None:
        if self._disk.ignore.is_outdated():
            return ignore_file.SETTLED_MS
        if self.gone is not None:
            return _RETRY_MS
        if self._agreed.touched:
            return 1
        next_ms = self._files.next_ms()
        return next_ms or (
            None if _PASSING.isdisjoint(self._named.values()) else _RETRY_MS
        )

    def _compare(self, path: str) -> None:
        """Do what follows from the three states of a file."""
        self._named.pop(path, None)
        mark = self._disk.mark(path)
        key = self._agreed.paths.get(path)
        agreed = None if key is None else self._agreed.files[key]
        if key is None or key not in self._nodes:
            key = self._items.get(item_at(path))
        node = None if key is None else self._nodes[key]
        with self._alone(path):
            if mark is None and (agreed or node):
                self._disk.check_reachable(path, is_new=agreed is None)
            if mark is None and agreed is None and node and self._disk.has(path):
                self._named[path] = _TAKEN
            elif agreed is None and key in self._agreed.files:
                self._meet(path, mark, self._agreed.files[key])
            elif agreed is None and node is None and mark is not None:
                self._take_new(path, mark)
            elif agreed is None and node is not None and self._spelt_else(path):
                self._named[path] = _TAKEN
            elif agreed is None or node is None:
                self._do(path, mark, agreed, node)
            elif mark is not None:
                self._do(*self._follow_item(agreed, node, mark), agreed, node)
            elif (
                to := self._disk.spelt(local_path(node.item))
            ) in self._agreed.paths or (
                self._is_ignored(to) or self._disk.mark(to) is None
            ):
                self._do(path, None, agreed, node)
            else:
                self.files_changed([to])  # it has its new name already

    @contextmanager
    def _alone(self, path: str) -> Iterator[None]:
        """Let what goes wrong with a file cost only that file."""
        try:
            yield
        except BlockedFileError as error:
            self._named[path] = message_of(error)
        except NoteChangedError:
            self._files.seen[path] = None
        except NameRefusedError as error:
            self._named[path] = (
                _TAKEN if isinstance(error, NameTakenError) else _REFUSED
            )
        except NotFoundError:
            self._named[path] = _ELSEWHERE
        except RefusedError as error:
            self._named[path] = message_of(error)

    def _spelt_else(self, path: str) -> str | None:
        """Return the known file for whose name the disk takes this one, if any."""
        same, known = folded(path), self._agreed.paths if self._is_folding else ()
        return next((each for each in known if folded(each) == same), None)

    def _meet(self, path: str, mark: FileMark | None, known: AgreedFile) -> None:
        """Go on with a file that has the name of a node which has another file."""
        if mark is None:
            return
        file = self._hash(path, mark, None)
        if (there := self._disk.mark(known.path)) is not None:
            if file != known.hash:
                self._keep_both(path, mark, file)
                self.files_changed([known.path])
                return
            if self._hash(known.path, there, known) != known.hash:
                raise NoteChangedError(CHANGED)
            self._disk.remove(known.path, there)
        self._agreed.agree(replace(known, path=path, mark=UNMARKED))
        self._files.seen[path] = None

    def _hash(self, path: str, mark: FileMark, agreed: AgreedFile | None) -> str:
        if agreed is not None and agreed.mark.proves(mark):
            return agreed.hash
        hashed = hashlib.sha256()
        for chunk in self._disk.chunks(path, mark):
            hashed.update(chunk)
        return hashed.hexdigest()

    def _do(
        self,
        path: str,
        mark: FileMark | None,
        agreed: AgreedFile | None,
        node: NodeFile | None,
    ) -> None:
        file = None if mark is None else self._hash(path, mark, agreed)
        what = next_step(agreed, file, node)
        self._refill(what, path, mark, file)
        match what:
            case Todo.AGREE if node and mark:
                self._agreed.agree(AgreedFile(node.key, path, mark, node.hash))
            case Todo.FORGET if agreed:
                self._agreed.forget(agreed)
            case Todo.REMOVE_FILE | Todo.REMOVE_NODE if agreed and self._comes_back(
                what, agreed
            ):
                self._agreed.forget(agreed)  # the side that is gone comes back
                self._files.seen[path] = None
            case Todo.TAKE if mark and agreed and node and mark.size == 0:
                self._removals.append((Todo.TAKE, agreed))
            case Todo.TAKE if mark:
                self._take(path, mark, node)
            case Todo.WRITE if node:
                self._write(path, mark, node)
            case Todo.KEEP_BOTH if mark and file:
                self._keep_both(path, mark, file)
            case Todo.REMOVE_FILE if agreed and mark:
                self._agreed.agree(replace(agreed, path=path, mark=mark))
                self._removals.append(
                    (Todo.REMOVE_FILE, self._agreed.files[agreed.node])
                )
            case Todo.REMOVE_NODE if agreed:
                self._removals.append((Todo.REMOVE_NODE, agreed))
            case _:
                pass

    def _comes_back(self, what: Todo, agreed: AgreedFile) -> bool:
        """Whether a removal on one side is not passed on to the other one."""
        return agreed.mark == IGNORED or (
            what is Todo.REMOVE_NODE and self._is_read_only()
        )

    def _refill(
        self, what: Todo, path: str, mark: FileMark | None, file: str | None
    ) -> None:
        """Store the file of a node if the store lacks its bytes."""
        # Also before a removal: the trash has the node, and this may be the last copy.
        is_of_node = what in {Todo.AGREE, Todo.REMOVE_FILE}
        if is_of_node and mark and file and self._bytes.lacking([file]):
            self._bytes.add(self._disk.chunks(path, mark), media_type_of(path))

    def _take(self, path: str, mark: FileMark, node: NodeFile | None) -> None:
        if self._is_read_only():
            raise RefusedError(READ_ONLY)
        mode = self._disk.mode(path)  # `chunks` fails if it is another one by then
        metadata = self._bytes.add(self._disk.chunks(path, mark), media_type_of(path))
        item = item_at(path) if node is None else node.item
        known = None if node is None else node.key
        agreed = (
            self._agreed.files[known].modes if known in self._agreed.files else NEW_FILE
        )
        key = self._graph.take(item, known, metadata, mark, (mode, agreed))
        self._agreed.touched.add(key)
        self._agreed.agree(AgreedFile(key, path, mark, metadata["file"]["hash"]))

    def _write(self, path: str, mark: FileMark | None, node: NodeFile) -> None:
        hashed = hashlib.sha256()
        chunks = _hashing(self._bytes.read(node.hash), hashed)
        temporary = self._disk.prepare_large(path, chunks, node.shared_mode)
        if hashed.hexdigest() != node.hash:  # any program may write such a node
            self._disk.discard(temporary)
            raise InvalidError(
                "file",
                Message(
                    "attachment.invalid_description",
                    "its thought does not describe it correctly",
                ),
            )
        modes = None if mark else self._permissions.written(temporary, node.shared_mode)
        self._disk.date(temporary, path, node.time_ms)
        try:
            placed = self._disk.place(temporary, path, mark)
        except BaseException:
            self._disk.discard(temporary)
            raise
        self._agreed.agree(AgreedFile(node.key, path, placed, node.hash, modes))

    def _keep_both(self, path: str, mark: FileMark, file: str) -> None:
        """Give a file another name. It is a new one then, and the other one is written.

        Another device may have done the same before.
        """
        other = copy_path(path, file)
        there = self._disk.mark(other)
        if there is None:
            self._disk.move(path, other, mark)
        elif self._hash(other, there, None) == file:
            self._disk.remove(path, mark)
        else:
            self._named[path] = _TAKEN
            return
        key = self._agreed.paths.get(path)
        if key is not None:
            self._agreed.forget(self._agreed.files[key])
        self.files_changed([path, other])

    def _take_new(self, path: str, mark: FileMark) -> None:
        """Take a new file, unless it is a known one that only has another name."""
        known = self._leaving.pop(self._hash(path, mark, None), None)
        if (other := self._spelt_else(path)) is not None:
            if not self._disk.is_listed(path):
                return  # that is a former name of the other one
            known = self._agreed.files[self._agreed.paths[other]]
            self._files.add([path])
        node = None if known is None else self._nodes.get(known.node)
        if (
            self._is_read_only()
            or known is None
            or node is None
            or (not other and self._disk.mark(known.path))
        ):
            self._take(path, mark, None)
            return
        self._graph.rename(node.key, item_at(path))
        self._agreed.touched.add(node.key)
        self._agreed.agree(replace(known, path=path, mark=UNMARKED if other else mark))

    def _follow_item(
        self, agreed: AgreedFile, node: NodeFile, mark: FileMark
    ) -> tuple[str, FileMark]:
        """Give a file the name that its node has now; return where it is."""
        path, name = agreed.path, local_path(node.item)
        if item_at(path) == name or self._items.get(name) != node.key:
            return path, mark
        if self._is_ignored(name):
            return path, mark
        to = next_path(path, self._disk.spelt(name))
        if self._disk.has(to) and folded(to) != folded(path):
            self._named[path] = _TAKEN
            return path, mark
        try:
            self._disk.move(path, to, mark)
        except BlockedFileError:
            raise
        except (NameRefusedError, NoteChangedError):
            self._named[path] = _TAKEN
            return path, mark
        moved = self._disk.mark(to) or mark
        known = moved if agreed.mark == mark and mark.is_renamed(moved) else UNMARKED
        self._agreed.agree(AgreedFile(node.key, to, known, agreed.hash))
        self._agreed.touched.add(node.key)  # it may only have stepped aside
        return to, moved

    def _remove(self) -> None:
        """Remove what is gone on the other side, unless it may be an accident."""
        self._removals = self._certain_removals()
        is_in_graph = any(what is Todo.REMOVE_FILE for what, _ in self._removals[:1])
        are_deleted = self._question.are_deleted(
            {each.node for _, each in self._removals},
            len(self._agreed.files),
            is_in_graph=is_in_graph,
        )
        if are_deleted is False:
            self._bring_back()
        elif are_deleted is None:
            paths = (each.path for _, each in self._removals)
            self._files.add_settled({path: self._disk.mark(path) for path in paths})
        else:
            self._remove_all()

    def _is_waiting(self, key: NodeKey) -> bool:
        agreed = self._agreed.files.get(key)
        return agreed is not None and agreed.path in self._files

    def _certain_removals(self) -> list[tuple[Todo, AgreedFile]]:
        """Return the removals that nothing speaks against.

        A file stays if it has another name by now, if its thought is only no attachment
        any more, or if whoever deleted the thought did not know this file. A thought
        stays if its file may be one that cannot be read.
        """
        removals = [
            (what, each)
            for what, each in self._removals
            if self._agreed.files.get(each.node) is each
        ]
        nodes = [each.node for what, each in removals if what is Todo.REMOVE_FILE]
        deleted = self._graph.deleted(nodes)
        listed = self._still_listed(
            {e.path: e.mark for what, e in removals if what is Todo.REMOVE_NODE}
        )
        certain: list[tuple[Todo, AgreedFile]] = []
        for what, each in removals:
            had = deleted.get(each.node, ())
            if each.path in listed:
                self._named[each.path] = listed[each.path]
            elif what is not Todo.REMOVE_FILE:
                certain.append((what, each))
            elif each.node not in deleted:
                self._named[each.path] = _NO_FILE
            elif had and not is_known(each.hash, had):
                self._agreed.forget(each)
                self._files.seen[each.path] = None
            else:
                certain.append((what, each))
        return certain

    def _still_listed(self, gone: dict[str, FileMark]) -> dict[str, str]:
        if not gone:
            return {}
        skipped: dict[str, str] = {}
        found = self._disk.scan(is_kept_attachment, skipped)
        is_known = self._agreed.paths.__contains__
        return still_listed(self._disk, gone, found, skipped, is_known)

    def _remove_all(self) -> None:
        nodes: dict[NodeKey, str] = {}
        for what, agreed in self._removals:
            if what is Todo.REMOVE_NODE:
                nodes[agreed.node] = self._nodes[agreed.node].item
                continue
            with self._alone(agreed.path):
                if what is Todo.REMOVE_FILE:
                    self._disk.remove(agreed.path, agreed.mark)
                    self._agreed.forget(agreed)
                elif (mark := self._empty(agreed.path)) is not None:
                    self._take(agreed.path, mark, self._nodes[agreed.node])
        if nodes:
            self._graph.remove(nodes)
            self._agreed.touched.update(nodes)
            for key in nodes:
                self._agreed.forget(self._agreed.files[key])

    def _bring_back(self) -> None:
        """Let files that are gone on one side come back from the other one."""
        keys = [each.node for what, each in self._removals if what is Todo.REMOVE_FILE]
        self._graph.restore(keys)
        self._agreed.touched.update(keys)
        for what, agreed in self._removals:
            if what is Todo.REMOVE_NODE:
                self._agreed.forget(agreed)
                self._files.seen[agreed.path] = None
            elif what is Todo.TAKE and (mark := self._empty(agreed.path)) is not None:
                with self._alone(agreed.path):
                    self._write(agreed.path, mark, self._nodes[agreed.node])

    def _empty(self, path: str) -> FileMark | None:
        """Return the mark of a file if it is still empty; else look at it again."""
        mark = self._disk.mark(path)
        if mark is not None and mark.size == 0:
            return mark
        self._files.seen[path] = None
        return None

    def save(self) -> None:
        """Store what is only in memory."""
        self._agreed.save()


def _hashing(chunks: Iterable[bytes], hashed: "hashlib._Hash") -> Iterator[bytes]:
    for chunk in chunks:
        hashed.update(chunk)
        yield chunk
