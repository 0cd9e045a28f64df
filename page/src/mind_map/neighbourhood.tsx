// The screen that shows a note among its links and backlinks, one or two steps far.

import { useRef } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { DaemonEvent } from "../api/event_stream.ts";
import type { SpaceId } from "../api/space.ts";
import { useLast, useReading } from "../api/use_answer.ts";
import { showsAttachments } from "../land/options.ts";
import { Button } from "../shell/pieces.tsx";
import { remembered } from "../shell/remembered.ts";
import type { ScreenProps } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { type Around, neighbourhoodOf } from "./neighbours.ts";
import { words } from "./texts.ts";
import { nodeActions, TopicPanel } from "./topic_panel.tsx";
import type { Tree } from "./tree.ts";
import { useView } from "./view.ts";
import { NotLoaded, useFonts, Viewer } from "./viewer.tsx";

/** How many neighbours are shown in the first step, and of each in the second. */
const MOST = { first: 1000, second: 100 };
/** How many neighbours are followed; each takes a request. */
const MOST_FOLLOWED = 100;

const hasTwoSteps = remembered("two-steps");

interface Loaded {
  space: SpaceId;
  tree: Tree;
  steps: number;
  /** How many neighbours were not followed. */
  skipped: number;
}

export function Neighbourhood({ space, names: [key = ""] }: ScreenProps) {
  const steps = hasTwoSteps.value ? 2 : 1;
  const withFiles = showsAttachments.value;
  const shown = useRef<Tree | undefined>(undefined);
  const concerns = ({ type, key, from, to }: DaemonEvent) =>
    /^(?:node|edge)\./.test(type) &&
    [key, from, to].some((each) => shown.current?.topics.has(each ?? ""));
  const { value, problem } = useReading(
    `${steps} ${withFiles} ${key}`,
    (signal) => load(space, key, steps, withFiles, signal),
    concerns,
  );
  const loaded = useLast(value);
  const hasFonts = useFonts();
  shown.current = loaded?.tree;
  return loaded === null || !hasFonts || problem?.status === 404 ? (
    <NotLoaded problem={problem} />
  ) : (
    <Shown key={`${loaded.steps} ${loaded.tree.root}`} {...loaded} />
  );
}

function Shown({ space, tree, steps, skipped }: Loaded) {
  const view = useView(space, `neighbourhood ${steps} ${tree.root}`, tree, () => new Set());
  const node = nodeActions(view);
  const isRoot = view.selected.key === tree.root;
  const open = { ...node.note, keys: ["Enter"] };
  const centre = {
    ...node.neighbourhood,
    name: words.centre,
    keys: ["Shift+Enter"],
    isDisabled: isRoot,
  };
  const toggle = (option: typeof hasTwoSteps) => () => {
    option.value = !option.value;
  };
  return (
    <Viewer
      view={view}
      kind={words.neighbourhood}
      bar={
        <div class="mind-map-options">
          <Button isPressed={showsAttachments.value} onClick={toggle(showsAttachments)}>
            {texts.land.attachments}
          </Button>
          <Button isPressed={hasTwoSteps.value} onClick={toggle(hasTwoSteps)}>
            {words.twoSteps}
          </Button>
        </div>
      }
      actions={[open, centre, node.text, node.map]}
      buttons={[open, centre, node.text]}
      onDoubleClick={open.run}
      panel={<TopicPanel view={view} />}
    >
      {tree.topics.size === 1 && <p class="mind-map-remark">{words.noLinks}</p>}
      {skipped > 0 && <p class="mind-map-remark">{words.notFollowed(MOST_FOLLOWED)}</p>}
    </Viewer>
  );
}

async function load(
  space: SpaceId,
  key: string,
  steps: number,
  withFiles: boolean,
  signal: AbortSignal,
): Promise<Loaded> {
  const around = async (key: string, limit: number): Promise<Around> => {
    const query = { order: "energy", edges: true, limit } as const;
    const { items } = await ask("GET /v1/nodes/{key}/neighbours", {
      space,
      path: { key },
      query,
      signal,
    });
    const neighbours = items.filter(({ node }) => withFiles || node.type !== "file");
    return { key, neighbours, isCut: items.length === limit };
  };
  const [middle, first] = await Promise.all([
    ask("GET /v1/nodes/{key}", { space, path: { key }, signal }),
    around(key, MOST.first),
  ]);
  // A tag, or an icon, leads to everything.
  const next =
    steps === 1 ? [] : first.neighbours.filter(({ node }) => !["tag", "file"].includes(node.type));
  const followed = next.slice(0, MOST_FOLLOWED);
  const further = await Promise.all(followed.map(({ node }) => around(node.key, MOST.second)));
  const skipped = next.length - followed.length;
  return { space, tree: neighbourhoodOf(middle, first, further), steps, skipped };
}
