"""Metrics of the running daemon in the text format of Prometheus.

Rule: no label of a metric contains a node's key, a path or a text.
"""

import time
from collections import Counter
from collections.abc import Iterator, Mapping
from typing import Final

import msgspec

CONTENT_TYPE: Final = "text/plain; version=0.0.4"


class Metrics(msgspec.Struct):
    """Counters of one run, owned by the event loop."""

    requests: Counter[tuple[str, str, int]] = msgspec.field(default_factory=Counter)
    """Requests by (method, route pattern, status)."""
    commits: int = 0
    events: int = 0
    started: float = msgspec.field(default_factory=time.monotonic)


def exposition(
    metrics: Metrics, gauges: Mapping[str, float], circle_refusals: Mapping[str, int]
) -> str:
    """Return all metrics as text; `gauges` are the present values of others.

    `circle_refusals` counts the records that circles refused, by reason.
    """
    return "".join(_lines(metrics, gauges, circle_refusals))


def _lines(
    metrics: Metrics, gauges: Mapping[str, float], circle_refusals: Mapping[str, int]
) -> Iterator[str]:
    yield "# HELP fractality_requests_total Requests answered, by route and status.\n"
    yield "# TYPE fractality_requests_total counter\n"
    for (method, route, status), count in sorted(metrics.requests.items()):
        yield (
            f'fractality_requests_total{{method="{method}",route="{route}",'
            f'status="{status}"}} {count}\n'
        )
    if circle_refusals:
        name = "fractality_circle_refused_total"
        yield f"# HELP {name} Records of circles that were not taken, by reason.\n"
        yield f"# TYPE {name} counter\n"
        for reason, count in sorted(circle_refusals.items()):
            yield f'{name}{{reason="{reason}"}} {count}\n'
    counters = {"commits": metrics.commits, "events": metrics.events}
    for name, count in counters.items():
        yield f"# TYPE fractality_{name}_total counter\n"
        yield f"fractality_{name}_total {count}\n"
    measured: dict[str, float] = {
        "uptime_seconds": time.monotonic() - metrics.started,
        **gauges,
    }
    for name, value in measured.items():
        yield f"# TYPE fractality_{name} gauge\n"
        yield f"fractality_{name} {value}\n"
