"""Writes small PDFs."""


def pdf(pages: int, catalog: str = "", word: str = "Sheet") -> bytes:
    """Return a PDF whose pages say `Sheet 1` and so on, and are red in the middle."""
    kids = " ".join(f"{4 + 2 * each} 0 R" for each in range(pages))
    objects = [
        f"<</Type/Catalog/Pages 2 0 R{catalog}>>",
        f"<</Type/Pages/Count {pages}/Kids[{kids}]/MediaBox[0 0 400 400]>>",
        "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>",
    ]
    for each in range(pages):
        drawn = f"BT /F 24 Tf 40 340 Td ({word} {each + 1}) Tj ET"
        drawn += " 1 0 0 rg 180 180 40 40 re f"
        fonts = "/Resources<</Font<</F 3 0 R>>>>"
        objects += [
            f"<</Type/Page/Parent 2 0 R/Contents {5 + 2 * each} 0 R{fonts}>>",
            f"<</Length {len(drawn)}>>\nstream\n{drawn}\nendstream",
        ]
    text, table = "%PDF-1.4\n", f"xref\n0 {len(objects) + 1}\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += f"{len(text):010} 00000 n \n"
        text += f"{number} 0 obj\n{content}\nendobj\n"
    trailer = f"trailer\n<</Size {len(objects) + 1}/Root 1 0 R>>"
    return f"{text}{table}{trailer}\nstartxref\n{len(text)}\n%%EOF\n".encode()
