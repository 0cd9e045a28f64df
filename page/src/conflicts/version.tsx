// One version of a conflicting text, with marks on the words that differ from the other version.

import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { wordSplices } from "../editor/word_splices.ts";

const trimmed = (text: string) => text.replace(/^\n+/, "").trimEnd();

function marked(text: string, other: string) {
  let end = 0;
  const parts = wordSplices(text, other).flatMap(({ from, to }) => {
    const same = text.slice(end, from);
    end = to;
    return [same, from < to && <mark key={from}>{text.slice(from, to)}</mark>];
  });
  return [...parts, text.slice(end)];
}

export function Version({ text, other }: { text: string; other: string }) {
  const quote = useRef<HTMLQuoteElement>(null);
  const parts = useMemo(() => marked(trimmed(text), trimmed(other)), [text, other]);
  useLayoutEffect(() => {
    const firstMark = quote.current?.querySelector("mark")?.offsetTop ?? 0;
    quote.current?.scrollTo(0, firstMark - quote.current.clientHeight / 2);
  }, [parts]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard
    <blockquote ref={quote} dir="auto" tabIndex={0}>
      {parts}
    </blockquote>
  );
}
