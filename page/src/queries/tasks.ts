// Finds the tasks that a search asks for, in all spaces.

import { ask } from "../api/client.ts";
import type { DaemonEvent } from "../api/event_stream.ts";
import type { TaskDocument, TaskList } from "../api/schema.ts";
import { type NodeRef, referenceTo, type SpaceId } from "../api/space.ts";
import { erases } from "../api/use_answer.ts";
import { inVault, useVault } from "../api/whole_vault.ts";

export type VaultTask = TaskDocument & { node: NodeRef };

export interface FoundTasks extends Pick<TaskList, "remark" | "messages"> {
  items: VaultTask[];
}

/** Returns the filters for a space; null leaves that space out. */
export type FiltersIn = (
  space: SpaceId,
) => { tag?: string; folder?: string; since?: string } | null;

const TASK_OPERATOR = /task(?:-todo|-done)?:/i;

export function changesTexts(event: DaemonEvent): boolean {
  return event.type.startsWith("node.") || erases(event);
}

/** Follows the tasks of a query. `question` differs whenever the filters do. */
export function useTasks(q: string, question = "", filtersIn: FiltersIn = () => ({})) {
  const mayBeTasks = TASK_OPERATOR.test(q);
  const live = useVault(
    mayBeTasks ? `${question} ${q}` : "",
    async (signal) => mayBeTasks && findTasks(q, filtersIn, signal),
    (event) => mayBeTasks && changesTexts(event),
  );
  // Without an answer, as on an offline phone, the search for notes takes over.
  const isTaskSearch = mayBeTasks && (live.value === null ? !live.problem : live.value !== false);
  return { isTaskSearch, found: live.value || null, refresh: live.refresh };
}

/** Returns false if the query does not ask for tasks. */
async function findTasks(
  q: string,
  filtersIn: FiltersIn,
  signal: AbortSignal,
): Promise<FoundTasks | false> {
  const pages = await inVault(async (space) => {
    const filters = filtersIn(space);
    const read: (TaskList & FoundTasks)[] = [];
    for (let cursor: string | null = null; filters && (cursor || read.length === 0);) {
      const query = { ...filters, q, cursor };
      const page: TaskList = await ask("GET /v1/tasks", { space, query, signal });
      const items = page.items.map((task) => ({ ...task, node: { ...task.node, space } }));
      read.push({ ...page, items });
      cursor = page.next;
    }
    return read;
  });
  const remarked = pages.find(({ remark }) => remark) ?? pages[0];
  return !!remarked?.is_task_search && { ...remarked, items: pages.flatMap(({ items }) => items) };
}

export function referenceOfTask({ node, id }: VaultTask): string {
  return `${id} ${referenceTo(node)}`;
}

/** Sorts by date, the undated last; then by note and line, as the daemon does in one space. */
export function byDate(one: VaultTask, other: VaultTask): number {
  const compare = (of: (task: VaultTask) => string | number) =>
    Number(of(one) > of(other)) - Number(of(one) < of(other));
  return (
    compare(({ excluded }) => Number(excluded)) ||
    compare(({ due }) => due ?? "~") ||
    compare(({ node }) => (node.source?.item ?? node.label).toLowerCase()) ||
    compare(({ node }) => referenceTo(node)) ||
    compare(({ location }) => location.line ?? 0)
  );
}
