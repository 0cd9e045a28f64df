// The texts of spaces, and how a space and its readers are named.

import { texts } from "../texts/texts.ts";
import type { Space } from "./current.ts";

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
