// What is new in a circle, in one sentence.

import type { ComponentType } from "preact";
import type { CircleDocument, ConsensusDocument } from "../api/schema.ts";
import { Headline } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { isSplit } from "./minds.ts";
import { words } from "./topics/texts.ts";

interface NewsProps {
  circle: CircleDocument;
  /** Null until the daemon has worked them out. */
  nodes: readonly ConsensusDocument[] | null;
  Line?: ComponentType<{ children: string; more: string }>;
}

/** For a circle whose headline is its question. */
export function PlainLine({ children, more }: { children: string; more: string }) {
  return <p class="soft">{children} {more}</p>;
}

export function News({ circle, nodes, Line = Headline }: NewsProps) {
  const { news } = words;
  const { members, contributions, consensus } = circle.counts;
  if (circle.state !== "active") {
    return <Line more={news.goneMore}>{circle.state === "left" ? news.left : news.removed}</Line>;
  }
  if (nodes === null || (circle.connecting && contributions === 0)) {
    return <Line more={texts.common.loading}>{circle.name}</Line>;
  }
  if (nodes.length > 0) {
    const split = nodes.filter(isSplit).length;
    const ofVotes = circle.counts.votes === 0 ? news.noVote : news.notSplit;
    const unsplit = circle.question ? ofVotes : "";
    const count = Math.max(nodes.length, consensus ?? 0);
    return <Line more={split > 0 ? news.split(split) : unsplit}>{news.resonate(count, members)}</Line>;
  }
  if (members === 1) {
    return <Line more={news.aloneMore}>{news.alone}</Line>;
  }
  return <Line more={members === 2 && !circle.question ? news.pairMore : news.quietMore}>{contributions === 0 ? news.silent : news.quiet}</Line>;
}
