"""Explains why an import has no notes, and which export to use instead."""

import posixpath
import re
from collections import Counter
from collections.abc import Collection
from typing import Final

from crdt.errors import RefusedError
from fractality_client.messages import Message

_READ_ALONE: Final = {
    *(".canvas", ".csv", ".enex", ".htm", ".html", ".jex", ".markdown", ".mdown"),
    *(".mkd", ".mm", ".opml", ".textpack", ".txt", ".xmind", ".zip"),
}
_OF_NOTE_APPS: Final = {".bear2bk", ".jex", ".one", ".onepkg", ".znote"}
_MAY_HOLD_NOTES: Final = {
    *_READ_ALONE,
    *_OF_NOTE_APPS,
    *(".gexf", ".json", ".org", ".tgz", ".xml"),
}
_HIDDEN_JSON: Final = re.compile(r"(?>[^./][^/]*/)*+\.(?!_)[^/]*\.json")
_OF_KEEP: Final = re.compile(r"(?:^|/)(?:Google )?(?:Keep|Notizen)/[^/]+\.json$")
_KINDS_SHOWN: Final = 5


def suffix_of(path: str) -> str:
    """Return the suffix of a file name, in lower case."""
    return posixpath.splitext(path)[1].lower()


def is_hidden_json(path: str) -> bool:
    """Whether a hidden file may be a note of Keep, which names files after titles."""
    return _HIDDEN_JSON.fullmatch(path) is not None


def advice_for(paths: Collection[str]) -> str | None:
    """Return advice on a better export, if `paths` come from a known program."""
    suffixes = {*map(suffix_of, paths)}
    names = {*map(posixpath.basename, paths)}
    if "notebook.zim" in names:
        return Message(
            "import.from_zim",
            "This is a notebook of Zim. In Zim, choose File > Export, and export the"
            " whole notebook as Markdown or HTML.",
        )
    if any(each.startswith("Standard Notes Backup and Import File") for each in names):
        return Message(
            "import.from_standard_notes",
            "This is a backup of Standard Notes. Instead, select all notes there and"
            " choose Export, with Markdown as the format for Super notes.",
        )
    outlines = {each[:-5] for each in paths if each.endswith(".opml")}
    if outlines and outlines >= {each[:-4] for each in paths if each.endswith(".txt")}:
        return Message(
            "import.from_outliner",
            "These are outlines, such as a backup of Dynalist. Unpack them if"
            " necessary, and import each .opml file.",
        )
    if ".bear2bk" in suffixes:
        return Message(
            "import.from_bear",
            "This is a backup of Bear. In Bear, select all notes, choose File > Export"
            " Notes, and export them as Markdown with attachments.",
        )
    if ".gexf" in suffixes:
        return Message(
            "import.from_gephi",
            "GEXF cannot be read. In Gephi, choose File > Export > Graph file, and"
            " save it as GraphML.",
        )
    return None


def may_hold_notes(paths: Collection[str], *, is_certain: bool) -> bool:
    """Whether most files are of kinds in which programs export notes.

    With `is_certain`, kinds that also hold other data, such as JSON, do not count.
    """
    kinds = _OF_NOTE_APPS if is_certain else _MAY_HOLD_NOTES
    return sum(suffix_of(each) in kinds for each in paths) * 2 > len(paths)


def no_notes(paths: Collection[str], advice: str | None) -> RefusedError:
    """Return the error for files among which no note was found."""
    if not paths:
        return RefusedError(Message("import.no_files", "The archive holds no notes."))
    counts = Counter(suffix_of(each)[:12] or "?" for each in paths)
    kinds = [f"{n:,} {kind}" for kind, n in counts.most_common(_KINDS_SHOWN)]
    return RefusedError(
        Message(
            "import.no_notes",
            "No note was found among its files ({kinds})."
            " {advice} To keep the files as attachments, use --as-attachments.",
            kinds=", ".join(kinds + ["…"] * (len(counts) > _KINDS_SHOWN)),
            advice=advice
            or Message(
                "import.export_instead",
                "Export the notes as Markdown, HTML, plain text or ENEX. Import a"
                " table, mind map, .jex file or inner archive alone.",
            ),
        )
    )


def unread_kinds(paths: Collection[str]) -> list[str]:
    """Return remarks on attachments that could be parsed if imported on their own."""
    kinds = sorted({*map(suffix_of, paths)} & _READ_ALONE)
    remark = Message(
        "import.kept_as_attachments",
        "{kinds}: kept as attachments. To read such a file, import it alone.",
        kinds=", ".join(kinds),
    )
    remarks: list[str] = [remark] if kinds else []
    if count := sum(_OF_KEEP.search(each) is not None for each in paths):
        remarks.append(
            Message(
                "import.keep_beside_markdown",
                "Notes of Google Keep that became attachments, because there are other"
                " notes: {count:,}. To read them, import Keep's folder alone.",
                count=count,
            )
        )
    return remarks
