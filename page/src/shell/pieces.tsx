// Small pieces that all screens share.

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import type { Problem } from "../api/client.ts";
import type { NodeDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { isInVault, spaceWith } from "../api/spaces.ts";
import { texts } from "../texts/texts.ts";
import { Ember } from "./ember.tsx";
import { PartNotLoaded } from "./loading.ts";
import { useAttempt } from "./notice.tsx";
import { nameOf } from "./reading.ts";
import { addressIn } from "./route.ts";

interface ButtonProps {
  /**
   * `main` for the one thing to do here, `others` for what other people will see, `text` for
   * what is done rarely.
   */
  kind?: "main" | "others" | "quiet" | "text";
  disabled?: boolean;
  /** What a screen reader says, where the content is only a sign. */
  name?: string;
  /** For a choice that stays: whether it is made. */
  isPressed?: boolean;
  /** May ask the daemon. If this fails, a notice says why. */
  onClick: () => unknown;
  children: ComponentChildren;
}

export function Button({ kind = "quiet", disabled = false, name, isPressed, onClick, children }: ButtonProps) {
  const [isBusy, press] = useAttempt(onClick);
  return (
    <button
      type="button"
      class={`button button-${kind}`}
      disabled={disabled}
      aria-label={name}
      aria-busy={isBusy}
      aria-pressed={isPressed}
      onClick={press}
    >
      {children}
    </button>
  );
}

/** Begins a screen or a step of one: its news in large type. */
export function Headline({ children, more, as: Heading = "h1" }: { children: string; more?: string; as?: "h1" | "h2" }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (document.activeElement === document.body) {
      heading.current?.focus({ preventScroll: true }); // what had it has gone; so the news is read out
    }
  }, []);
  return (
    <Heading ref={heading} class="headline" tabIndex={-1}>
      <span dir="auto">{children}</span> {more && <span class="headline-more">{more}</span>}
    </Heading>
  );
}

/** What a list shows of a thought. */
export type ShortNode = Pick<NodeDocument, "key" | "label" | "energy" | "source">;

interface ThoughtLineProps {
  space: SpaceId;
  node: ShortNode;
  /** Where in its text it opens: `#Heading`, `#^block`, `?words`, or `!` for the end. */
  at?: string | undefined;
  screen?: string;
  children?: ComponentChildren;
}

/** A thought in a list: its light, its label as text, and what `children` add. */
export function ThoughtLine({ space, node, at, screen = "thought", children }: ThoughtLineProps) {
  return (
    <a class="thought-line" href={addressIn(space, screen, node.key, ...(at ? [at] : []))}>
      <Ember atp={node.energy.atp} />
      <span class="said" dir="auto">
        {nameOf(node)}
      </span>
      {children}
    </a>
  );
}

/** Marks a shared note in a list of the whole vault. Outside the vault, no folder tells its space. */
export function SharedSign({ node: { space } }: { node: { space: SpaceId } }) {
  return space && <span class="shared-sign"> {isInVault(space) ? texts.tree.shared : spaceWith(space)?.name}</span>;
}

/** Says what went wrong, and offers to try again. `NoticeLine` tells if the daemon is away, except on a phone. */
export function ErrorLine({ problem, onRetry }: { problem: Problem | null; onRetry?: () => void }) {
  if (problem === null || problem.status === 0) {
    return problem && abilities.canWorkOffline ? <p class="soft">{problem.message}</p> : null;
  }
  const [name, retry] = problem instanceof PartNotLoaded ? [texts.shell.reload, () => location.reload()] : [texts.common.again, onRetry];
  return (
    <p class="error-line" role="alert">
      {problem.message} {retry && <Button onClick={retry}>{name}</Button>}
    </p>
  );
}

/** Shows, at the foot of a screen, the commands that do the same. */
export function FromScript({ space = null, children }: { space?: SpaceId; children: string }) {
  return !abilities.hasCommandLine ? null : (
    <details class="from-script">
      <summary>{texts.common.script}</summary>
      <pre>{space === null ? children : children.replace(/^fractality (?!space )/gm, (start) => `${start}--space ${space} `)}</pre>
    </details>
  );
}
