"""Suggests the model that fits the language of a person's notes."""

from contextlib import suppress

from crdt.errors import FractalityError
from daemon.cli.output import hint
from daemon.cli.session import Session
from daemon.cli.shapes import items
from daemon.cli.text import safe_line


def hint_at_model(session: Session) -> None:
    """Suggest the model for the notes' language, if the daemon runs with
    another one.
    """
    with suppress(FractalityError):
        for model in items(session.client().get("/v1/models")):
            if model.get("is_suggested"):
                name = safe_line(model["name"])
                hint(
                    f"For search by meaning, the model '{name}' fits the language of"
                    f" your notes better: fractality model {name}"
                )
