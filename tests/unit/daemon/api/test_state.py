"""What the API says of the daemon itself."""

from types import SimpleNamespace
from typing import Any

import pytest

from daemon.api.problems import ProblemError
from daemon.api.state import put_model
from daemon.core.home.config import ConfigError


async def test_faulty_settings_are_not_taken_for_a_home_without_a_device() -> None:
    """The command line takes 409 for that, and would say that all is well."""

    async def use() -> None:
        message = "The settings are not valid; nothing was started or changed."
        raise ConfigError(message)

    call: Any = SimpleNamespace(service=SimpleNamespace(use_present_model=use))
    with pytest.raises(ProblemError, match="nothing was started or changed") as raised:
        await put_model.handler(call)

    assert raised.value.problem.status == 422
