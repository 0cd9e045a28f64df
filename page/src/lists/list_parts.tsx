// Links from list to list.

import { Parts } from "../shell/parts.tsx";
import { addressTo } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";

/** The lists of thoughts; the name is the second part of the address. */
export const KINDS = ["now", "today", "time", "trash"] as const;
export type Kind = (typeof KINDS)[number];

export function ListParts({ current }: { current: Kind }) {
  const lists = KINDS.filter((kind) => kind !== "trash").map((kind) => ({
    title: texts.alive.kinds[kind].name,
    href: addressTo("alive", kind),
    isOpen: kind === current,
  }));
  return <Parts name={texts.alive.lists} parts={lists} />;
}
