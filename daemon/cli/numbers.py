"""Numeric argument types with readable names for error messages.

By itself, click says that something is "not a valid float range".
"""

import click


class Number(click.FloatRange):
    """A number within limits."""

    name = "number"


class WholeNumber(click.IntRange):
    """A whole number within limits."""

    name = "whole number"
