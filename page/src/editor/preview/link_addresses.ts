// The addresses of the links in a text, for the browser's tabs and its context menu.

import type { NodeRef } from "../../api/space.ts";
import { addressIn, addressTo } from "../../shell/route.ts";
import type { Target } from "./addresses.ts";
import { partsOf } from "./targets.ts";

/** Begins the place in a note that means: follow the link with this target. */
export const FOLLOW = ">";

/**
 * Returns the address of a link in the note `from`. `meant` is the note that it leads to.
 *
 * If that is unknown or missing, the address names `from` and the link, which the new tab follows.
 */
export function addressOfLink(
  { target, isWeb }: Target,
  from: NodeRef,
  meant?: NodeRef | null,
): string {
  if (isWeb) {
    return target;
  }
  const [name, at] = partsOf(target);
  const tag = tagOf(name);
  if (tag !== undefined) {
    return addressTo("tag", tag);
  }
  const to = name === "" ? from : meant;
  return to ? addressOfNote(to, at) : addressOfNote(from, FOLLOW + target);
}

export function tagOf(name: string): string | undefined {
  return /^tag:([^|]+)/.exec(name)?.[1];
}

function addressOfNote({ space, key }: NodeRef, at: string): string {
  return addressIn(space, "thought", key, ...(at === "" ? [] : [at]));
}
