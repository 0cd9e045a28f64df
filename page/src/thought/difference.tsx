// Two versions of a note in one text, scrolled to their first difference.

import { useLayoutEffect, useRef } from "preact/hooks";
import type { DiffDocument, DiffPart } from "../api/schema.ts";
import { readable } from "../shell/reading.ts";

export function Difference({ of: diff }: { of: DiffDocument | null }) {
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(
    () => box.current?.querySelector("del, ins")?.scrollIntoView({ block: "center" }),
    [diff === null],
  );
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it
    <article ref={box} class="past-version" tabIndex={0}>
      {diff && (
        <>
          <h3 dir="auto">{marked(diff.label)}</h3>
          <p class="past-properties">{marked(diff.properties)}</p>
          <p class="past-text" dir="auto">
            {marked(diff.body)}
          </p>
        </>
      )}
    </article>
  );
}

function marked(parts: readonly DiffPart[]) {
  return parts.map(({ kind, text }, index) => {
    const Mark = ({ same: "span", removed: "del", added: "ins" } as const)[kind];
    return <Mark key={index}>{readable(text)}</Mark>;
  });
}
