// The texts of spaces, and how a space and its readers are named.

import type { SpaceId } from "../api/space.ts";
import { hasShared, type Space, spaceWith } from "../api/spaces.ts";
import { texts } from "../texts/texts.ts";

const SHOWN_OF_ID = 6;

export const words = texts.spaces;

export function nameOfSpace({ personal, name, id, closed }: Space): string {
  if (closed) {
    return words.closedName(id.slice(0, SHOWN_OF_ID)); // its name is in its store
  }
  return personal ? words.personal : name || id;
}

/** Returns who can read a space. Beyond `most` names, the other members are counted. */
export function readersOf({ members }: Space, most = Number.POSITIVE_INFINITY): string {
  const others = members.filter(({ is_me: isMe }) => !isMe).map(({ name }) => name);
  if (others.length === 0) {
    return words.onlyYou;
  }
  const named =
    others.length > most + 1
      ? [...others.slice(0, most), words.others(others.length - most)]
      : others;
  return words.canRead(new Intl.ListFormat(texts.language).format([words.you, ...named]));
}

export function roleName(role: string | null): string {
  return words.roles[role ?? ""]?.name ?? role ?? "";
}

/** Returns the name of the space that `idOf` names. */
export function spaceName(id: SpaceId): string {
  const space = spaceWith(id);
  return space ? nameOfSpace(space) : (id ?? words.personal);
}

/** Returns a sentence on who can read a new note. It is empty if nothing is shared. */
export function readersOfNew(space: SpaceId): string {
  const { inVault, inSpace } = texts.arrange;
  return space !== null ? inSpace(spaceName(space)) : hasShared.value ? inVault : "";
}
