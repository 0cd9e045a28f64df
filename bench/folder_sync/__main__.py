"""Prints a table in Markdown: `python -m bench.folder_sync FOLDER`."""

import argparse
import shutil
import sys
from pathlib import Path

from bench.folder_sync.tables import beside_syncthing, model_table
from bench.report import machine


def main() -> None:
    """Measure and print the table."""
    parser = argparse.ArgumentParser(prog="python -m bench.folder_sync")
    parser.add_argument("folder", type=Path, help="a folder of notes; it is only read")
    parser.add_argument("--word", help="the word to replace [default: the commonest]")
    parser.add_argument(
        "--model", action="store_true", help="measure the embedding model instead"
    )
    arguments = parser.parse_args()
    if not arguments.folder.is_dir():
        parser.error(f"{arguments.folder} is not a folder")
    if arguments.model:
        table = model_table(arguments.folder)
    elif shutil.which("syncthing") is None:
        parser.error("syncthing is not on the PATH")
    else:
        table = beside_syncthing(arguments.folder, arguments.word)
    sys.stdout.write(f"{machine()}\n\n{table}\n")


if __name__ == "__main__":
    main()
