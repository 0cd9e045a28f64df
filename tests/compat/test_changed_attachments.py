"""Changed attachments travel whole from and to 0.9.0."""

from tests.compat.programs import RELEASE_0_9, TODAY, released
from tests.support.replicas.replicas import scratch_folder
from tests.system.test_changed_attachments import BOOK, save, wait_for


def test_both_get_each_version(ending):
    """0.9.0 is sent no frame that it does not know, so the connection lasts."""
    folder, release = ending.enter_context(scratch_folder()), released(RELEASE_0_9)
    TODAY.init(folder / "new")
    new = TODAY.serve(ending, folder / "new")
    release.join(new, folder / "old")
    old = release.serve(ending, folder / "old")

    for count, (sender, receiver) in enumerate(2 * [(new, old), (old, new)]):
        content = BOOK + b"highlight" * count
        path = save(sender, content)
        wait_for(receiver, content)
        assert receiver.api.request("GET", path).content == content

    (peer,) = new.api.get("/v1/peers")["items"]
    assert min(peer["bytes_in"], peer["bytes_out"]) > 2 * len(BOOK)
