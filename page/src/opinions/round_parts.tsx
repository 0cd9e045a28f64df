// What a round looks like, for members and for guests. It imports neither client nor texts.

import type { ComponentChildren, ComponentType } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Stance } from "../api/schema.ts";

const STANCES: readonly Stance[] = ["affirm", "dissent", "pass"];
const DOUBLE_TAP_MS = 400;

interface RoundTextProps {
  name: string;
  left: string | false;
  text: string | undefined;
  /** What is said if there is no text. */
  instead: string | false;
  /** What the post says below its title. */
  body?: ComponentChildren;
  children: ComponentChildren;
}

export function RoundText({ name, left, text, instead, body, children }: RoundTextProps) {
  return (
    <section class="opinion-round" aria-label={name}>
      <p class="kind">{left}</p>
      <blockquote dir="auto" aria-live="polite">
        {text ?? (instead && <span class="faint">{instead}</span>)}
      </blockquote>
      {body}
      {children}
    </section>
  );
}

export interface StanceButtonProps {
  isPressed?: boolean;
  onClick: () => unknown;
  children: ComponentChildren;
}

interface StanceButtonsProps {
  text: string;
  /** Tells apart posts of one title. */
  id?: string;
  names: Record<Stance, string>;
  /** This person's vote, where it is shown. */
  given: Stance | null | undefined;
  Button: ComponentType<StanceButtonProps>;
  onAnswer: (stance: Stance) => unknown;
}

export function StanceButtons({
  text,
  id = text,
  names,
  given,
  Button,
  onAnswer,
}: StanceButtonsProps) {
  // The second tap of a double tap must not answer the next text, unread.
  const [settled, setSettled] = useState(id);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(id), DOUBLE_TAP_MS);
    return () => clearTimeout(timer);
  }, [id]);
  const isNew = settled !== id;
  return (
    // biome-ignore lint/a11y/useSemanticElements: these are buttons, not the fields of a form
    <div class="circle-vote" role="group" aria-label={text} aria-disabled={isNew}>
      {STANCES.map((stance) => (
        <Button
          key={stance}
          {...(given !== undefined && { isPressed: stance === given })}
          onClick={() => isNew || onAnswer(stance)}
        >
          {names[stance]}
        </Button>
      ))}
    </div>
  );
}
