"""The program with the stand-in model in place of the real one.

Everything else is as it is: homes, processes, links, the API and the command line.
"""

import functools
import os
import sys
from pathlib import Path
from typing import Final

import msgspec

from consensus.embedding.embedder import Embedder
from consensus.embedding.published_models import ENGLISH
from consensus.rule.parameters import Preset
from daemon.cli import main
from daemon.demo import town
from daemon.embeddings import circle_models
from daemon.wiring import graph
from tests.support.circles.stand_in_model import COMMAND, MILL, dimension_of

PROGRAM: Final = (sys.executable, "-m", "tests.support.daemons.stand_in_program")
VARIABLES: Final = {
    "FRACTALITY_EMBEDDINGS": "true",
    "PYTHONPATH": str(Path(__file__).parents[3]),
}
"""Settings of a daemon that is to embed by the stand-in."""


def embed_by_stand_in() -> None:
    """Let the daemon of this process embed by the stand-in, also for English circles.

    Its rules have as many numbers as the vectors of the stand-in.
    """
    vars(graph)["Embedder"] = functools.partial(Embedder, command=COMMAND)
    vars(circle_models)["serves"] = lambda _, model: model is ENGLISH
    dimension = dimension_of(os.environ.get("FRACTALITY_MODEL", ""))
    for preset in Preset:
        rule = msgspec.structs.replace(preset.value, dimension=dimension)
        vars(preset)["_value_"] = rule


if __name__ == "__main__":
    os.environ["FRACTALITY_MODEL"] = f"/nowhere/{MILL}"
    embed_by_stand_in()
    vars(town)["PROGRAM"] = PROGRAM  # daemons that it starts have it as well
    main()
