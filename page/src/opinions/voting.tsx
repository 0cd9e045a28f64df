// The three answers to a text, and the count of the votes on it.

import { type Problem, ask } from "../api/client.ts";
import type { AskedText, Stance, StanceCount } from "../api/schema.ts";
import { PostMarkdown } from "../previews/post_text.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { StanceButtons } from "./round_parts.tsx";
import { words } from "./words.ts";

/** Votes on a contribution; null takes the vote back. */
export async function vote(circle: string, contribution: string, stance: Stance | null): Promise<void> {
  const { notice } = await ask("POST /v1/circles/{id}/votes", { path: { id: circle }, body: { contribution, vote: stance } });
  if (notice !== null) {
    tell(words.full);
  }
}

interface AnswersProps {
  circle: string;
  of: { id: string; text: string };
  /** This person's vote; pressing it again takes it back. */
  given?: Stance | null;
  onDone?: () => void;
  /** Called if its author has withdrawn or changed the text. */
  onGone?: () => void;
}

export function Answers({ circle, of: { id, text }, given, onDone, onGone }: AnswersProps) {
  const answer = async (stance: Stance) => {
    await vote(circle, id, stance === given ? null : stance).catch((problem: Problem) => {
      if (problem.status === 404) {
        onGone?.();
      }
      throw problem;
    });
    onDone?.();
  };
  return <StanceButtons id={id} text={text} names={words.stances} given={given} Button={Button} onAnswer={answer} />;
}

/** The text of a post, in full, because a vote is on all of it. */
export function VotedBody({ of: { body } }: { of: AskedText }) {
  return body ? (
    <div class="opinion-body">
      <PostMarkdown text={body} />
    </div>
  ) : null;
}

export function Count({ votes, divided }: { votes: StanceCount; divided: boolean }) {
  return (
    <>
      {words.votes(votes)} ({words.results.members}) {divided && <strong class="opinion-divided">{words.divided}</strong>}
    </>
  );
}
