// The text of a post in a list: its first lines, and a button for the rest.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { attempt } from "../shell/notice.tsx";
import { onDemand } from "../shell/on_demand.tsx";
import { addStyles } from "../shell/styles.ts";
import { texts } from "../texts/texts.ts";
import styles from "./reading.css" with { type: "text" };

addStyles(styles);

const PLACEHOLDER_LENGTH = 300;
const LAST_MARGIN = 8; // pixels below the last block, which may be cut off

export const PostMarkdown = onDemand(
  async () => (await import("./post_markdown.tsx")).PostMarkdown,
);

interface PostTextProps {
  text: string;
  /** Whether it is rendered only when it comes near the visible part of its dialog. */
  isLazy?: boolean;
  /** Fetches the whole note, which replaces the text while it is expanded. */
  loadWhole?: (() => Promise<WholeNote>) | undefined;
  onToggle?: () => void;
}

interface WholeNote {
  text: string | null;
  links: Record<string, string>;
}

export function PostText({ text, isLazy = false, loadWhole, onToggle }: PostTextProps) {
  const frame = useRef<HTMLDivElement>(null);
  const [isCut, setCut] = useState(false);
  const [expanded, setExpanded] = useState<Partial<WholeNote> | null>(null);
  useLayoutEffect(() => {
    const outer = frame.current as HTMLElement;
    // Reading `scrollHeight` here would lay out a long list once for each of its texts.
    const heights = { frame: 0, text: 0 };
    const observer = new ResizeObserver((entries) => {
      for (const { target, contentRect } of entries) {
        heights[target === outer ? "frame" : "text"] = contentRect.height;
      }
      setCut(heights.text > heights.frame + LAST_MARGIN);
    });
    observer.observe(outer);
    observer.observe(outer.firstElementChild as Element);
    return () => observer.disconnect();
  }, []);
  // A preview has hundreds of texts, whose formulas would take seconds to lay out.
  const [isNear, setNear] = useState(!isLazy);
  useLayoutEffect(() => {
    const outer = frame.current as HTMLElement;
    const observer = new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && setNear(true),
      { root: outer.closest("dialog"), rootMargin: "100%" },
    );
    observer.observe(outer);
    return () => observer.disconnect();
  }, []);
  const toggle = async () => {
    setExpanded(expanded ? null : ((await loadWhole?.()) ?? {}));
    setCut(expanded !== null); // the button keeps the focus until the text is measured
    onToggle?.();
    requestAnimationFrame(() => frame.current?.closest("li")?.scrollIntoView({ block: "nearest" }));
  };
  return (
    <>
      <div ref={frame} class={`post-text ${expanded ? "is-expanded" : isCut ? "is-cut" : ""}`}>
        <div class={expanded?.text ? "is-whole" : ""}>
          {isNear ? (
            <PostMarkdown text={(loadWhole && expanded?.text) || text} links={expanded?.links} />
          ) : (
            text.slice(0, PLACEHOLDER_LENGTH)
          )}
        </div>
      </div>
      {(isCut || expanded || loadWhole) && (
        <button
          type="button"
          class="button button-text post-more"
          aria-expanded={expanded !== null}
          onClick={() => attempt(toggle)}
        >
          {expanded
            ? texts.topics.readLess
            : loadWhole
              ? texts.topics.readWhole
              : texts.topics.readMore}
        </button>
      )}
    </>
  );
}
