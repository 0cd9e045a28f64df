// What a `query` block shows in a note: its tasks, or else the notes that it finds.

import { render } from "preact";
import { ask } from "../api/client.ts";
import { isSameNode, type NodeRef, referenceTo } from "../api/space.ts";
import { inVault, useVault } from "../api/whole_vault.ts";
import { partsOf } from "../shell/marks.ts";
import { ErrorLine, SharedSign } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { addressIn } from "../shell/route.ts";
import { SearchRemark } from "../shell/search_remark.tsx";
import { texts } from "../texts/texts.ts";
import styles from "./queries.css" with { type: "text" };
import { TaskList } from "./task_list.tsx";
import { changesTexts, useTasks } from "./tasks.ts";

const MOST_NOTES = 100; // of each space

export const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);

interface QueryProps {
  query: string;
  /** The note with the block. It always has the query's words, so it is not listed as a hit. */
  from: NodeRef;
}

/** Shows a query's results in an element, and keeps them up to date until `signal` ends. */
export function showResults(parent: Element, props: QueryProps, signal: AbortSignal): void {
  render(<Results {...props} />, parent);
  signal.addEventListener("abort", () => render(null, parent));
}

function Results(props: QueryProps) {
  const { isTaskSearch, found, refresh } = useTasks(props.query);
  return isTaskSearch ? found && <TaskList found={found} refresh={refresh} /> : <Hits {...props} />;
}

function Hits({ query: q, from }: QueryProps) {
  // As in Obsidian, a hit has all words.
  const query = {
    q,
    syntax: "operators",
    mode: "text",
    all_words: true,
    limit: MOST_NOTES,
  } as const;
  const read = (signal: AbortSignal) =>
    inVault(async (space) => [
      { ...(await ask("GET /v1/search", { space, query, signal })), space },
    ]);
  const { value, problem, refresh } = useVault(q, read, changesTexts);
  if (value === null) {
    return <ErrorLine problem={problem} onRetry={refresh} />;
  }
  const hits = value
    .flatMap(({ items, space }) =>
      items.map((hit, rank) => ({ ...hit, rank, node: { ...hit.node, space } })),
    )
    .filter(({ node }) => !isSameNode(from, node) && !["tag", "placeholder"].includes(node.type))
    .sort((one, other) => one.rank - other.rank); // scores of two spaces cannot be compared
  const count = value.some(({ next }) => next) ? texts.finding.firstHits : texts.finding.hitCount;
  return (
    <div class="query-results">
      <SearchRemark answer={value.find(({ remark }) => remark) ?? null} />
      <p class="query-count">{count(hits.length)}</p>
      <ul>
        {hits.map(({ node, highlight, found_in }) => (
          <li key={referenceTo(node)}>
            <a href={addressIn(node.space, "thought", node.key)}>
              <span dir="auto">
                {nameOf(node)}
                <SharedSign node={node} />
              </span>
              {highlight && found_in !== "label" && (
                <small dir="auto">{partsOf(highlight).join("")}</small>
              )}
            </a>
          </li>
        ))}
      </ul>
    </div>
  );
}
