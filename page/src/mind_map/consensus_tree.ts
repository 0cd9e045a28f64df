// Arranges the consensus of a circle as a tree: topics, their facets, and texts.

import type { ConsensusDocument, ContributionDocument, FacetDocument } from "../api/schema.ts";
import { words as opinions } from "../opinions/words.ts";
import { words } from "./texts.ts";
import { type Topic, type Tree, treeOf } from "./tree.ts";

export interface CircleConsensus {
  name: string;
  topics: readonly (ConsensusDocument & { facets?: readonly FacetDocument[] })[];
  contributions: readonly ContributionDocument[];
}

const ROOT = "circle";
const OTHERS = "others";
const TOPIC = "topic ";
const DIM = 0.08;

/** Only a text has votes beside it, and they are the votes on that text. */
export function consensusTree({ name, topics, contributions }: CircleConsensus): Tree {
  const listed: Omit<Topic, "children">[] = [{ key: ROOT, label: name, parent: null, light: 0.5 }];
  const facetOf = new Map<string, string>();
  for (const { key, label, contributor_count, resonance_score, facets = [] } of topics) {
    const [parent, light] = [TOPIC + key, resonance_score];
    listed.push({ key: parent, label, parent: ROOT, light, detail: words.talk(contributor_count) });
    for (const { label, people, members } of facets) {
      const key = `facet ${label.id}`;
      listed.push({ key, label: label.text, parent, light: light / 2, detail: words.talk(people) });
      for (const id of members) {
        facetOf.set(id, key);
      }
    }
  }
  const known = new Set(topics.map(({ key }) => key));
  const texts = contributions.map(({ id, text, consensus, votes, divided }) => {
    const topic = consensus !== null && known.has(consensus) ? TOPIC + consensus : OTHERS;
    const count = `${opinions.votes(votes ?? { affirm: 0, dissent: 0, passed: 0 })} (${opinions.results.members})`;
    const detail = divided ? `${count} ${opinions.divided}` : count;
    return { key: id, label: text, parent: facetOf.get(id) ?? topic, light: DIM, detail };
  });
  if (texts.some(({ parent }) => parent === OTHERS)) {
    listed.push({ key: OTHERS, label: words.otherTexts, parent: ROOT, light: DIM });
  }
  return treeOf([...listed, ...texts]);
}

/** Returns the key of the consensus node among the keys of some topics of the tree. */
export function consensusKey(keys: readonly string[]): string | undefined {
  return keys.find((key) => key.startsWith(TOPIC))?.slice(TOPIC.length);
}
