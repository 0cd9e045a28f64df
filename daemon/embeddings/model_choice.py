"""Reads the configured embedding model: the one setting that is reloaded."""

from collections.abc import Callable
from pathlib import Path

import msgspec

from consensus.embedding.model_folder import find_model
from consensus.embedding.published_models import ENGLISH
from daemon.core.home.config import Config, ConfigError
from daemon.embeddings.meaning import TURNED_OFF, Meaning, not_installed


def model_of(config: Config) -> tuple[Path | None, str]:
    """Return the folder of the model, and why nothing is embedded if there is none."""
    if not config.embeddings:
        return None, TURNED_OFF
    return find_model(config.model), not_installed(config.model)


class ModelChoice(msgspec.Struct, frozen=True):
    """Switches search by meaning to the model that the settings name."""

    meaning: Meaning
    config: Config
    """The settings at the start."""
    read_config: Callable[[], Config]

    async def use_present(self) -> str | None:
        """Use the model that the settings name now; return its name or folder.

        Raises a `ConfigError`.
        """
        model = self.read_config().model
        folder, cause = model_of(msgspec.structs.replace(self.config, model=model))
        await self.meaning.use(folder, cause_if_none=cause)
        return model

    def wanted(self) -> str | None:
        """Return the configured model's name or folder, None if embeddings are off."""
        try:
            model = self.read_config().model
        except ConfigError:
            model = self.config.model
        return (model or ENGLISH.name) if self.config.embeddings else None
