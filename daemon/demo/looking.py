"""Reads the state of the demonstration's devices through the API."""

from collections.abc import Iterable, Sequence
from typing import Final

from daemon.client import Client, Document, ProblemError
from daemon.demo.sight import DemoConsensus, DeviceView, TownView
from daemon.demo.town import DemoDevice

_NOTHING: Final = "-"
_NOT_YET: Final = frozenset({404, 503})
"""Statuses of a device that does not know the circle yet, or is still opening it."""


def read_town(
    devices: Sequence[DemoDevice], circle: str | None, observer: DemoDevice
) -> TownView:
    """Return the state of all devices, and the consensus that `observer` computed."""
    results = {
        device.title: {} if circle is None else _consensus(device.client, circle)
        for device in devices
    }
    return TownView(
        [_device(device, circle, results[device.title]) for device in devices],
        _nodes(results[observer.title].get("items", ())),
        observer.title,
    )


def consensus(client: Client, circle: str) -> list[Document]:
    """Return the consensus nodes of a circle as documents of the API."""
    found: list[Document] = _consensus(client, circle).get("items", [])
    return found


def circle_of(client: Client, circle: str) -> Document:
    """Return a circle as a document of the API, empty if the device has none yet."""
    return _known(client, f"/v1/circles/{circle}")


def is_in_step(device: DemoDevice) -> bool:
    """Whether a device reports that it is in sync with its person's other devices."""
    return bool(_space(device)["state"] == "synced")


def _nodes(found: Iterable[Document]) -> list[DemoConsensus]:
    """Return consensus nodes, those with the most people first."""
    nodes = [
        DemoConsensus(
            each["label"],
            each["status"],
            each["contributor_count"],
            each["resonance_score"],
            each["affirm"],
            each["dissent"],
        )
        for each in found
    ]
    return sorted(nodes, key=lambda node: (-node.authors, -node.resonance))


def _device(device: DemoDevice, circle: str | None, result: Document) -> DeviceView:
    space = _space(device)
    document = {} if circle is None else circle_of(device.client, circle)
    return DeviceView(
        title=device.title,
        is_paused=device.is_paused,
        thoughts=space["nodes"],
        digest=space["digest"],
        contributions=document["counts"]["contributions"] if document else 0,
        fingerprint=document.get("fingerprint", _NOTHING),
        result=result.get("result_hash", _NOTHING),
    )


def _consensus(client: Client, circle: str) -> Document:
    """Return the consensus of a circle; the device computes it if something changed."""
    return _known(client, f"/v1/circles/{circle}/consensus")


def _known(client: Client, path: str) -> Document:
    try:
        document: Document = client.get(path)
    except ProblemError as problem:
        if problem.status not in _NOT_YET:
            raise
        return {}
    return document


def _space(device: DemoDevice) -> Document:
    space: Document = device.client.get("/v1/status")["spaces"][0]
    return space
