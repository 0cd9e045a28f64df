"""Which notes are templates, and what a vault says about them."""

import msgspec
import pytest

from daemon.notes.moving.obsidian import (
    TEMPLATES_FILE,
    DailySettings,
    VaultSettings,
    read_settings,
)
from daemon.notes.templates import template_name


@pytest.mark.parametrize(
    ("item", "folder", "name"),
    [
        ("Meta/Forms/Work/Day.md", "meta/Forms", "Work/Day"),
        ("Other/Forms/Day.md", "Forms", None),
        ("Templates/Day.md", "Forms", None),
        ("Meta/templates/Day.md", "", "Day"),
        ("Templates/logo.png", "", None),
        ("Templates.md", "", None),
    ],
)
def test_templates_are_in_their_folder(
    item: str, folder: str, name: str | None
) -> None:
    """The vault's folder counts, or else any that is named Templates."""
    assert template_name(item, folder) == name


def test_settings_of_templates_add_only_their_own_fields() -> None:
    """A broken file is listed, and a folder outside the vault is ignored."""
    content = b'{"folder": "/Forms/", "dateFormat": "D.M.", "timeFormat": 3}'
    found = msgspec.to_builtins(read_settings({TEMPLATES_FILE: content}))
    assert found == {"templates": "Forms", "date_format": "D.M.", "daily_plugin": {}}
    assert read_settings({TEMPLATES_FILE: b"["}).unusable == (TEMPLATES_FILE,)
    outside = read_settings({TEMPLATES_FILE: b'{"folder": "../Forms"}'})
    assert outside == VaultSettings(daily_plugin=DailySettings())
