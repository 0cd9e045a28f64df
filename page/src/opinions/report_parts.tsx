// What a report looks like, for members and for guests. It imports neither client nor texts.

import type { ComponentChildren } from "preact";
import type { StanceCount } from "../api/schema.ts";
import type { GuestTexts } from "../texts/en.ts";

export type ReportWords = GuestTexts["report"];

export function groupName(at: number): string {
  return "ABCDE".charAt(at);
}

interface ReportListProps {
  title: readonly string[];
  empty: string;
  children: ComponentChildren[];
}

export function ReportList({ title: [name, meaning], empty, children }: ReportListProps) {
  return (
    <section>
      <h2 class="kind">{name}</h2>
      <p class="faint">{meaning}</p>
      {children.length === 0 ? <p>{empty}</p> : <ul class="circle-said-by">{children}</ul>}
    </section>
  );
}

interface VoteBarProps {
  name: string;
  votes: StanceCount;
  inWords: (votes: StanceCount) => string;
}

export function VoteBar({ name, votes, inWords }: VoteBarProps) {
  return (
    <small class="opinion-bar">
      <span>{name}</span>
      <span aria-hidden="true">
        <i style={{ flexGrow: votes.affirm }} />
        <i style={{ flexGrow: votes.passed }} />
        <i style={{ flexGrow: votes.dissent }} />
      </span>
      <span>{inWords(votes)}</span>
    </small>
  );
}
