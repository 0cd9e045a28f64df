"""Checks what a writer expects to find, in the transaction of its write."""

from crdt.errors import ConflictError
from crdt.graph.commands import (
    CreateBody,
    CreateNode,
    EditText,
    ExpectingCommand,
    PutExpected,
    node_tag,
    text_tag,
)
from crdt.replica.commands.nodes import visible_node
from crdt.replica.staging.write_batch import WriteBatch
from fractality_client.messages import Message


class PreconditionError(ConflictError):
    """A node or its text is not as the writer expects."""


def check_absent(batch: WriteBatch, command: CreateNode | CreateBody) -> None:
    """Raise `PreconditionError` if what a command creates exists already."""
    if isinstance(command, CreateNode):
        if batch.is_visible(batch.index.keys.number(command.key)):
            message = Message(
                "node.exists",
                "The note '{key}' already exists and was not changed.",
                key=command.key,
            )
            raise PreconditionError(message)
    elif batch.text(visible_node(batch, command.key)[0]):
        message = Message(
            "text.exists_already",
            "The note already has a text. Nothing was written. Read it, and make your"
            " change there.",
        )
        raise PreconditionError(message)


def check_expected(batch: WriteBatch, command: ExpectingCommand) -> None:
    """Raise `PreconditionError` unless a node exists and has an expected tag."""
    is_visible = batch.is_visible(batch.index.keys.number(command.key))
    # For a missing node, only a put fails its precondition; others raise not found.
    if is_visible or not isinstance(command, PutExpected):
        number, node = visible_node(batch, command.key)
        if not command.expected or node_tag(node) in command.expected:
            return
        if text_tag(batch.text(number)) in command.expected:
            return
    message = Message(
        "node.changed_since_read",
        "The note was changed or deleted since you read it. Nothing was written. Read"
        " it again.",
    )
    raise PreconditionError(message)


def check_unchanged(command: EditText, present: str) -> None:
    """Raise `PreconditionError` if the edits are meant for another text."""
    if command.expected and text_tag(present) not in command.expected:
        message = Message(
            "text.changed_since_read",
            "The text was changed since you read it. Nothing was written. Read it"
            " again, and make your change there.",
        )
        raise PreconditionError(message)
