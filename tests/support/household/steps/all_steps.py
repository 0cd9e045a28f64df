"""The steps that people take in a simulated household.

Each gets the household, a computer and dice. A step that is not possible does nothing.
Its weight says how often it is drawn; a step above 4 is in every story. A step
without weight is only for pairs and written stories.
"""

from tests.support.household.steps import (
    devices,
    files,
    layout,
    outsiders,
    sharing,
    texts,
    unseen,
)

STEPS = {
    name: each
    for module in (devices, texts, files, sharing, outsiders, layout, unseen)
    for name, each in vars(module).items()
    if hasattr(each, "weight")
}
"""By name. Their order decides which story a seed gives."""
WEIGHTS = {name: each.weight for name, each in STEPS.items() if each.weight}
