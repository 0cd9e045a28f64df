"""The public data sets that benchmarks read, and where to get them.

None of them is part of this repository. A benchmark takes their folder as an argument.
"""

import argparse
import sys
import textwrap
from pathlib import Path
from typing import Final

import msgspec


class DataSet(msgspec.Struct, frozen=True):
    """A public data set, and the form in which the benchmarks expect it."""

    path: str
    """The file or subfolder in the data folder."""
    title: str
    address: str
    content: str

    def described(self) -> str:
        """Return a paragraph that says where to get it and what is expected."""
        lines = textwrap.wrap(self.content, 76, break_on_hyphens=False)
        return "\n    ".join([f"  {self.path}: {self.title}", self.address, *lines])

    def missing_from(self, folder: Path) -> str:
        """Return the report's line for this data set being absent from `folder`."""
        return f"{folder / self.path}: get it from {self.address}; see --help"


POLIS_COMMENTS: Final = DataSet(
    "polis_comments.jsonl",
    "Polis statements, by The Computational Democracy Project (CC BY 4.0)",
    "https://github.com/compdemocracy/openData",
    "One JSON object per row of the files comments.csv, with the fields conversation"
    " (the folder's name), comment, author, created_ms, moderated and text. The"
    " documented figures use 5,027 statements from american-assembly.bowling-green,"
    " bg2050-volunteers, brexit-consensus, canadian-electoral-reform,"
    " football-concussions, march-on.operation-marchin-orders,"
    " scoop-hivemind.{affordable-housing,biodiversity,freshwater,taxes,ubi} and"
    " ssis.land-bank-farmland.2rumnecbeh.2021-08-01.",
)
POLIS_VOTES: Final = DataSet(
    "polis",
    "Polis conversations, by The Computational Democracy Project (CC BY 4.0)",
    "https://github.com/compdemocracy/openData",
    "A copy of the repository: one folder per conversation, with comments.csv and"
    " participants-votes.csv.",
)
BANKING77: Final = DataSet(
    "banking77_test.jsonl",
    "BANKING77, by PolyAI (CC BY 4.0)",
    "https://github.com/PolyAI-LDN/task-specific-datasets",
    "One JSON object per row of banking_data/test.csv (3,080), with the fields text"
    " and intent.",
)
CLINC150: Final = DataSet(
    "clinc150_val.jsonl",
    "CLINC150, by Larson et al. (CC BY 3.0)",
    "https://github.com/clinc/oos-eval",
    "One JSON object per request of the validation split (3,100), with the fields text"
    " and intent. The 100 out-of-scope requests have the intent oos.",
)
ARGKP: Final = DataSet(
    "argkp",
    "ArgKP-2021, by IBM (CDLA-Sharing 1.0)",
    "https://github.com/IBM/KPA_2021_shared_task",
    "The files arguments_train.csv, arguments_dev.csv, labels_train.csv and"
    " labels_dev.csv of the folder kpm_data.",
)
XSID: Final = DataSet(
    "xsid",
    "xSID, by van der Goot et al. (CC BY-SA 4.0)",
    "https://github.com/mainlp/xsid",
    "The files en.test.conll, de.test.conll, it.test.conll and zh.test.conll of one"
    " version in the folder data.",
)
OBSIDIAN_HELP: Final = DataSet(
    "obsidian-help",
    "Obsidian's help, in many languages",
    "https://github.com/obsidianmd/obsidian-help",
    "A copy of the repository. The documented figures use the commit fa179e91.",
)
FOAM_NOTES: Final = DataSet(
    "vault",
    "the documentation of Foam (MIT)",
    "https://github.com/foambubble/foam",
    "The folder docs. Any other folder of Markdown notes works too.",
)


class DataParser(argparse.ArgumentParser):
    """The arguments of a benchmark that reads public data from a folder."""

    def __init__(self, module: str, *data_sets: DataSet) -> None:
        described = "\n".join(each.described() for each in data_sets)
        super().__init__(
            prog=f"python -m {module}",
            epilog=f"The folder holds these public data sets:\n{described}",
            formatter_class=argparse.RawDescriptionHelpFormatter,
        )
        self._data_sets = data_sets
        self.add_argument("folder", nargs="?", type=Path, help="the data folder")

    def checked(self, folder: Path | None) -> Path:
        """Return the folder; exit with the sources if it has none of the data sets."""
        if folder is None:
            sys.exit(f"Name the data folder: {self.prog} FOLDER\n{self.epilog}")
        if not any((folder / each.path).exists() for each in self._data_sets):
            sys.exit(f"No data was found in {folder}.\n{self.epilog}")
        return folder
