// Puts the folders of shared spaces at their places in the tree of a vault.

import type { Arranged } from "../actions/arranging.ts";
import { isWithin, lastPart, parentOf, sourceOf } from "../actions/paths.ts";
import type { SharedVaultFolder, TreeEntry } from "../api/schema.ts";

export interface VaultEntry extends TreeEntry {
  /** The space that has what is below it; null for the personal one. */
  space: string | null;
  /** Whether it is the notes folder of a shared space. */
  isShared?: boolean;
  /** Whether it is in the tree only because a shared folder is below it. */
  isImplied?: boolean;
}

/** Returns the entries of a personal folder, with the shared folders in and below it. */
export function inPersonalFolder(
  entries: readonly TreeEntry[],
  below: string,
  shared: readonly SharedVaultFolder[],
): VaultEntry[] {
  const found: VaultEntry[] = entries.map((each) => ({ ...each, space: null }));
  const prefix = below && `${below}/`;
  for (const { space, source, path } of shared.filter((each) => each.path.startsWith(prefix))) {
    const next = prefix + sourceOf(path.slice(prefix.length));
    const at = found.findIndex((each) => each.key === null && !each.space && each.below === next);
    if (next === path) {
      // Personal notes are at a shared path only until they have been moved.
      if (found[at]?.is_empty) {
        found.splice(at, 1);
      }
      insert(found, { ...folder(lastPart(path), source), space, isShared: true });
    } else if (at < 0) {
      insert(found, { ...folder(lastPart(next), next), space: null, isImplied: true });
    }
  }
  return found;
}

/** Returns the folder of a note's path in the vault, such as `Camping/Soup`, if that is shared. */
export function sharedFolderOf(
  typed: string,
  shared: readonly SharedVaultFolder[],
): Arranged | undefined {
  return shared.flatMap(({ space, source, path }) => {
    const whole = `${sourceOf(path)}/${parentOf(typed)}`;
    return isWithin(whole, path)
      ? { space, key: null, path: source + whole.slice(path.length) }
      : [];
  })[0];
}

/** Returns the top of a shared space's tree: its folders that have no place in a vault. */
export function atTopOfSpace(
  entries: readonly TreeEntry[],
  space: string,
  shared: readonly SharedVaultFolder[],
): VaultEntry[] {
  const own = shared.filter((each) => each.space === space);
  return entries
    .filter(({ below }) => !own.some(({ source }) => isWithin(below, source)))
    .map((each) => ({ ...each, space }));
}

/** Returns a level of the tags of several spaces: each tag once, then the notes, both by name. */
export function withMergedTags(entries: readonly VaultEntry[]): VaultEntry[] {
  const isTag = ({ below }: VaultEntry) => below.startsWith("tag:");
  const tags = new Map<string, VaultEntry>();
  for (const tag of entries.filter(isTag)) {
    tags.set(tag.below, { ...tag, count: tag.count + (tags.get(tag.below)?.count ?? 0) });
  }
  return [[...tags.values()], entries.filter((each) => !isTag(each))].flatMap((part) =>
    part.sort((one, other) => one.name.localeCompare(other.name, [], { numeric: true })),
  );
}

function folder(name: string, below: string): TreeEntry {
  return { name, key: null, below, count: 0, is_empty: false };
}

/** Folders come first, by name. */
function insert(entries: VaultEntry[], added: VaultEntry): void {
  const at = entries.findIndex(
    ({ key, name }) => key !== null || name.localeCompare(added.name, [], { numeric: true }) > 0,
  );
  entries.splice(at < 0 ? entries.length : at, 0, added);
}
