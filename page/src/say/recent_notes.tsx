// What the search offers before anything is typed.

import { abilities } from "../api/abilities.ts";
import { ask } from "../api/client.ts";
import { nameInSpace, referenceTo, type VaultNode } from "../api/space.ts";
import { readNode } from "../api/use_answer.ts";
import { inVault, readVaultNodes, useVault } from "../api/whole_vault.ts";
import { hashOf } from "../shell/address.ts";
import { Ember } from "../shell/ember.tsx";
import { shows, visits } from "../shell/panes.ts";
import { SharedSign } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { addressIn } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { folderOf, idOfHit } from "./hit_list.tsx";
import { recentHashes } from "./recent.ts";

const SHOWN = 8;
const CHANGED = { order: "updated", written: true, subtopics: false, limit: SHOWN + 1 } as const;

/** Returns the notes that were opened last, then those that changed last, without the open one. */
export async function findRecent(signal?: AbortSignal): Promise<VaultNode[]> {
  const visited = recentHashes();
  const hashes = [...new Set(visited.map((each) => each.replace(/-.*/, "")))];
  const readOpened = async (space: string | null) => {
    const { items } = await ask("POST /v1/nodes/read", { body: { hashes }, space, signal });
    return items.map(({ key }) => ({ key, space, name: nameInSpace(hashOf(key), space) }));
  };
  const [found, changed] = await Promise.all([
    inVault(readOpened),
    readVaultNodes(CHANGED, signal),
  ]);
  const opened = visited.flatMap((each) => found.filter(({ name }) => name === each));
  const known = new Map(changed.map((node) => [referenceTo(node), node]));
  const notes = new Map([...opened, ...changed].map((note) => [referenceTo(note), note]));
  const others = [...notes].filter(([, note]) => !shows(visits.main.value, note)).slice(0, SHOWN);
  // Only the whole node has its folder, which tells notes of one name apart.
  return Promise.all(
    others.map(([reference, note]) => known.get(reference) ?? readNode(note, signal)),
  );
}

/** A phone has none: there the field is for writing, and its buttons must stay above the keyboard. */
export function useRecent(): VaultNode[] {
  const find = async (signal: AbortSignal) => (abilities.hasQuickCapture ? [] : findRecent(signal));
  return useVault("recent", find).value ?? [];
}

interface RecentProps {
  nodes: readonly VaultNode[];
  /** The id of what Enter would open. */
  chosen: string | undefined;
}

export function RecentNotes({ nodes, chosen }: RecentProps) {
  return (
    <section aria-label={texts.home.recent}>
      <h2 class="kind">{texts.home.recent}</h2>
      <ul>
        {nodes.map((node) => (
          <li key={referenceTo(node)}>
            <a
              id={idOfHit({ node })}
              class="thought-line say-recent"
              href={addressIn(node.space, "thought", node.key)}
              aria-current={idOfHit({ node }) === chosen}
            >
              <Ember atp={node.energy.atp} />
              <span class="said" dir="auto">
                {nameOf(node)}
              </span>
              <small dir="auto">
                {folderOf({ node })}
                <SharedSign node={node} />
              </small>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
