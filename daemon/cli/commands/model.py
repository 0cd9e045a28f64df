"""The command `model`: shows, downloads and chooses the model for search by meaning."""

import os
from http import HTTPStatus
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from daemon.cli.embedding_progress import progress_text
from daemon.cli.model_hint import hint_at_model
from daemon.cli.output import hint, print_json
from daemon.cli.progress import progress
from daemon.cli.session import Session, pass_session
from daemon.cli.text import many, safe_line, size
from daemon.client import DaemonAbsentError, ProblemError

if TYPE_CHECKING:
    from consensus.embedding.published_models import PublishedModel


@click.command(short_help="Show or change the model for search by meaning.")
@click.argument("name", required=False)
@click.option(
    "--download", is_flag=True, help="Download the model without switching to it."
)
@pass_session
def model(session: Session, *, name: str | None, download: bool) -> None:
    """List the embedding models for search by meaning, or switch to the model NAME.

    A model that is not installed is downloaded from Hugging Face. The daemon then
    recomputes all embeddings in the background, and searches use the previous model
    until it has finished. --download without NAME downloads the current model.
    """
    from consensus.embedding.published_models import ENGLISH, PUBLISHED
    from daemon.core.home.config import load_config, write_model

    if name is None and download:
        name = load_config(session.home, os.environ, {}).model or ENGLISH.name
    if name is None:
        _show(session)
        return
    if name not in PUBLISHED:
        text = f"there is no model {name!r}; choose {' or '.join(PUBLISHED)}"
        raise click.BadParameter(text, param_hint="NAME")
    _download(PUBLISHED[name], session.home)
    if not download:
        write_model(session.home, name)
    config = load_config(session.home, os.environ, {})
    present = _used_by_daemon(session)
    used = present or config.model or ENGLISH.name
    if session.as_json:
        _show(session)
    elif download:
        click.echo(f"The model {name} is installed.")
    elif used != name:
        click.echo(
            f"The model {safe_line(used)} is still used: it is set by FRACTALITY_MODEL"
            " or by the daemon's --config option."
        )
    elif present is None:
        click.echo(f"The model {name} will be used the next time the daemon starts.")
    elif cause := _embeddings(session).get("cause"):
        click.echo(f"The model {name} is chosen. {safe_line(cause)}")
    else:
        click.echo(f"The daemon is now embedding all texts with the model {name}.")
        hint("To see how many are left: fractality model")


def _used_by_daemon(session: Session) -> str | None:
    """Make the daemon switch to the configured model; return the model's name.

    Return None if it is not running or has no device; it then reads the setting at
    start.
    """
    try:
        return str(session.client().call("PUT", "/v1/model")["name"])
    except DaemonAbsentError:
        return None
    except ProblemError as problem:
        if problem.status == HTTPStatus.CONFLICT:
            return None
        raise


def _show(session: Session) -> None:
    """Print the built-in embedding models, and how many texts await embedding."""
    from consensus.embedding.model_folder import published_folder
    from consensus.embedding.published_models import ENGLISH, PUBLISHED
    from daemon.core.home.config import load_config

    used = load_config(session.home, os.environ, {}).model or ENGLISH.name
    embeddings = _embeddings(session)
    found: list[dict[str, Any]] = [
        {
            "name": each.name,
            "languages": each.languages,
            "size": each.size,
            "is_installed": published_folder(each).is_dir(),
            "is_used": each.name == used,
            "is_searched": embeddings.get("model") == each.tag.hex(),
            "queued": embeddings.get("queued") if each.name == used else None,
        }
        for each in PUBLISHED.values()
    ]
    if session.as_json:
        print_json(found)
        return
    for each in found:
        state = "installed" if each["is_installed"] else "not installed"
        mark = ", used" if each["is_used"] else ""
        bytes_ = size(each["size"])
        click.echo(
            f"{each['name']:13} {each['languages']:13} {bytes_:>8}  {state}{mark}"
        )
    hint_at_model(session)
    if embeddings.get("cause"):
        click.echo(f"\n{safe_line(embeddings['cause'])}")
    elif embeddings.get("queued"):
        click.echo(f"\nStill to embed: {many(embeddings['queued'], 'text')}.")
        if progress := progress_text(embeddings):
            click.echo(f"{progress}.")
        former = (each for each in found if each["is_searched"] and not each["is_used"])
        for each in former:
            click.echo(f"Until then, searches use the model {each['name']}.")


def _embeddings(session: Session) -> dict[str, Any]:
    """Return the daemon's embedding status; empty if it is not running."""
    try:
        found: dict[str, Any] = session.client().get("/v1/status")
    except DaemonAbsentError, ProblemError:
        return {}
    embeddings: dict[str, Any] = found.get("embeddings", {})
    return embeddings


def _download(wanted: PublishedModel, home: Path) -> None:
    from consensus.embedding.model_download import download_model
    from consensus.embedding.model_folder import BESIDE_PROGRAM
    from daemon.core.home.machine_home import SYSTEM_HOME

    # The machine's service cannot read the data folder of root.
    place = BESIDE_PROGRAM if home == SYSTEM_HOME else None
    with progress(f"Downloading the model {wanted.name}", wanted.size) as bar:
        download_model(wanted, os.environ, bar.add_bytes, place)
