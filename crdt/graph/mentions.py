"""The ways in which a line of a shared note addresses a member."""

from typing import Literal

type MentionKind = Literal["mention", "reply"]
