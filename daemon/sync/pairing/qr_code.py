"""Draws QR codes, as SVG and as characters for a terminal. Only this file uses segno.

Rule: codes are dark on light in every colour scheme, because many cameras read only
those.
"""

import io

import segno


def svg(text: str) -> str:
    """Return `text` as a QR code in SVG, which can also stand in a file of its own."""
    drawn = io.BytesIO()
    segno.make_qr(text, error="m").save(
        drawn, kind="svg", xmldecl=False, scale=4, border=4, dark="#000", light="#fff"
    )
    return drawn.getvalue().decode()


def in_characters(text: str) -> str:
    """Return `text` as a QR code in half blocks, two rows of squares to a line.

    The blocks are the light squares: print them bright on black.
    """
    drawn = io.StringIO()
    segno.make_qr(text, error="l").terminal(drawn, border=2, compact=True)
    return drawn.getvalue()
