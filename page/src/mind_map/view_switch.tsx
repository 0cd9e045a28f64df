// The switch between the text of a note and its mind map.

import { useLayoutEffect } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { NodeDocument } from "../api/schema.ts";
import type { NodeRef } from "../api/space.ts";
import { useReading } from "../api/use_answer.ts";
import { goInstead, place } from "../shell/route.ts";
import { rememberedView, rememberView } from "./remembered_views.ts";
import { words } from "./texts.ts";

export function ViewSwitch({ of: { space, key }, isMap }: { of: NodeRef; isMap: boolean }) {
  const choice = (name: string, showsMap: boolean) => (
    <button
      type="button"
      aria-label={words.viewAs(name)}
      aria-pressed={isMap === showsMap}
      onClick={() => {
        rememberView({ space, key }, { isMap: showsMap });
        goInstead(space, showsMap ? "mind-map" : "thought", key);
      }}
    >
      {name}
    </button>
  );
  return (
    <span class="mind-map-switch">
      {choice(words.text, false)}
      {choice(words.mindMap, true)}
    </span>
  );
}

/** Goes from the text of a note to its map, if it is one or was last seen as one. Returns whether. */
export function useMapInstead(
  { space, key }: NodeRef,
  at: string,
  node: NodeDocument | null,
): boolean {
  const { isMap } = rememberedView({ space, key });
  const wantsText = at !== "" && !at.startsWith("?");
  const isNote = node?.type !== "topic" && node?.source?.item.endsWith(".md");
  const mustAsk = node?.key === key && !isNote && !wantsText && isMap === undefined;
  const { value } = useReading(`${key} ${mustAsk}`, async (signal) =>
    mustAsk ? ask("GET /v1/mind-maps/{key}/topics", { space, path: { key }, signal }) : null,
  );
  const isCentre = mustAsk && value !== null && value.keys.length > 0 && !value.is_subtopic;
  const isLeaving = !wantsText && (isMap ?? isCentre) && place.value[0] === "thought";
  useLayoutEffect(() => {
    if (isLeaving) {
      goInstead(space, "mind-map", key);
    }
  }, [isLeaving, key]);
  return isLeaving;
}
