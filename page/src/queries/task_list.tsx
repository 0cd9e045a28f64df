// The tasks that a search found, to be ticked in place.

import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { atEvents } from "../api/events.ts";
import { located } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import { erases } from "../api/use_answer.ts";
import { attempt } from "../shell/notice.tsx";
import { SharedSign } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { addressIn } from "../shell/route.ts";
import { SearchRemark } from "../shell/search_remark.tsx";
import { addStyles } from "../shell/styles.ts";
import { texts } from "../texts/texts.ts";
import styles from "./queries.css" with { type: "text" };
import { byDate, type FoundTasks, referenceOfTask, type VaultTask } from "./tasks.ts";

addStyles(styles);

const FIRST_ROWS = 40;
const ROW = ".found-task";

/** A task that was ticked here. It stays in the list, so that the focus does and a slip can be undone. */
interface Ticked {
  task: VaultTask;
  /** The last answer from before the daemon stored it; null until then. */
  outdated: FoundTasks | null;
}

/** Give it a new `key` for each query. */
export function TaskList({ found, refresh }: { found: FoundTasks; refresh: () => void }) {
  const [ticked, setTicked] = useState<ReadonlyMap<string, Ticked>>(new Map());
  const [isWhole, setWhole] = useState(false);
  useEffect(() => setWhole(true), []); // the first rows are painted before the others are made
  const latest = useRef(found);
  latest.current = found;
  const sending = useRef(Promise.resolve());
  useEffect(
    () =>
      atEvents((event) => (erases(event) || event.type === "node.deleted") && setTicked(new Map())),
    [],
  );

  const tick = (task: VaultTask, done: boolean) => {
    const reference = referenceOfTask(task);
    const mine: Ticked = { task: { ...task, done }, outdated: null };
    setTicked((before) => new Map(before).set(reference, mine));
    const send = async () => {
      try {
        const body = { id: task.id, done };
        await ask("POST /v1/nodes/{key}/tasks", { ...located(task.node), body });
        mine.outdated = latest.current;
      } catch (error) {
        setTicked((before) => new Map([...before].filter(([, each]) => each !== mine)));
        throw error;
      } finally {
        refresh();
      }
    };
    sending.current = sending.current.finally(() => attempt(send)); // two clicks arrive in order
  };

  const rows = new Map(found.items.map((task) => [referenceOfTask(task), task]));
  for (const [reference, { task, outdated }] of ticked) {
    if (!rows.has(reference) || (outdated ?? found) === found) {
      rows.set(reference, task);
    }
  }
  const tasks = [...rows.values()].sort(byDate);
  return (
    <section class="query-results" aria-label={texts.finding.tasks}>
      <SearchRemark answer={found} />
      <p class="query-count" role="status">
        {texts.finding.taskCount(tasks.length)}
      </p>
      <ul onKeyDown={onArrow}>
        {tasks.slice(0, isWhole ? undefined : FIRST_ROWS).map((task) => (
          <Row key={referenceOfTask(task)} task={task} onTick={tick} />
        ))}
      </ul>
    </section>
  );
}

interface RowProps {
  task: VaultTask;
  onTick: (task: VaultTask, done: boolean) => void;
}

function Row({ task, onTick }: RowProps) {
  const { node, text, done, location } = task;
  const isEditable = canEdit(node.space);
  const draw = () => (
    <li class={done ? "found-task is-done" : "found-task"}>
      <input
        type="checkbox"
        checked={done}
        disabled={!isEditable}
        aria-label={text || texts.finding.emptyTask}
        onChange={({ currentTarget }) => onTick(task, currentTarget.checked)}
      />
      <a href={addressIn(node.space, "thought", node.key, `:${location.line}:${location.text}`)}>
        <span dir="auto">{text}</span>
        <small dir="auto">
          {nameOf(node)}
          <SharedSign node={node} />
        </small>
      </a>
    </li>
  );
  return useMemo(draw, [task, isEditable]); // a tick draws one row, not hundreds
}

/** Focuses the first task within an element: its checkbox, or its link for a reader. */
export function focusTask(within: Element | null | undefined): void {
  within?.querySelector<HTMLElement>(`${ROW} :is(input:enabled, a)`)?.focus();
}

function onArrow(event: KeyboardEvent): void {
  const row = (event.target as Element).closest(ROW);
  const next = { ArrowDown: row?.nextElementSibling, ArrowUp: row?.previousElementSibling }[
    event.key
  ];
  if (next) {
    event.preventDefault();
    event.stopPropagation();
    focusTask(next);
  }
}
