"""The program as people install it: by uv and pipx, far from this checkout."""

import os
import shutil
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path

import pytest

from consensus.embedding.model_folder import find_model
from tests.support.daemons.daemons import Daemon, environment, wait_until

pytestmark = pytest.mark.before_release

REPOSITORY = Path(__file__).parents[2]
TOOLS = Path(sys.executable).parent
PINS = REPOSITORY / "constraints.txt"
INSTALLERS = {
    "uv": (TOOLS / "uv", "tool", "install", "--force"),
    "pipx": (TOOLS / "pipx", "install", "--force", "--backend", "uv"),
}
"""pipx with pip does the same, and takes a minute."""


def run(*command, is_right=True, **options):
    done = subprocess.run(
        command, capture_output=True, text=True, check=False, **options
    )
    assert (done.returncode == 0) == is_right, done.stdout + done.stderr
    return done


class Shop:
    """A git repository with the files of this checkout, and the tools to install it."""

    def __init__(self, place):
        self.place, self.source = place, place / "source"
        listed = run("git", "ls-files", "-co", "--exclude-standard", cwd=REPOSITORY)
        for name in listed.stdout.splitlines():
            if (REPOSITORY / name).is_file() and not name.startswith("tests/"):
                (self.source / name).parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(REPOSITORY / name, self.source / name)
        git = ("git", "-c", "user.name=Test", "-c", "user.email=test@example.org")
        for step in ("init", "add .", "commit --no-gpg-sign --message all"):
            run(*git, *step.split(), cwd=self.source)
        self.address = f"git+{self.source.as_uri()}"
        self.variables = {
            **os.environ,
            "PATH": f"{os.environ['PATH']}:{TOOLS}",
            "UV_CACHE_DIR": str(place / "cache"),
            "UV_CONSTRAINT": str(PINS),
            "UV_BUILD_CONSTRAINT": str(PINS),
            "UV_PYTHON": sys.executable,
            "UV_PYTHON_DOWNLOADS": "never",
            "PIPX_DEFAULT_PYTHON": sys.executable,
        }

    def uv(self, *arguments, is_right=True, **more):
        variables = self.variables | more
        return run(
            TOOLS / "uv", *arguments, is_right=is_right, env=variables, cwd=self.place
        )

    def wheel(self, name, **options):
        """Build a wheel from a new clone; return it and what was said."""
        run("git", "clone", self.source, self.place / name)
        told = self.uv("build", "--wheel", name, **options)
        return next((self.place / name).glob("dist/*.whl"), None), told.stderr

    def install(self, installer, what, home):
        """Return the command that an installer has made for the person of `home`."""
        folders = {
            "UV_TOOL_DIR": home / "tools",
            "UV_TOOL_BIN_DIR": home / "bin",
            "PIPX_HOME": home / "tools",
            "PIPX_BIN_DIR": home / "bin",
            "PIPX_MAN_DIR": home / "man",
        }
        run(*INSTALLERS[installer], what, env=self.variables | folders, cwd=home)
        return home / "bin" / "fractality"


@pytest.fixture(scope="module")
def shop(tmp_path_factory):
    place = tmp_path_factory.mktemp("shop")
    yield Shop(place)
    shutil.rmtree(place)  # a gigabyte


@pytest.fixture(scope="module")
def wheel(shop):
    """A wheel with the page."""
    return shop.wheel("with-page")[0]


@pytest.fixture
def home(shop, request):
    """The home folder of a new person."""
    folder = shop.place / request.node.name.replace("[", "-").strip("]")
    folder.mkdir()
    return folder


@contextmanager
def running(program, home):
    variables = environment(HOME=str(home), FRACTALITY_EMBEDDINGS="true")
    daemon = Daemon(
        home / "state", variables=variables, program=(str(program),), is_forked=False
    )
    try:
        yield daemon.start("--no-discovery")
    finally:
        daemon.kill()


@pytest.mark.timeout(900)  # it builds the page and downloads all dependencies
@pytest.mark.parametrize("installer", INSTALLERS)
def test_from_git_and_then_from_a_wheel(shop, wheel, home, installer):
    """Both have their page and their manual. The model and the notes stay."""
    program = shop.install(installer, shop.address, home)
    with running(program, home) as daemon:
        daemon.api.put_node("roof", "Rain comes through the roof")
        assert b"<script" in daemon.api.request("GET", "/").content
        assert b"Troubleshooting" in daemon.api.request("GET", "/manual/").content
        assert daemon.api.get("/v1/models")["items"][0]["state"] == "absent"
        made = daemon.api.request("POST", "/v1/programs", {"name": "helper"}).document
    assert made["assistant"]["command"] == str(program)
    assert made["assistant"]["install"].startswith(installer)
    assert f"fractality[mcp] @ {shop.address}" in made["assistant"]["install"]
    shutil.copytree(
        find_model("english"), home / ".local/share/fractality/models/english"
    )

    with running(shop.install(installer, wheel, home), home) as daemon:
        assert b"<script" in daemon.api.request("GET", "/").content
        assert daemon.api.request("GET", "/manual/reference/api.html").status == 200
        wait_until(lambda: daemon.api.get("/v1/search", q="leaking ceiling")["items"])


def test_if_npm_fails_it_says_at_once_why_there_is_no_page(shop, home):
    """The build fails, unless the person does without; then each start says so."""
    bare = str(home / "nothing")
    offline = {"npm_config_offline": "true", "npm_config_cache": bare}
    built, told = shop.wheel("no-registry", is_right=False, **offline)
    assert built is None
    assert "The page of Fractality cannot be built" in told
    assert "WITHOUT_PAGE=1" in told

    built, _ = shop.wheel("no-page", PATH=bare, WITHOUT_PAGE="1")
    with running(shop.install("uv", built, home), home) as daemon:
        advice = "uv tool install --reinstall"
        assert advice.encode() in daemon.api.request("GET", "/").content
        assert advice in daemon.log


def test_a_foreign_daemon_is_explained(shop, wheel, home):
    """A file of that name ends the start; python-daemon beside it gets a warning."""
    program = shop.install("uv", wheel, home)
    (home / "daemon.py").touch()
    assert run(program, "--version", cwd=home, env=environment()).stderr == ""

    hidden = environment(PYTHONPATH=str(home))
    told = run(program, "--version", is_right=False, env=hidden).stderr
    assert f"Python finds {home / 'daemon.py'} first" in told
    assert "Traceback" not in told

    python = home / "tools/fractality/bin/python"
    shop.uv("pip", "install", "--python", python, "python-daemon==3.1.2")
    shared = run(program, "--version", env=environment())
    assert shared.stdout.startswith("fractality ")
    assert "such as python-daemon" in shared.stderr


def test_the_client_alone(shop, home, daemon):
    """With all that it needs it is under 5 MB, has its types, and works."""
    address = f"{shop.address}#subdirectory=fractality_client"
    shop.uv("pip", "install", "--target", home, address)
    script = (
        "import pathlib, sys; from fractality_client import open_graph;"
        " print(open_graph(home=pathlib.Path(sys.argv[1])).add('The mill').label)"
    )

    told = run(sys.executable, "-S", "-E", "-c", script, daemon.home, cwd=home)

    assert told.stdout == "The mill\n"
    assert (home / "fractality_client" / "py.typed").exists()
    assert sum(each.stat().st_size for each in home.rglob("*")) < 5_000_000
