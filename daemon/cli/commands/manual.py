"""The command that opens the manual."""

import os
from pathlib import Path

import click

from daemon.cli.output import hint, print_json
from daemon.cli.session import Session, pass_session
from daemon.system.manual.pages import INDEX, find_page, markdown_of, page_names
from fractality_client import platform


@click.command(short_help="Open the manual.")
@click.argument("name", metavar="[PAGE]", required=False)
@click.option("--print", "is_printed", is_flag=True, help="Print the page as Markdown.")
@pass_session
def manual(session: Session, name: str | None, *, is_printed: bool) -> None:
    """Open the manual in the browser, or print a page if there is no browser.

    It works offline, and while Fractality is not running. PAGE is a name such as
    devices or troubleshooting. If the guide and the reference both have it, the guide
    opens; for the other, say reference/devices.
    """
    page = INDEX if name is None else find_page(name)
    if page is None:
        names = ", ".join(page_names()).replace("guide/", "")
        raise click.BadParameter(f"there is no such page. The pages are: {names}.")
    opener = None if is_printed or session.as_json else platform.file_opener(os.environ)
    if opener is not None and opener(file := _written(page)):
        hint("If your browser shows an error, use --print, or Help in the web app.")
        click.echo(file.as_uri())
    elif session.as_json:
        print_json({"page": page, "markdown": markdown_of(page)})
    else:
        click.echo(markdown_of(page), nl=False)


def _written(page: str) -> Path:
    """Write the HTML manual to the user's data folder; return the path of `page`."""
    from daemon.system.manual.site import file_of, site_files  # slow to load

    folder = platform.models_folder(os.environ).with_name("manual")
    for name, content in site_files().items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
    return folder / file_of(page)
