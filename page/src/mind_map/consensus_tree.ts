// Arranges the map of a circle as a tree. With a question, the posts and their votes are its leaves.

import { shownText } from "../api/published_text.ts";
import type {
  CircleMapDocument,
  ContributionDocument,
  FacetDocument,
  PlacedTopicDocument,
} from "../api/schema.ts";
import { words as topicWords } from "../circles/topics/texts.ts";
import { gistOf } from "../opinions/gist.ts";
import { words as opinions } from "../opinions/words.ts";
import { texts } from "../texts/texts.ts";
import { words } from "./texts.ts";
import { type LegendEntry, type Topic, type Tree, treeOf } from "./tree.ts";

export interface VotedPosts {
  /** By the key of their topic. */
  facets: ReadonlyMap<string, readonly FacetDocument[]>;
  contributions: readonly ContributionDocument[];
}

type Listed = Omit<Topic, "children">;

const ROOT = "circle";
const OTHERS = "others";
const TOPIC = "topic ";
const DIM = 0.08;
const MOST_NAMED = 4;
const MOST_ON_ONE_SIDE = 4;

export function consensusTree(
  name: string,
  map: CircleMapDocument,
  voted: VotedPosts | null,
): Tree {
  const most = Math.max(...map.topics.map(({ people }) => people));
  const labels = new Map(map.topics.map(({ key, label }) => [key, label]));
  const linked = (key: string) =>
    map.links.flatMap(({ ends }) =>
      ends.includes(key) ? (labels.get(ends.find((each) => each !== key) ?? "") ?? []) : [],
    );
  const groups = (map.groups ?? []).map(({ label, topics }) => ({
    key: `group ${topics[0]}`,
    label,
    parent: ROOT,
    light: DIM,
    detail: topicWords.similarTopics,
    topics,
  }));
  const groupOf = (key: string) => groups.find(({ topics }) => topics.includes(key))?.key;
  const topics = map.topics.map(
    (topic): Listed => ({
      key: treeKey(topic.key),
      label: (voted === null && topic.titles?.join(" · ")) || topic.label,
      parent: topic.parent === null ? (groupOf(topic.key) ?? ROOT) : treeKey(topic.parent),
      light: (0.8 * topic.people) / most,
      detail: holdersOf(topic),
      remark: remarkOf(linked(topic.key)),
      isHollow: !topic.mine && topic.notes.length === 0,
    }),
  );
  // The largest branches come first, so taking turns balances the sides.
  const branches: Listed[] = [...groups, ...topics];
  const tops = branches.filter(({ parent }) => parent === ROOT);
  if (tops.length > MOST_ON_ONE_SIDE) {
    for (const [at, top] of tops.entries()) {
      top.side = at % 2 === 0 ? "right" : "left";
    }
  }
  const links = map.links.map(({ ends: [from = "", to = ""] }) => ({
    from: treeKey(from),
    to: treeKey(to),
    label: null,
    isMutual: true,
  }));
  const samples: (LegendEntry["sample"] | false)[] = [
    topics.some(({ isHollow }) => !isHollow) && "filled",
    topics.some(({ isHollow }) => isHollow) && "hollow",
    links.length > 0 && "link",
  ];
  const root = { key: ROOT, label: name, parent: null, light: 0.5 };
  return {
    ...treeOf([root, ...branches, ...(voted ? leavesOf(labels, voted) : [])], links),
    legend: samples.flatMap((sample) =>
      sample ? { sample, text: topicWords.legend[sample] } : [],
    ),
  };
}

function holdersOf({ holders, mine, notes }: PlacedTopicDocument): string {
  const own = mine ? [texts.circles.you] : notes.length > 0 ? [topicWords.youUnposted] : [];
  const names = [...own, ...holders.map(shownText)];
  const named = names.length > MOST_NAMED ? names.slice(0, MOST_NAMED - 1) : names;
  const rest = names.length - named.length;
  return `${named.join(", ")}${rest > 0 ? ` +${rest}` : ""}`;
}

function remarkOf(linked: readonly string[]): string {
  return linked.length > 0 ? `${topicWords.linkedWith} ${linked.join(", ")}` : "";
}

/** Only a text has votes beside it, and they are the votes on that text. A post does not repeat its parent's title. */
function leavesOf(topics: ReadonlyMap<string, string>, voted: VotedPosts): Listed[] {
  const listed: Listed[] = [];
  const facetOf = new Map<string, { key: string; label: string }>();
  for (const [topic, facets] of [...voted.facets].filter(([key]) => topics.has(key))) {
    const named = facets.filter(({ label }) => label.text !== topics.get(topic));
    for (const { label, people, members } of named) {
      const [key, parent] = [`facet ${label.id}`, treeKey(topic)];
      listed.push({ key, label: label.text, parent, light: 0.3, detail: words.talk(people) });
      for (const id of members) {
        facetOf.set(id, { key, label: label.text });
      }
    }
  }
  const posts = voted.contributions.map((post) => {
    const { id, text, consensus, votes, divided } = post;
    const topic = consensus !== null && topics.has(consensus) ? treeKey(consensus) : OTHERS;
    const count = `${opinions.votes(votes ?? { affirm: 0, dissent: 0, passed: 0 })} (${opinions.results.members})`;
    const detail = divided ? `${count} ${opinions.divided}` : count;
    const parent = facetOf.get(id) ?? { key: topic, label: topics.get(consensus ?? "") };
    const label = text.toLowerCase() === parent.label?.toLowerCase() ? gistOf(post) : text;
    return { key: id, label, parent: parent.key, light: DIM, detail };
  });
  if (posts.some(({ parent }) => parent === OTHERS)) {
    listed.push({ key: OTHERS, label: words.otherTexts, parent: ROOT, light: DIM });
  }
  return [...listed, ...posts];
}

/** Returns the key that a consensus node has in the tree. */
export function treeKey(key: string): string {
  return TOPIC + key;
}

/** Returns the key of the first consensus node among some keys of the tree. */
export function consensusKey(keys: readonly string[]): string | undefined {
  return keys.find((key) => key.startsWith(TOPIC))?.slice(TOPIC.length);
}
