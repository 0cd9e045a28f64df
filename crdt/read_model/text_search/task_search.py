"""Finds every task that a query asks for, in the order of their dates.

A task is found if its note matches the query, and the task itself one of the query's
task operators.
"""

from collections.abc import Iterator, Sequence
from typing import Any

import apsw
import msgspec

from crdt.graph.origin import origin_of
from crdt.graph.records import Node
from crdt.graph.scope import NodeScope
from crdt.read_model.node_lists import scope_conditions
from crdt.read_model.rows import read_node
from crdt.read_model.text_search.checkboxes import Checkboxes
from crdt.read_model.text_search.conditions import (
    And,
    Or,
    QueryCondition,
    SearchCondition,
    Text,
    Within,
    exact_where_excluded,
)
from crdt.read_model.text_search.filters import Filter
from crdt.read_model.text_search.operators import CASE_OPERATORS
from crdt.read_model.text_search.tasks import Task, due_date, read_tasks
from crdt.read_model.text_search.written_texts import SearchedTexts, WrittenTexts
from crdt.store.bodies import load_text


class FoundTask(msgspec.Struct, frozen=True):
    """A task with its note and its date."""

    node: Node
    task: Task
    due: str | None


class FoundTasks(msgspec.Struct, frozen=True):
    """Tasks by date, the undated last; then by note and line."""

    items: list[FoundTask]
    is_complete: bool
    """Whether all notes were read in time."""


def task_operators(condition: SearchCondition | None) -> list[Within]:
    """Return a query's task operators; none if it can match a note without a task."""
    match condition:
        case Within(name) if name.startswith("task"):
            return [condition]
        case Within(name, part) if name in CASE_OPERATORS:
            return task_operators(part)
        case And(parts) | Or(parts):
            found = [*map(task_operators, parts)]
            is_needed = isinstance(condition, And) or all(found)
            return [e for each in found for e in each] if is_needed else []
        case _:
            return []


class TaskSearch:
    """Searches through the connection of one reader."""

    def __init__(self, connection: apsw.Connection, checkboxes: Checkboxes) -> None:
        self._connection = connection
        self._checkboxes = checkboxes

    def find(
        self, query: QueryCondition, notes: Filter, scopes: Sequence[NodeScope]
    ) -> FoundTasks:
        """Return the tasks that match a query, within scopes."""
        found: list[FoundTask] = []
        is_complete = True
        try:
            for each in self._matches(query, notes, scopes):
                found.append(each)  # noqa: PERF402 - a timeout keeps those so far
        except TimeoutError:
            is_complete = False
        return FoundTasks(sorted(found, key=_order), is_complete)

    def _matches(
        self, query: QueryCondition, notes: Filter, scopes: Sequence[NodeScope]
    ) -> Iterator[FoundTask]:
        words = (Text(each, is_exact=False) for each in query.words.split())
        condition = exact_where_excluded(And((*query.parts, *words)))
        tests = [
            (each.operator, notes.predicates.of_texts(each.part))
            for each in task_operators(condition)
        ]
        is_only_task = condition == And((*task_operators(condition)[:1],))
        may_match, matches = notes.tests(condition)
        lacking = self._checkboxes.lacking([name for name, _ in tests])
        for (number,) in self._bodies(scopes):
            if number in lacking or not may_match(number):
                continue
            notes.limit.check()
            text = load_text(self._connection, number)
            has_boxes = self._checkboxes.learn(number, text)
            tasks = [
                task
                for task in (read_tasks(text) if has_boxes else ())
                for kind in ("task-done" if task.is_done else "task-todo",)
                if any(
                    kind.startswith(name) and test(SearchedTexts(task.text))
                    for name, test in tests
                )
            ]
            node = read_node(self._connection, number) if tasks else None
            if node and (
                is_only_task or matches(WrittenTexts(self._connection, number, node))
            ):
                yield from (FoundTask(node, e, due_date(e.text)) for e in tasks)

    def _bodies(self, scopes: Sequence[NodeScope]) -> list[Any]:
        conditions, values = scope_conditions(scopes)
        return self._connection.execute(
            "SELECT node.id"
            f" FROM node WHERE {' AND '.join(['state = 1', 'has_body', *conditions])}",
            values,
        ).fetchall()


def _order(found: FoundTask) -> tuple[bool, str, str, str, int]:
    node, origin = found.node, origin_of(found.node)
    name = (origin.item if origin else node.label).lower()
    return found.due is None, found.due or "", name, node.key, found.task.line
