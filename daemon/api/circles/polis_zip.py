"""Writes the texts and votes of a circle as a zip file of CSV tables."""

import csv
import io
import os
import zipfile
from datetime import UTC, datetime
from typing import Final

from consensus.guests.polis_export import ExportFacts, PolisTables
from consensus.guests.report import JointOpinions

_RANDOM_BYTES: Final = 32


def zipped_tables(name: str, opinions: JointOpinions, now_ms: int) -> bytes:
    """Return the export of the circle with this name. It blocks."""
    date = datetime.fromtimestamp(now_ms / 1000, UTC).ctime()
    day, _, year = date.rpartition(" ")
    facts = ExportFacts(name, now_ms, f"{day} UTC {year}", os.urandom(_RANDOM_BYTES))
    zipped = io.BytesIO()
    with zipfile.ZipFile(zipped, "w", zipfile.ZIP_DEFLATED) as archive:
        for file, rows in PolisTables(opinions, facts).files().items():
            member = archive.open(file, mode="w", force_zip64=True)
            with io.TextIOWrapper(member, "utf-8", newline="") as text:
                csv.writer(text).writerows(rows)
    return zipped.getvalue()
