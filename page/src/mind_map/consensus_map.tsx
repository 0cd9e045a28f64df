// The screen that shows the consensus of a circle as a mind map. It only reads.

import { ask } from "../api/client.ts";
import type { CircleMapDocument } from "../api/schema.ts";
import { useReading } from "../api/use_answer.ts";
import { changesTopics } from "../circles/topics/changes.ts";
import { SaveAsNote } from "../circles/topics/saving.tsx";
import { words as topicWords } from "../circles/topics/texts.ts";
import { addressTo, go, type ScreenProps } from "../shell/route.ts";
import { ConsensusPanel } from "./consensus_panel.tsx";
import { consensusKey, consensusTree, type VotedPosts } from "./consensus_tree.ts";
import { Legend } from "./legend.tsx";
import { words } from "./texts.ts";
import { ancestorsOf, foldsWithin, type Tree } from "./tree.ts";
import { useView } from "./view.ts";
import { NotLoaded, useFonts, Viewer } from "./viewer.tsx";

const PAGE = 1000;
/** A topic with fewer texts has no facets; see docs/protocol/opinions.md. */
const FACETS_FROM = 24;
/** So many topics, half on each side, fill a window at a readable scale. */
const MOST_ROWS = 32;

export function ConsensusMap({ names: [id] }: ScreenProps) {
  const { value, problem } = useReading(`${id}`, (signal) => load(id, signal), changesTopics);
  const hasFonts = useFonts();
  return value === null || !hasFonts ? (
    <NotLoaded problem={problem} />
  ) : (
    <Shown key={value.id} {...value} />
  );
}

function Shown({ id, map, tree }: { id: string; map: CircleMapDocument; tree: Tree }) {
  const view = useView(null, `consensus ${id}`, tree, (tree) => foldsWithin(tree, MOST_ROWS));
  const { key } = view.selected;
  const topic = consensusKey([key, ...ancestorsOf(tree, key)]);
  const read = {
    name: topicWords.read,
    keys: ["Enter", "Ctrl+Enter", "F4"],
    run: () => {
      view.state.hasPanel.value = true;
    },
  };
  const open = {
    name: words.openInCircle,
    run: () => go("circles", id, ...(key === tree.root ? [] : [topic ?? "all"])),
  };
  return (
    <div class="mind-map-others">
      <Viewer
        opensWhole
        view={view}
        kind={words.consensus}
        bar={<a href={addressTo("circles", id)}>{words.toCircle}</a>}
        banner={
          <div class="mind-map-banner">
            {map.topics.length === 0 ? (
              `${topicWords.news.quiet} ${topicWords.news.quietMore}`
            ) : (
              <>
                <Legend entries={tree.legend ?? []} />
                <div class="topic-own">
                  <SaveAsNote circle={id} topic={null} saved={map.saved} />
                </div>
              </>
            )}
          </div>
        }
        actions={[read, open]}
        buttons={[read, open]}
        onTopicClick={read.run}
        onDoubleClick={read.run}
        panel={<ConsensusPanel circle={id} map={map} view={view} />}
      />
    </div>
  );
}

/** An address that was bookmarked names no circle. It gets the first, as on their screen. */
async function load(given: string | undefined, signal: AbortSignal) {
  const id = given ?? (await ask("GET /v1/circles", { signal })).items[0]?.id ?? "";
  const path = { id };
  const [{ name, question }, map] = await Promise.all([
    ask("GET /v1/circles/{id}", { path, signal }),
    ask("GET /v1/circles/{id}/map", { path, signal }),
  ]);
  const voted = question ? await loadVotedPosts(id, signal) : null;
  return { id, map, tree: consensusTree(name, map, voted) };
}

async function loadVotedPosts(id: string, signal: AbortSignal): Promise<VotedPosts> {
  const path = { id };
  const [nodes, contributions] = await Promise.all([
    allPages((page) => ask("GET /v1/circles/{id}/consensus", { path, query: page, signal })),
    allPages((page) => {
      const query = { ...page, mine: false, order: "agreement" } as const;
      return ask("GET /v1/circles/{id}/contributions", { path, query, signal });
    }),
  ]);
  const large = await Promise.all(
    nodes
      .filter(({ member_count }) => member_count >= FACETS_FROM)
      .map(({ key }) => ask("GET /v1/circles/{id}/consensus/{key}", { path: { id, key }, signal })),
  );
  return { facets: new Map(large.map(({ key, facets = [] }) => [key, facets])), contributions };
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
