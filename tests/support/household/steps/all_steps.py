"""The steps that people take in a simulated household.

Each gets the household, a computer and dice. A step that is not possible does nothing.
Its weight says how often it is drawn; a step above 4 is in every story. A step
without weight is only for pairs and written stories.
"""

from tests.support.household.steps import devices, files, sharing, texts
from tests.support.household.steps.registry import STEPS, WEIGHTS

__all__ = ["STEPS", "WEIGHTS", "devices", "files", "sharing", "texts"]
