"""The server of the API holds its port from the beginning."""

import pytest

from daemon.api.server import PortInUseError, bound_socket


def test_a_port_is_taken_before_requests_are_answered() -> None:
    """Two daemons that start together do not both get it."""
    with bound_socket(0) as taken, pytest.raises(PortInUseError):
        bound_socket(taken.getsockname()[1])
