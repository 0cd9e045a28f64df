"""The graph view is laid out when somebody looks at it."""

from contextlib import ExitStack

import pytest

from tests.support.daemons.circle import VARIABLES
from tests.support.daemons.daemons import Daemon, environment, make_home, wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.spaces import in_space, join_space, new_space
from tests.support.daemons.stand_in_program import PROGRAM
from tests.support.replicas.replicas import scratch_folder

SUBJECTS = ("bread oven rye", "river weir trout", "cello bow string")
NOTES = 30


@pytest.fixture
def embedding():
    """Yield a function that starts a daemon with the stand-in model."""
    with scratch_folder() as folder, ExitStack() as ending:

        def started(name):
            make_home(folder / name)
            variables = environment(**VARIABLES)
            daemon = start(Daemon(folder / name, variables=variables, program=PROGRAM))
            ending.callback(daemon.kill)
            return daemon

        yield started


def write(api):
    labels = (f"{SUBJECTS[n % 3]} {n}" for n in range(NOTES))
    api.batch([{"op": "put_node", "key": each, "label": each} for each in labels])


def wait_embedded(api):
    def count():
        answer = api.request("GET", "/v1/regions")
        return sum(each["size"] for each in answer.document.get("items", ()))

    wait_until(lambda: count() == NOTES)
    wait_until(lambda: api.get("/v1/status")["embeddings"]["queued"] == 0)


def look(api):
    """Check that the first look starts the layout; return when that has ended."""
    first = api.get("/v1/land/names")
    assert first["is_laying_out"]
    wait_until(lambda: not api.get("/v1/land/names")["is_laying_out"])
    names = api.get("/v1/land/names")
    assert names["items"]
    assert (names["by_meaning"], names["by_links"]) == (NOTES, 0)


def test_only_a_look_starts_the_layout(embedding):
    """Neither embedding, nor a start, nor the reading of some nodes does."""
    daemon = embedding("ada")
    write(daemon.api)
    wait_embedded(daemon.api)
    daemon.api.request("POST", "/v1/nodes/read", {"numbers": [1]})
    daemon.stop()
    start(daemon)

    look(daemon.api)


def test_a_reader_of_a_space_needs_no_writer_who_looks(embedding):
    """The reader's layout changes nothing in the space."""
    ada, cy = embedding("ada"), embedding("cy")
    space = new_space(ada)
    writer, reader = in_space(ada, space), join_space(ada, space, cy, "Cy", "reader")
    write(writer)
    wait_embedded(reader)

    look(reader)

    assert reader.space()["digest"] == writer.space()["digest"]
