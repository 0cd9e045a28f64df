// Small pieces of the guest page. Those of `shell/` would bring the daemon's client with them.

import type { Stance } from "../api/schema.ts";
import { type StanceButtonProps, StanceButtons } from "../opinions/round_parts.tsx";
import type { Guest } from "./guest.ts";
import type { RoundEntry } from "./relay.ts";
import { words } from "./words.ts";

export function Button(props: StanceButtonProps & { kind?: "quiet" | "text" }) {
  const { kind = "quiet", isPressed, onClick, children } = props;
  return (
    <button
      type="button"
      class={`button button-${kind}`}
      aria-pressed={isPressed}
      onClick={onClick}
    >
      {children}
    </button>
  );
}

interface AnswersProps {
  guest: Guest;
  of: RoundEntry;
  given?: Stance | null;
}

export function Answers({ guest, of, given }: AnswersProps) {
  return (
    <StanceButtons
      text={of.text}
      names={words.stances}
      given={given}
      Button={Button}
      onAnswer={(stance) => stance !== given && guest.vote([of], stance)}
    />
  );
}

/** Returns why the relay has not done something, by its code. */
export function reasonOf(code: string): string {
  const reasons: Partial<Record<string, string>> = words.reasons;
  return reasons[code] ?? words.reasons.invalid;
}
