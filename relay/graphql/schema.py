"""The GraphQL schema of open circles: a subgraph of Apollo Federation 2.

Rules of this file:

1. Who knows the id of a circle may read its map. There is no list of circles.
   Everybody may read the collective map.
2. Every request is limited before it runs: its size, depth and aliases. While it runs,
   its rows are counted (`loading`).
"""

import logging
from collections.abc import AsyncIterator, Iterator
from typing import Final

import strawberry
from graphql import GraphQLError
from strawberry import ID, federation
from strawberry.extensions import (
    AddValidationRules,
    MaskErrors,
    MaxAliasesLimiter,
    MaxTokensLimiter,
    ParserCache,
    QueryDepthLimiter,
    SchemaExtension,
    ValidationCache,
)
from strawberry.types import ExecutionContext

from crdt.errors import RefusedError, StoreError
from relay.graphql.arguments import AskingInfo
from relay.graphql.collective_objects import CollectiveMapObject
from relay.graphql.loading import begun
from relay.graphql.objects import (
    CircleObject,
    ConsensusNodeObject,
    circle_of,
    loader,
)

logger = logging.getLogger(__name__)

MAX_DEPTH: Final = 8
MAX_ALIASES: Final = 15
MAX_TOKENS: Final = 1_000


@strawberry.type(name="Query")
class MapQuery:
    """The root type of queries."""

    @strawberry.field
    async def circle(self, info: AskingInfo, id: ID) -> CircleObject | None:
        """Return a circle, null if this relay may not read it."""
        return await CircleObject.resolve_reference(info, id)

    @strawberry.field
    async def node(self, info: AskingInfo, id: ID) -> ConsensusNodeObject | None:
        """Return a consensus node, null if there is none with this id."""
        return await ConsensusNodeObject.resolve_reference(info, id)

    @strawberry.field
    def map(self) -> CollectiveMapObject:
        """Return the collective map."""
        return CollectiveMapObject()


@strawberry.type(name="Subscription")
class MapSubscription:
    """The root type of subscriptions."""

    @strawberry.subscription
    async def circle(self, info: AskingInfo, id: ID) -> AsyncIterator[CircleObject]:
        """Yield a circle now, and after each change of its map."""
        circle, circles = circle_of(id), info.context["circles"]
        async with circles.watching(circle) as changed:
            while True:
                # A standby may not have the notified change yet.
                info.context.update(begun(info.context, circles.tables.reader))
                found = await loader(info).circle(circle)
                if found is None:
                    return
                yield CircleObject.of(found)
                await changed.wait()
                changed.clear()


class _OwnContext(SchemaExtension):
    """Gives each request its own context, which those on a WebSocket would share."""

    def on_operation(self) -> Iterator[None]:
        """Start each operation with empty caches and a full row budget."""
        context = self.execution_context.context
        maps = context["circles"].tables.maps
        self.execution_context.context = begun(context, maps)
        yield


def _is_internal(error: GraphQLError) -> bool:
    """Whether the text of an error may say something about the server."""
    cause = error.original_error
    return cause is not None and not isinstance(cause, RefusedError | GraphQLError)


class _MaskedErrors(MaskErrors):
    """Masks internal errors, revealing only whether a retry may help."""

    def anonymise_error(self, error: GraphQLError) -> GraphQLError:
        """Return an error that names neither rows nor machines."""
        masked = super().anonymise_error(error)
        if isinstance(error.original_error, StoreError):
            masked.message = "The relay's database is not available. Try again later."
        return masked


class _QuietSchema(federation.Schema):
    """A schema that logs no content of requests and answers."""

    def process_errors(
        self,
        errors: list[GraphQLError],
        execution_context: ExecutionContext | None = None,
    ) -> None:
        """Log the kinds of errors that are faults of the relay."""
        for error in filter(_is_internal, errors):
            logger.warning(
                "GraphQL resolver failed: %s", type(error.original_error).__name__
            )


_LIMITS: Final = [
    *QueryDepthLimiter(max_depth=MAX_DEPTH).validation_rules,
    *MaxAliasesLimiter(max_alias_count=MAX_ALIASES).validation_rules,
]
"""Created once, since cached validations apply only to equal rules, and validating a
query takes as long as executing it.
"""

SCHEMA: Final = _QuietSchema(
    query=MapQuery,
    subscription=MapSubscription,
    extensions=[
        _OwnContext,
        lambda: MaxTokensLimiter(max_token_count=MAX_TOKENS),
        lambda: AddValidationRules(_LIMITS),
        ParserCache,
        ValidationCache,
        lambda: _MaskedErrors(should_mask_error=_is_internal),
    ],
)
