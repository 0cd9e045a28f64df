"""Small made-up exports of other note apps."""

import base64
import hashlib
import json

from daemon.formats import tar
from daemon.formats.tar import ArchivedFile


def packed(files):
    """Return a tar archive of texts or bytes by their paths."""
    return b"".join(
        tar.write(
            ArchivedFile(path, each if isinstance(each, bytes) else each.encode())
            for path, each in files.items()
        )
    )


def enex(*notes):
    return (
        '<?xml version="1.0" encoding="UTF-8"?>\n<!DOCTYPE en-export SYSTEM'
        ' "http://xml.evernote.com/pub/evernote-export4.dtd">\n'
        f"<en-export>\n{''.join(notes)}</en-export>\n"
    ).encode()


def enex_note(title, content="", more="", created="20240131T101500Z"):
    return (
        f"<note><title>{title}</title><created>{created}</created>"
        "<updated>20240201T080000Z</updated><content><![CDATA[<!DOCTYPE en-note"
        f' SYSTEM "enml2.dtd"><en-note>{content}</en-note>]]></content>{more}</note>\n'
    )


def enex_resource(name, content):
    """Return the element that shows a file, and the element that holds it."""
    return (
        f'<en-media hash="{hashlib.md5(content).hexdigest()}" type="image/png"/>',
        (
            f"<resource><data>\n{base64.encodebytes(content).decode()}</data>"
            "<mime>image/png</mime><resource-attributes>"
            f"<file-name>{name}</file-name></resource-attributes></resource>"
        ),
    )


def joplin_item(number, kind, text="", **fields):
    """Return the file of an item; its id is the digit `number`, 32 times."""
    lines = {"id": f"{number}" * 32, **fields, "type_": kind}
    end = "\n".join(f"{name}: {value}" for name, value in lines.items())
    return {f"{lines['id']}.md": f"{text}\n\n{end}" if text else end}


def keep_json(title, **fields):
    times = {
        "createdTimestampUsec": 1_700_000_000_000_000,
        "userEditedTimestampUsec": 1_700_000_600_000_000,
    }
    return json.dumps({"isTrashed": False, "title": title, **times, **fields})
