"""Frames all public pages of a relay: their style, header and HTTP headers.

Rule: the pages have no script, and all that people wrote goes through `text_html`.
"""

import base64
import hashlib
from html import escape
from importlib import resources
from typing import Final

from consensus.records.published_text import shown_text
from relay.collective.words import MAX_QUERY_CHARACTERS

_STYLE: Final = (resources.files("relay.collective") / "map.css").read_text("utf-8")
_STYLE_HASH: Final = base64.b64encode(hashlib.sha256(_STYLE.encode()).digest()).decode()
PAGE_HEADERS: Final = {
    "Content-Security-Policy": "default-src 'none'; base-uri 'none';"
    f" form-action 'self'; style-src 'sha256-{_STYLE_HASH}'",
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "no-referrer",
}
_LOGO: Final = (
    '<svg viewBox="0 0 22 22" aria-hidden="true"><circle cx="11" cy="11" r="10"/>'
    '<circle cx="11" cy="11" r="6"/><circle cx="11" cy="11" r="2.5"/></svg>'
)


def text_html(text: str) -> str:
    """Escape user text for an HTML element or a quoted attribute."""
    return escape(shown_text(text))


def page(title: str, content: str, header: str = "") -> str:
    """Return a whole page. `title` is text; the other parts are HTML."""
    return (
        '<!doctype html><html lang="en"><meta charset="utf-8">'
        '<meta name="viewport" content="width=device-width">'
        f"<title>{text_html(title)} · Fractality</title><style>{_STYLE}</style>"
        f'<header><a class="logo" href="/">{_LOGO}Fractality</a>{header}</header>'
        f"<main>{content}</main></html>"
    )


def search_form(words: str = "") -> str:
    """Return the field in which to search the map."""
    return (
        '<form role="search" action="/map/search"><input type="search" name="words"'
        f' value="{text_html(words)}" maxlength="{MAX_QUERY_CHARACTERS}" dir="auto"'
        ' placeholder="Search the map" aria-label="Words to search for" required>'
        "<button>Search</button></form>"
    )


def relay_page(*, has_phone_app: bool) -> str:
    """Return the front page of a relay without a map; it is the same on all of them."""
    app = '<p><a href="app/">Open the app for phones</a></p>' if has_phone_app else ""
    return page(
        "Relay",
        '<div class="front"><h1>This is a Fractality relay.</h1><p>It keeps encrypted'
        " changes for devices that are not online at the same time, and cannot read"
        " them. It has no public content.</p><p>To use it, ask its operator for its"
        f" address and access code.</p>{app}</div>",
    )
