// The screen that shows the consensus of a circle as a mind map. It only reads.

import { ask } from "../api/client.ts";
import { useReading } from "../api/use_answer.ts";
import { changesCircles } from "../circles/changes.ts";
import type { ScreenProps } from "../screens.ts";
import { addressTo, go } from "../shell/route.ts";
import { consensusKey, consensusTree } from "./consensus_tree.ts";
import { words } from "./texts.ts";
import { ancestorsOf, foldedBelow, initialFolds, type Tree } from "./tree.ts";
import { useView } from "./view.ts";
import { NotLoaded, useFonts, Viewer } from "./viewer.tsx";

const PAGE = 1000;
/** A topic with fewer texts has no facets; see docs/protocol/opinions.md. */
const FACETS_FROM = 24;
/** Texts are long, so more of them open folded. */
const MOST_UNFOLDED = 30;

export function ConsensusMap({ names: [id] }: ScreenProps) {
  const { value, problem } = useReading(`${id}`, (signal) => load(id, signal), changesCircles);
  const hasFonts = useFonts();
  return value === null || !hasFonts ? (
    <NotLoaded problem={problem} />
  ) : (
    <Shown key={value.id} {...value} />
  );
}

function Shown({ id, tree }: { id: string; tree: Tree }) {
  const folds = (tree: Tree) =>
    tree.topics.size > MOST_UNFOLDED ? foldedBelow(tree, 1) : initialFolds(tree);
  const view = useView(`consensus ${id}`, tree, folds);
  const { key, label, detail } = view.selected;
  const topic = consensusKey([key, ...ancestorsOf(tree, key)]);
  const open = {
    name: words.openInCircle,
    keys: ["Enter"],
    run: () => go("circles", id, ...(key === tree.root ? [] : [topic ?? "all"])),
  };
  const read = {
    name: words.text,
    keys: ["Ctrl+Enter", "F4"],
    run: () => {
      view.state.hasPanel.value = true;
    },
  };
  return (
    <div class="mind-map-others">
      <Viewer
        view={view}
        kind={words.consensus}
        bar={<a href={addressTo("circles", id)}>{words.toCircle}</a>}
        actions={[open, read]}
        buttons={[open, read]}
        onDoubleClick={read.run}
        panel={
          <>
            <h2 dir="auto">{label}</h2>
            <p class="soft">{detail}</p>
          </>
        }
      />
    </div>
  );
}

/** An address that was bookmarked names no circle. It gets the first, as on their screen. */
async function load(given: string | undefined, signal: AbortSignal) {
  const id = given ?? (await ask("GET /v1/circles", { signal })).items[0]?.id ?? "";
  const path = { id };
  const [{ name }, nodes, contributions] = await Promise.all([
    ask("GET /v1/circles/{id}", { path, signal }),
    allPages((page) => ask("GET /v1/circles/{id}/consensus", { path, query: page, signal })),
    allPages((page) => {
      const query = { ...page, mine: false, order: "agreement" } as const;
      return ask("GET /v1/circles/{id}/contributions", { path, query, signal });
    }),
  ]);
  const topics = await Promise.all(
    nodes.map((node) =>
      node.member_count < FACETS_FROM
        ? node
        : ask("GET /v1/circles/{id}/consensus/{key}", { path: { id, key: node.key }, signal }),
    ),
  );
  return { id, tree: consensusTree({ name, topics, contributions }) };
}

async function allPages<Item>(
  read: (page: {
    limit: number;
    cursor: string | null;
  }) => Promise<{ items: Item[]; next: string | null }>,
): Promise<Item[]> {
  const found: Item[] = [];
  let cursor: string | null = null;
  do {
    const page = await read({ limit: PAGE, cursor });
    found.push(...page.items);
    cursor = page.next;
  } while (cursor !== null);
  return found;
}
