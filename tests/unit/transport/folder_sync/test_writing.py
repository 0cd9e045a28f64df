"""Decisions about a folder, whatever files are there."""

import itertools
import os

from hypothesis import given
from hypothesis import strategies as st

from crdt.ids import DeviceId
from crdt.keys.crypto import SigningKey, device_id
from crdt.vectors import VersionVector, covers
from transport.folder_sync.manifest import (
    CheckpointFiles,
    EnvelopeFile,
    Manifest,
    StoredFile,
)
from transport.folder_sync.reading import needed_checkpoint, next_envelopes
from transport.folder_sync.view import FolderView, available, covered, reached, view_of
from transport.folder_sync.writing import (
    SMALL_BYTES,
    kept_envelopes,
    lacking,
    mergeable,
)
from transport.protocol import PROTOCOL

SIGNERS = [SigningKey(bytes([number]) * 32) for number in range(3)]
ME = device_id(SIGNERS[0].public_key)
AUTHORS = [DeviceId(bytes([number]) * 16) for number in range(3)]
names = st.binary(min_size=16, max_size=16)
vectors = st.dictionaries(st.sampled_from(AUTHORS), st.integers(1, 12))


@st.composite
def envelope_files(draw: st.DrawFn) -> EnvelopeFile:
    """Return a file of up to six envelopes."""
    first = draw(st.integers(1, 10))
    last = first + draw(st.integers(0, 5))
    size = draw(st.integers(1, 10_000))
    return EnvelopeFile(draw(names), size, draw(st.sampled_from(AUTHORS)), first, last)


@st.composite
def manifests(draw: st.DrawFn) -> Manifest:
    """Return a manifest that lists anything."""
    parts = st.lists(st.builds(StoredFile, names, st.integers(1, 10_000)), min_size=1)
    checkpoint = st.builds(CheckpointFiles, vectors, parts.map(tuple))
    return Manifest(
        protocol=PROTOCOL,
        space=bytes(16),
        public_key=draw(st.sampled_from(SIGNERS)).public_key,
        number=draw(st.integers(0, 5)),
        held=dict[bytes, int](draw(vectors).items()),
        epoch=bytes(16),
        digest=None,
        roster=bytes(32),
        statements=(),
        checkpoint=draw(st.none() | checkpoint),
        envelopes=tuple(draw(st.lists(envelope_files(), max_size=8))),
        missing=(),
    )


@st.composite
def views(draw: st.DrawFn) -> FolderView:
    """Return the view of the first device: some listed files are there, some not."""
    listed = draw(st.lists(manifests(), max_size=4))
    files = [(each.name, each.size) for found in listed for each in found.files]
    found = frozenset(each for each in files if draw(st.booleans()))
    devices = [each.device for each in listed]
    late = [name for name, _ in files if draw(st.booleans())]
    return view_of(listed, found, ME, devices, late)


@given(st.lists(manifests(), max_size=4), st.sets(st.sampled_from(AUTHORS)))
def test_histories_do_not_count(listed: list[Manifest], split: set[DeviceId]) -> None:
    """Nothing is read that a device with several histories wrote, nor built upon."""
    files = frozenset((each.name, each.size) for one in listed for each in one.files)
    devices = [each.device for each in listed]

    view = view_of(listed, files, ME, devices, (), chainless=split)

    assert not split & available(view).keys()
    found = next_envelopes(view, {}, ())
    assert found is None or found[1].device not in split
    checkpoint = needed_checkpoint(view, {})
    assert checkpoint is None or not split & covered(checkpoint).keys()
    for device, manifest in view.manifests.items():
        kept = kept_envelopes(view, manifest, [])
        assert all(each.device not in split for each in kept), device


@given(views(), vectors)
def test_what_lacks_is_written(view: FolderView, held: VersionVector) -> None:
    """With the envelopes that a device writes, the folder brings all that it holds."""
    added = [
        EnvelopeFile(os.urandom(16), 1, device, after + 1, held[device])
        for device, after in lacking(view, held).items()
    ]

    there = available(view)

    assert covers(reached([*view.envelopes(), *added], there), held)


@given(views(), vectors)
def test_a_reader_gets_all_that_is_there(view: FolderView, held: VersionVector) -> None:
    """It reads file after file, and a checkpoint only for what no file brings."""
    start, tried = dict(held), set[bytes]()
    while (found := next_envelopes(view, held, tried)) is not None:
        _, file = found
        tried.add(file.name)
        assert file.last > held.get(DeviceId(file.device), 0)
        held = {**held, DeviceId(file.device): file.last}
    here = [each for each in view.envelopes() if view.is_here(each)]
    checkpoint = needed_checkpoint(view, held)

    assert dict(held) == {**reached(here, start)}
    if checkpoint is not None:
        assert all(map(view.is_here, checkpoint.files))
        assert not covers(held, covered(checkpoint))


@given(views(), st.lists(vectors, max_size=3))
def test_nothing_is_dropped_that_no_checkpoint_covers(
    view: FolderView, readers: list[VersionVector]
) -> None:
    """What a device drops is in a checkpoint, so the folder stays complete."""
    own = view.manifests.get(ME)
    if own is None:
        return
    kept = kept_envelopes(view, own, readers)
    checkpoint = view.checkpoint(is_here=True)
    start = {} if checkpoint is None else covered(checkpoint)

    for each in own.envelopes:
        if each not in kept and view.is_here(each):
            assert each.last <= start.get(DeviceId(each.device), 0)


def test_few_files_hold_many_envelopes() -> None:
    """After a thousand small writes there are few files, and few bytes were copied."""
    files: tuple[EnvelopeFile, ...] = ()
    copied = 0
    for after in range(1_000):
        old = mergeable(files, AUTHORS[0], after, 300)
        first = old[0].first if old else after + 1
        size = 300 + sum(each.size for each in old)
        copied += size
        added = EnvelopeFile(after.to_bytes(16), size, AUTHORS[0], first, after + 1)
        files = (*(each for each in files if each not in old), added)

    assert len(files) <= 12
    assert copied <= 1_000 * 3 * SMALL_BYTES
    spans = [(each.first, each.last) for each in files]
    assert spans[0][0] == 1
    assert all(last + 1 == first for (_, last), (first, _) in itertools.pairwise(spans))
