"""Routes that list the tasks which a search finds, and tick one."""

from http import HTTPStatus
from typing import Annotated, Final

import msgspec
from aiohttp import web

from crdt.graph.commands import EditText
from crdt.read_model.text_search.plain_text import plain_text
from crdt.read_model.text_search.task_search import FoundTask, task_operators
from crdt.read_model.text_search.tasks import TickTask
from crdt.store.programs import Program
from daemon.api import shapes
from daemon.api.conditions import etag_header
from daemon.api.cursors import decode_number, encode_cursor
from daemon.api.excluded_nodes import excluded_nodes
from daemon.api.graph.search import CUT_SHORT, filter_scopes, parsed_query
from daemon.api.graph.writes import write
from daemon.api.program_calls import check_right
from daemon.api.routing import ScopedCall, json_response, route
from fractality_client.messages import join_messages
from fractality_client.shapes import MatchLocation, NodeSource, WithMessages

_MOST_CHARACTERS: Final = 1000
_LOCATING_CHARACTERS: Final = 160


class TaskQuery(shapes.Request, frozen=True):
    """A search for tasks, with the filters of `GET /v1/search`."""

    q: Annotated[str, msgspec.Meta(max_length=1000)] = 'task-todo:""'
    """Search operators, among them `task:`, `task-todo:` or `task-done:`."""
    type: str | None = None
    network: str | None = None
    tag: str | None = None
    folder: str | None = None
    since: str | None = None
    until: str | None = None
    limit: shapes.Limit = 1000
    cursor: str | None = None
    space: str | None = None


class TaskNote(msgspec.Struct, frozen=True):
    """The note that has a task."""

    key: str
    label: str
    source: NodeSource | msgspec.UnsetType = msgspec.UNSET


class TaskDocument(msgspec.Struct, frozen=True):
    """A list item with a checkbox."""

    id: str
    """Names it within its note, also after it is ticked or other lines change."""
    node: TaskNote
    text: str
    """Its first 1,000 characters, with Markdown syntax stripped."""
    done: bool
    due: str | None
    """Its due date, or else another date in it, as `2027-01-12`."""
    location: MatchLocation
    excluded: bool
    """Whether its note is among the vault's excluded files, whose tasks come last."""


class TaskList(WithMessages, frozen=True):
    """Tasks by date, the undated last; then by note and line."""

    items: list[TaskDocument]
    next: str | None
    is_task_search: bool
    """If false, the query does not ask for tasks: send it to `GET /v1/search`."""
    remark: str | None = None
    """Says that an operator was not applied, or that a limit cut the search short."""


class TaskChange(shapes.Request, frozen=True):
    """The new state of a task."""

    id: Annotated[str, msgspec.Meta(max_length=64)]
    """The task's id, from `GET /v1/tasks`."""
    done: bool


@route(
    "GET /v1/tasks",
    "List the tasks that match a search",
    {200: TaskList},
    programs="read",
    phones=True,
)
async def list_tasks(call: ScopedCall, query: TaskQuery) -> web.Response:
    """Return each task that matches a task operator, of the notes that match all."""
    start = decode_number(query.cursor)
    parsed = await parsed_query(call, query.q, is_asked=True)
    condition = parsed.condition
    if condition is None or not task_operators(condition):
        return json_response(
            TaskList([], None, is_task_search=False, remark=parsed.remark)
        )
    filters = "type", "network", "tag", "folder", "since", "until"
    asked = shapes.SearchQuery(query.q, **{e: getattr(query, e) for e in filters})
    scopes = await filter_scopes(call, asked)
    found = await call.service.search(lambda reader: reader.tasks(condition, scopes))
    excluded = await excluded_nodes(call.service)
    ranked = sorted(found.items, key=lambda each: each.node.key in excluded)
    end = start + query.limit
    items = [_document(e, excluded=e.node.key in excluded) for e in ranked[start:end]]
    call.shown.update(each.node.key for each in items)
    remarks = [parsed.remark, None if found.is_complete else CUT_SHORT]
    return json_response(
        TaskList(
            items,
            encode_cursor(str(end)) if end < len(ranked) else None,
            is_task_search=True,
            remark=join_messages([each for each in remarks if each]) or None,
        )
    )


@route(
    "POST /v1/nodes/{key}/tasks",
    "Tick or untick a task",
    {204: None},
    programs="write",
    phones=True,
    is_idempotent=True,
)
async def tick_task(call: ScopedCall, body: TaskChange) -> web.Response:
    """Change one checkbox in the present text.

    If the task was edited or deleted, or can no longer be told from an equal one, the
    answer is 409 and nothing changes. A program needs the right `replace`.
    """
    if isinstance(call.holder, Program):
        check_right(call.holder, "replace")
    key = call.service.reader.node(call.path["key"]).key
    outcome = await write(call, EditText(key, TickTask(body.id, body.done)))
    return web.Response(status=HTTPStatus.NO_CONTENT, headers=etag_header(outcome.tag))


def _document(found: FoundTask, *, excluded: bool) -> TaskDocument:
    node, task = found.node, found.task
    first = task.text[:_LOCATING_CHARACTERS].partition("\n")[0]
    return TaskDocument(
        task.id,
        TaskNote(node.key, node.label, shapes.source_of(node)),
        plain_text(task.text[:_MOST_CHARACTERS]),
        task.is_done,
        found.due,
        MatchLocation(first, task.line),
        excluded,
    )
