"""Knows the fields and elements of XMind, and counts those that are not converted."""

import json
from contextlib import suppress
from typing import Any, Final

from daemon.formats.unconverted import Unconverted

FORMULA: Final = "org.xmind.ui.mathJax"
TASKS: Final = ("org.xmind.ui.taskInfo", "org.xmind.ui.task")
_LAYOUTS: Final = ("org.xmind.ui.map.", "org.xmind.ui.skeleton.")
_TOPIC_LISTS: Final = ("rootTopic", "attached", "detached", "summary", "callout")
_CONVERTED: Final = """
    id title href image notes labels markers comments boundaries children summaries
    timestamp extensions rootTopic relationships
"""
_LAYOUT: Final = """
    class style theme position structureClass branch customWidth titleUnedited
    topicPositioning topicOverlapping floatingTopicFlexible labelSortOrder revisionId
    coreVersion settings arrangeableLayerOrder
"""
_FIELDS: Final = frozenset((_CONVERTED + _LAYOUT).split())
_ELEMENT_NAMES: Final = """
    xmap-content sheet topic title children topics notes plain html labels label img
    marker-refs marker-ref boundaries boundary summaries summary relationships
    relationship control-points control-point position extensions extension comments
    comment content sheet-settings
"""
ELEMENTS: Final = frozenset(_ELEMENT_NAMES.split())


def count_extension(provider: str, unconverted: Unconverted) -> None:
    """Record an XMind extension as unconverted, unless it is a formula, task
    or layout.
    """
    if provider not in (FORMULA, *TASKS) and not provider.startswith(_LAYOUTS):
        unconverted.add(provider or "extensions")


def count_fields(content: bytes, unconverted: Unconverted) -> None:
    """Count the unknown fields of the topics and sheets in `content.json`."""

    def unknown_names(fields: dict[str, Any]) -> frozenset[str]:
        # Only an object's parent knows whether it is a topic; the rest is let go.
        for name in _TOPIC_LISTS:
            value = fields.get(name)
            topics = [value] if name == "rootTopic" else value
            for topic in topics if isinstance(topics, list) else ():
                for each in sorted(topic) if isinstance(topic, frozenset) else ():
                    unconverted.add(each)
        if isinstance(provider := fields.get("provider"), str):
            count_extension(provider, unconverted)
        if "rootTopic" in fields:
            unconverted.add_fields(fields, _FIELDS)
        parts = fields.get("attributedTitle")
        if isinstance(parts, list) and all(each == {"text"} for each in parts):
            del fields["attributedTitle"]  # it only repeats the title
        names = (name for name, value in fields.items() if value)
        return frozenset(names) - _FIELDS

    with suppress(ValueError, RecursionError):  # reported when the sheets are read
        json.loads(content, object_hook=unknown_names)
