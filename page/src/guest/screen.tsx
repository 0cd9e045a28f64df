// The guest page: the question, the links to its parts, and the open part.

import { Description } from "../opinions/description.tsx";
import { CodeForm } from "./code_form.tsx";
import type { Guest } from "./guest.ts";
import { OwnVotes } from "./own_votes.tsx";
import { Button, reasonOf } from "./pieces.tsx";
import { Propose } from "./propose.tsx";
import type { RelayProblem } from "./relay.ts";
import { LaterReport } from "./report_loading.tsx";
import { Round } from "./round.tsx";
import { SendingState } from "./sending_state.tsx";
import { words } from "./words.ts";

const LONG_QUESTION = 70; // characters; in large type, more would push the answers off the screen

interface GuestPageProps {
  guest: Guest | null;
  /** Why the round could not be fetched. */
  problem: RelayProblem | null;
  onRetry: () => void;
}

export function GuestPage({ guest, problem, onRetry }: GuestPageProps) {
  if (guest === null && problem === null) {
    return <p class="guest faint">{words.loading}</p>;
  }
  if (guest === null) {
    const isUnknown = problem?.code === "unknown";
    return (
      <main class="guest guest-absent">
        <h1>{isUnknown ? words.unknown : words.notLoaded}</h1>
        <p class="soft">{isUnknown ? words.unknownMeans : reasonOf(problem?.code ?? "offline")}</p>
        <Button onClick={onRetry}>{words.again}</Button>
      </main>
    );
  }
  const { name, question, description, is_open, is_report_public } = guest.round;
  const count = guest.votes().filter(({ stance }) => stance !== null).length;
  const canVote = is_open && !guest.needsCode;
  const parts = [
    { hash: "#vote", title: words.vote, isLinked: true },
    { hash: "#votes", title: words.own.title(count), isLinked: true },
    { hash: "#propose", title: words.propose.title, isLinked: canVote },
    { hash: "#report", title: words.toReport, isLinked: is_report_public },
  ];
  const open = parts.find(({ hash }) => hash === location.hash)?.hash ?? "#vote";
  return (
    <main class="guest">
      <header>
        {question && (
          <p class="kind kind-others" dir="auto">
            {name}
          </p>
        )}
        <h1 class={question.length > LONG_QUESTION ? "guest-long" : undefined} dir="auto">
          {question || name}
        </h1>
        <Description text={description} words={words} />
      </header>
      <nav class="parts" aria-label={words.parts}>
        {parts
          .filter(({ isLinked }) => isLinked)
          .map(({ hash, title }) => (
            <a key={hash} href={hash} aria-current={hash === open ? "page" : undefined}>
              {title}
            </a>
          ))}
      </nav>
      {guest.storage.isRefused && <p class="guest-note">{words.noStorage}</p>}
      {guest.codeRefusal === "has_code" && <p class="guest-note">{words.code.hasCode}</p>}
      <Part guest={guest} hash={open} />
      {open !== "#report" && <SendingState guest={guest} problem={problem} onRetry={onRetry} />}
    </main>
  );
}

function Part({ guest, hash }: { guest: Guest; hash: string }) {
  if (hash === "#report") {
    return <LaterReport guest={guest} />;
  }
  if (hash === "#votes") {
    return <OwnVotes guest={guest} />;
  }
  if (!guest.round.is_open) {
    return (
      <section>
        <h2>{words.closed}</h2>
        <p class="soft">{words.closedMeans}</p>
        {guest.round.is_report_public && <a href="#report">{words.seeReport}</a>}
      </section>
    );
  }
  if (guest.needsCode) {
    return <CodeForm key={guest.offeredCode} guest={guest} />;
  }
  return hash === "#propose" ? <Propose guest={guest} /> : <Round guest={guest} />;
}
