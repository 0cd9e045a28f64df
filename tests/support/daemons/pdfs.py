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
    return _file(objects)


def pdf_page(drawn: str, *annotations: str) -> bytes:
    """Return one page that draws text. The codes 1 to 3 are grave, caron and ring."""
    stream = f"BT /F 10 Tf 12 TL 40 340 Td {drawn} ET"
    numbered = [(f"{at} 0 R", each) for at, each in enumerate(annotations, 6)]
    listed = " ".join(number for number, _ in numbered)
    fields = " ".join(number for number, each in numbered if "/Widget" in each)
    fonts = "/Resources<</Font<</F 3 0 R>>>>"
    encoding = "/BaseEncoding/WinAnsiEncoding/Differences[1/grave/caron/ring]"
    return _file(
        [
            f"<</Type/Catalog/Pages 2 0 R/AcroForm<</Fields[{fields}]>>>>",
            "<</Type/Pages/Count 1/Kids[4 0 R]/MediaBox[0 0 400 400]>>",
            f"<</Type/Font/Subtype/Type1/BaseFont/Courier/Encoding<<{encoding}>>>>",
            f"<</Type/Page/Parent 2 0 R/Contents 5 0 R{fonts}/Annots[{listed}]>>",
            f"<</Length {len(stream)}>>\nstream\n{stream}\nendstream",
            *(f"<</Type/Annot/Rect[9 9 99 29]{each}>>" for each in annotations),
        ]
    )


def _file(objects: list[str]) -> bytes:
    text, table = "%PDF-1.4\n", f"xref\n0 {len(objects) + 1}\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += f"{len(text):010} 00000 n \n"
        text += f"{number} 0 obj\n{content}\nendobj\n"
    trailer = f"trailer\n<</Size {len(objects) + 1}/Root 1 0 R>>"
    return f"{text}{table}{trailer}\nstartxref\n{len(text)}\n%%EOF\n".encode()
