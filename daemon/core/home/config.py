"""Reads the settings: defaults, config.toml, environment variables, flags.

Later ones override earlier ones. Rule: all faults are reported together, each with its
source.
"""

import re
import unicodedata
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Annotated, Any, Final

import msgspec

from crdt.errors import ConflictError, FractalityError, InvalidError, decoder_message
from crdt.store.private_files import write_private
from daemon.core.home.home import CONFIG_NAME
from daemon.core.home.public_url import parse_public_url
from fractality_client import platform
from fractality_client.messages import Message
from transport.addresses import parse_address
from transport.links.ice_servers import IceServers, parse_stun_server, parse_turn_server
from transport.ntfy.servers import parse_servers

_LOOKALIKES: Final = {
    "Zs": "Replace it with an ordinary space",
    "Cf": "It is invisible; retype the line",
    "Pi": 'Replace it with a straight quote (")',
    "Pf": 'Replace it with a straight quote (")',
    "Ps": 'Replace it with a straight quote (")',
}
"""Advice for characters that only look like ASCII, by Unicode category."""
_PREFIX: Final = "FRACTALITY_"
_NOT_SETTINGS: Final = (
    "FRACTALITY_HOME",
    "FRACTALITY_NOTIFY",
    "FRACTALITY_RELAY_",
    "FRACTALITY_TOKEN",
)
"""Prefixes of environment variables that are not settings."""
_ENGLISH: Final = ("", "C", "POSIX", "en")
Port = Annotated[int, msgspec.Meta(ge=0, le=65535)]


class ConfigError(FractalityError):
    """The settings are not valid; nothing was started or changed."""


class Config(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """All settings of a daemon."""

    port: Port | None = None
    """Port of the local API; 0 takes any free one. By default see `KeptPorts`."""
    public_url: str | None = None
    """The address of the web app behind a reverse proxy."""
    peer_port: Port | None = None
    """Port for other devices; 0 takes any free one."""
    discovery: bool = True
    """Whether to look for peers on the local network and be seen there."""
    outer_address: str | None = None
    """`host:port` at which a router forwards the peer port to this device."""
    map_port: bool = False
    """Whether to ask the router to forward the peer port."""
    home_router: str | None = None
    """MAC address of a router: the two settings above hold only in its network."""
    internet: bool = False
    """Whether to meet other devices at ntfy servers, and to ask a STUN server."""
    ntfy_servers: str | None = None
    """Their addresses, each with `#TOKEN` if it needs one; by default ntfy.sh."""
    stun_server: str | None = None
    """`host:port`; by default Cloudflare's."""
    turn_server: str | None = None
    """`turn://USER:PASSWORD@HOST:PORT`, if `ice` names none."""
    ice: IceServers = IceServers()
    """Servers that may help two devices to reach each other; none by default."""
    embeddings: bool = True
    """Whether to compute embeddings of texts, for search by meaning."""
    model: str | None = None
    """Name or folder of the embedding model; by default the English one."""
    embedding_threads: Annotated[int, msgspec.Meta(ge=1, le=64)] = 1
    embedding_idle_seconds: Annotated[int, msgspec.Meta(ge=1)] = 120
    """The process with the model stops after this time without texts."""
    embed_on_battery: bool = False
    """Whether a long backlog of texts is also embedded on battery power."""
    browser: bool | None = None
    """Whether a home without a device is set up in the browser. By default it is if the
    daemon starts in a terminal."""
    backup_folder: str | None = None
    """Folder that gets a backup each day, if it is there; `~` is the person's home."""
    automatic_backups: bool = True
    """Whether a backup is made each day on the home's own disk."""
    empty_trash: bool = True
    """Whether what has been in the trash for 30 days is erased for good."""
    files_mb: Annotated[int, msgspec.Meta(ge=0)] | None = None
    """Megabytes of attachments that this device holds: those that were opened last. By
    default it holds all."""
    phone_app: Annotated[str, msgspec.Meta(pattern=r"^https://[!-~]+\Z")] | None = None
    """The address from which phones install the app."""
    relay: str | None = None
    """Has no effect, but stored settings may have it."""
    log_level: Annotated[str, msgspec.Meta(pattern="^(debug|info|warning|error)$")] = (
        "info"
    )


def load_config(
    home: Path,
    environment: Mapping[str, str],
    flags: Mapping[str, object],
) -> Config:
    """Return the settings that apply.

    `flags` may name another file as `config`. Raises a `ConfigError` that lists all
    faults.
    """
    named = flags.get("config")
    path = Path(str(named)) if named is not None else home / CONFIG_NAME
    faults: list[str] = []
    layers = [
        (str(path), _from_file(path, faults, must_exist=named is not None)),
        ("environment", _from_environment(environment)),
        ("flags", {name: flags[name] for name in flags if name != "config"}),
    ]
    values: dict[str, Any] = {}
    for place, layer in layers:
        for name, value in layer.items():
            try:
                values[name] = _checked(name, value, is_text=place == "environment")
            except (msgspec.ValidationError, InvalidError, KeyError) as fault:
                faults.append(f"{place}: {name}: {_explain(fault)}")
    if faults:
        lines = "".join(f"\n  {fault}" for fault in faults)
        message = f"The settings are not valid; nothing was started or changed.{lines}"
        raise ConfigError(message)
    return Config(**values)


def write_model(home: Path, name: str) -> None:
    """Set `model` in config.toml, as `write_settings` does."""
    write_settings(home, {"model": name})


def write_settings(home: Path, values: Mapping[str, str | bool | None]) -> None:
    """Set some settings in config.toml, or remove them; the rest stays as it is.

    Raises `KeyUnavailableError` if the file cannot be written.
    """
    path = home / CONFIG_NAME
    lines = path.read_text(encoding="utf-8-sig").splitlines() if path.exists() else []
    # Settings outside of tables stand before the first table.
    end = next((at for at, line in enumerate(lines) if line[:1] == "["), len(lines))
    others = [
        line for line in lines[:end] if line.split("=")[0].strip(" \t\"'") not in values
    ]
    new = [
        f"{name} = {msgspec.json.encode(value).decode()}"
        for name, value in values.items()
        if value
    ]
    write_private(path, "\n".join([*new, *others, *lines[end:], ""]).encode())


def change_settings(
    home: Path,
    read_config: Callable[[], Config],
    values: Mapping[str, str | bool | None],
) -> None:
    """Write settings to config.toml, and check that they take effect.

    Raises `ConflictError` if another source overrides one; then nothing is changed.
    """
    path = home / CONFIG_NAME
    read_config()  # a file with faults is left as it is
    before = path.read_bytes() if path.exists() else b""
    write_settings(home, values)
    config = read_config()
    for name, value in values.items():
        if getattr(config, name) != value:
            write_private(path, before)
            message = Message(
                "setting.overridden",
                "The setting {name} comes from the variable {prefix}{variable} or from"
                " the file of --config. Change it there; nothing was changed here.",
                name=name,
                prefix=_PREFIX,
                variable=name.upper(),
            )
            raise ConflictError(message)


def speaks_english(environment: Mapping[str, str]) -> bool:
    """Whether the system language is English or unknown."""
    return system_language(environment).partition("_")[0] in _ENGLISH


def system_language(environment: Mapping[str, str]) -> str:
    """Return the system language, such as `de_AT`; it may be empty."""
    variables = ("LC_ALL", "LC_MESSAGES", "LANG")
    locale = next(filter(None, map(environment.get, variables)), "")
    return re.split("[.@]", locale or platform.user_language())[0]


def _from_file(path: Path, faults: list[str], *, must_exist: bool) -> dict[str, Any]:
    if not must_exist and not path.exists():
        return {}
    import tomllib  # a home without this file starts sooner

    try:
        text = path.read_text(encoding="utf-8-sig")
        return tomllib.loads(text)
    except (OSError, UnicodeDecodeError) as error:
        faults.append(f"{path}: {error}")
    except tomllib.TOMLDecodeError as error:
        faults.append(f"{path}: {error}{_lookalike(text, str(error))}")
    return {}


def _lookalike(text: str, error: str) -> str:
    """Name the character at a syntax error if it only looks like ASCII.

    Text that is copied from a web page or a word processor has such characters.
    """
    place = re.search(r"line (\d+), column (\d+)", error)
    if place is None:
        return ""
    line = text.split("\n")[int(place[1]) - 1]
    found = line[int(place[2]) - 1 :][:1]
    kind = unicodedata.category(found) if not found.isascii() else ""
    remedy = _LOOKALIKES.get(kind)
    if remedy is None:
        return ""
    name = unicodedata.name(found).lower()
    return f": there is a {name} (U+{ord(found):04X}). {remedy}"


def _from_environment(environment: Mapping[str, str]) -> dict[str, str]:
    return {
        name.removeprefix(_PREFIX).lower(): value
        for name, value in environment.items()
        if name.startswith(_PREFIX) and not name.startswith(_NOT_SETTINGS)
    }


def _checked(name: str, value: object, *, is_text: bool) -> object:
    """Return a value with the type of its setting.

    Raises `KeyError` for an unknown name, `ValidationError` for a wrong value.
    """
    kinds = {field.name: field.type for field in msgspec.structs.fields(Config)}
    checked = msgspec.convert(value, kinds[name], strict=not is_text)
    if name == "public_url":
        return parse_public_url(checked)
    if name == "ntfy_servers":
        parse_servers(checked)
    elif name == "turn_server":
        parse_turn_server(checked)
    elif name == "stun_server":
        parse_stun_server(checked, "it")
    return str(parse_address(checked, "it")) if name == "outer_address" else checked


def _explain(fault: Exception) -> str:
    if isinstance(fault, KeyError):
        return "there is no such setting"
    return decoder_message(fault)
