// Hits of a search, each with the place where it has the words.

import type { SearchHit } from "../api/schema.ts";
import { type NodeRef, type VaultNode, referenceTo } from "../api/space.ts";
import { Ember } from "../shell/ember.tsx";
import { SharedSign } from "../shell/pieces.tsx";
import { nameOf, readable } from "../shell/reading.ts";
import { type Place, addressIn } from "../shell/route.ts";
import { pathInVault } from "../api/spaces.ts";
import { partsOf } from "../shell/marks.ts";
import { finding } from "./texts.ts";

const OF_PASSAGE = 60; // characters by which its place is found

export type VaultHit = SearchHit & { node: VaultNode };

export function addressOfHit(hit: VaultHit, words: string): string {
  return addressIn(hit.node.space, ...placeOfHit(hit, words));
}

/** Returns where a hit opens: at the words or at its passage, unless its title has them. */
export function placeOfHit({ node, found_in, location, passage }: SearchHit, words: string): Place {
  if (location?.page ?? location?.line) {
    return ["thought", node.key, location.page ? `#page=${location.page}` : `:${location.line}:${location.text}`];
  }
  const sought = found_in === "text" ? words : found_in === "label" ? "" : passage?.text.trim().split("\n")[0]?.slice(0, OF_PASSAGE);
  return sought ? ["thought", node.key, `?${sought}`] : ["thought", node.key];
}

/** Whether a hit has all words. */
export function hasAllWords({ has_all_words }: SearchHit): boolean {
  return has_all_words;
}

/** Whether a hit is only a name that links have. */
export function isUnwritten({ node }: SearchHit): boolean {
  return node.type === "placeholder" && !node.body;
}

/** Returns the id of the element of a hit. */
export function idOfHit({ node }: { node: NodeRef }): string {
  return `hit-${encodeURIComponent(referenceTo(node))}`;
}

/** Returns the folder of a hit's file; empty if it has none. */
export function folderOf({ node: { source, space } }: { node: VaultNode }): string {
  return pathInVault(space, `${source?.name}/${source?.item}`).split("/").slice(1, -1).join("/");
}

interface HitListProps {
  hits: readonly VaultHit[];
  words: string;
  /** The id of what Enter would do. */
  chosen: string | undefined;
  idOf?: (hit: VaultHit) => string;
}

export function HitList({ hits, words, chosen, idOf = idOfHit }: HitListProps) {
  return (
    <ul>
      {hits.map((hit) => {
        const { node, highlight, found_in, location, passage } = hit;
        const isInTitle = found_in === "label" && !highlight?.startsWith("…") && node.label === nameOf(node);
        const id = idOf(hit);
        return (
          <li key={`${node.space} ${node.key}`}>
            <a
              id={id}
              class="thought-line say-hit"
              href={addressOfHit(hit, words)}
              aria-current={id === chosen}
            >
              <Ember atp={node.energy.atp} />
              <span class="said" dir="auto">
                {isInTitle ? <Marked highlight={highlight ?? ""} /> : nameOf(node)}
              </span>
              <small class="say-folder" dir="auto">
                {isUnwritten(hit) ? finding.unwritten : folderOf(hit)}
                <SharedSign node={node} />
              </small>
              {highlight && (found_in !== "label" || readable(node.label) !== nameOf(node)) && (
                <small class="say-excerpt" dir="auto">
                  {location?.page && `${finding.page(location.page)} · `}
                  <Marked highlight={highlight} />
                </small>
              )}
              {!highlight && passage && (
                <small class="say-excerpt" dir="auto">
                  {readable(passage.plain ?? "")}
                </small>
              )}
            </a>
          </li>
        );
      })}
    </ul>
  );
}

function Marked({ highlight }: { highlight: string }) {
  return <>{partsOf(highlight).map((part, at) => (at % 2 ? <mark key={at}>{part}</mark> : part))}</>;
}
