// Makes one search of the searches in the spaces of a vault.

import { isWithin } from "../actions/paths.ts";
import type { SearchHit, SharedVaultFolder } from "../api/schema.ts";
import { isSameTitle } from "../shell/marks.ts";
import { nameOf } from "../shell/reading.ts";
import { hasAllWords, isUnwritten } from "./hit_list.tsx";

/** Scores of two spaces cannot be compared, so equally good kinds of hits take turns. */
export function mergedHits<Hit extends SearchHit>(lists: Hit[][], words: string): Hit[] {
  if (lists.filter((hits) => hits.length > 0).length < 2) {
    return lists.flat();
  }
  const written = lists.flat().filter((hit) => !isUnwritten(hit));
  const isNamed = ({ node }: Hit, name: string) => isSameTitle(nameOf(node), name);
  // A link to a note of another space has a placeholder in its own.
  const standsIn = (hit: Hit) =>
    isUnwritten(hit) && written.some((each) => isNamed(each, hit.node.label));
  const grade = (hit: Hit) =>
    isNamed(hit, words) ? 3 : Number(hasAllWords(hit)) * (hit.found_in === "label" ? 2 : 1);
  return lists
    .flatMap((hits) => hits.filter((hit) => !standsIn(hit)).map((hit, rank) => ({ hit, rank })))
    .sort((one, other) => grade(other.hit) - grade(one.hit) || one.rank - other.rank)
    .map(({ hit }) => hit);
}

/** Translates a folder of the vault for the space with these shared folders; null if it is outside them. */
export function folderInSpace(folder: string, shared: readonly SharedVaultFolder[]): string | null {
  const wanted = folder.trim().replace(/^\/+|\/+$/g, "");
  if (wanted === "" || shared.length === 0) {
    return folder;
  }
  const top = shared
    .map(({ path }) => path.slice(path.indexOf("/") + 1))
    .find((path) => isWithin(path, wanted) || isWithin(wanted, path));
  return top === undefined ? null : wanted.slice(top.length + 1);
}
