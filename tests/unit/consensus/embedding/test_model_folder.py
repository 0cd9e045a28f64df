"""Where the model is found."""

import os
import shutil
from pathlib import Path

import msgspec
import pytest

from consensus.embedding import model_folder
from consensus.embedding.bert import WORDS
from consensus.embedding.model_folder import find_model, folder_tag, is_damaged
from consensus.embedding.published_models import (
    ENGLISH,
    PUBLISHED,
    TOKENIZER,
    WEIGHTS,
    near_enough,
)
from consensus.embedding.tensor_file import MatrixRows, read_tensors


def test_a_named_folder_is_taken_as_it_is(tmp_path: Path) -> None:
    """What the person names is used, even if there is nothing."""
    assert find_model(str(tmp_path / "mine")) == tmp_path / "mine"


def test_published_models_are_found_by_name() -> None:
    """English is the default. A name stands for one tag, whoever downloads it."""
    assert find_model(None) == find_model("english")
    for name, model in PUBLISHED.items():
        folder = find_model(name)
        assert folder is not None
        assert folder_tag(folder) == model.tag


def test_a_model_that_was_not_downloaded_is_not_found(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Nothing else takes its place."""
    monkeypatch.setattr(model_folder, "MODELS", tmp_path)
    monkeypatch.setattr(model_folder, "BESIDE_PROGRAM", tmp_path / "beside")

    assert find_model("multilingual") is None
    (tmp_path / "multilingual").mkdir()
    assert find_model("multilingual") == tmp_path / "multilingual"


@pytest.mark.posix("symbolic links")
def test_a_published_model_with_other_files_is_damaged(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A folder of the person's own may contain anything."""
    installed, folder = find_model("english"), tmp_path / "english"
    assert installed is not None
    shutil.copytree(installed, folder, copy_function=os.symlink)
    monkeypatch.setattr(model_folder, "MODELS", tmp_path)
    monkeypatch.setattr(model_folder, "BESIDE_PROGRAM", tmp_path / "beside")

    assert not is_damaged(folder, ENGLISH.tag)
    assert is_damaged(folder, b"another!")
    assert is_damaged(folder, None)
    assert not is_damaged(tmp_path / "mine", b"another!")
    (folder / "config.json").unlink()
    assert is_damaged(folder, ENGLISH.tag)


def test_a_part_with_weights_makes_another_model(tmp_path: Path) -> None:
    """Vectors of both must not be compared, so their tags differ."""
    for name in (WEIGHTS, TOKENIZER):
        (tmp_path / name).write_text(name)
    plain = folder_tag(tmp_path)
    part = tmp_path / "2_Dense" / WEIGHTS
    part.parent.mkdir()
    tags = [plain]
    for content in ("one", "other"):
        part.write_text(content)
        tags.append(folder_tag(tmp_path))

    assert plain is not None
    assert len(set(tags)) == 3


def test_a_model_has_its_own_limit() -> None:
    """Whatever answers a question, its tag tells what is too far from it."""
    found = {name: near_enough(model.tag) for name, model in PUBLISHED.items()}

    assert found == {"english": 0.35, "multilingual": 0.40, "granite": 0.40}
    assert near_enough(b"another!") == ENGLISH.near_enough


def test_weights_are_read_again_when_they_change_or_after_a_week(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Until then, opening the model does not read them only to compute its tag."""
    monkeypatch.setattr(model_folder, "MODELS", tmp_path)
    monkeypatch.setattr(model_folder, "BESIDE_PROGRAM", tmp_path / "beside")
    folder = tmp_path / "english"
    folder.mkdir()
    (folder / TOKENIZER).write_bytes(b"a tokenizer")
    weights, memory = folder / WEIGHTS, (folder / WEIGHTS).with_suffix(".digest")
    weights.write_bytes(b"numbers")
    before, times = folder_tag(folder), weights.stat()

    known = msgspec.msgpack.decode(memory.read_bytes())
    memory.write_bytes(msgspec.msgpack.encode({**known, "digest": bytes(32)}))
    assert folder_tag(folder) != before
    week_ago = known["computed_s"] - 7 * 24 * 3600
    old = {**known, "digest": bytes(32), "computed_s": week_ago}
    memory.write_bytes(msgspec.msgpack.encode(old))
    assert folder_tag(folder) == before
    weights.write_bytes(b"NUMBERS")
    os.utime(weights, ns=(times.st_atime_ns, times.st_mtime_ns))
    assert folder_tag(folder) != before


def test_rows_are_those_of_the_matrix() -> None:
    """Read one by one or mapped as a whole, the numbers are the same."""
    folder = find_model("english")
    assert folder is not None
    rows, numbers = MatrixRows(folder / WEIGHTS, WORDS), [30_521, 7, 7, 0]

    mapped = read_tensors(folder / WEIGHTS)[WORDS]

    assert (rows.read(numbers) == mapped[numbers]).all()
    for wrong in (-1, len(mapped)):
        with pytest.raises(IndexError):
            rows.read([0, wrong])
