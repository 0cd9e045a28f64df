"""What a locked home tells commands and programs."""

import asyncio
from pathlib import Path

from daemon.system.first_run.unlocking import Unlocking


def test_a_home_whose_keyring_was_reset_asks_for_no_passphrase(tmp_path: Path) -> None:
    """It never had one."""
    status = asyncio.run(Unlocking(tmp_path, "keyring").wait_changed(None, 0))

    assert "fractality open" in status.told
    assert "passphrase" not in status.told
