// The form of one way to begin, with what all ways ask for.

import { type ComponentChildren, createContext } from "preact";
import { useContext, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Problem } from "../api/client.ts";
import type { NewcomerContent } from "../api/schema.ts";
import { Field, Labelled, PRIVATE } from "../shell/field.tsx";
import { Headline } from "../shell/pieces.tsx";
import { messageOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { setup } from "../api/setup.ts";
import { differs, NewPassphrase, NOTHING_TYPED, type Typed } from "./new_passphrase.tsx";
import { WORD_COUNT, wordsIn } from "./words.ts";

/** What a person wants for the new device, whatever the way. */
export type DeviceContent = Pick<NewcomerContent, "name" | "key_source" | "passphrase">;

/** The fields for the new device. They stay when the person goes from one way to another. */
export interface WishFields extends Typed {
  name?: string;
}

export const DeviceWishes = createContext<[WishFields, (wishes: WishFields) => void]>([NOTHING_TYPED, () => undefined]);

export function contentOf({ name, first }: WishFields): DeviceContent {
  return { ...(name === undefined ? {} : { name }), ...(first === "" ? {} : { passphrase: first, key_source: "passphrase" }) };
}

interface WayProps {
  title: string;
  more: string;
  /** The name of the button that begins the work. */
  action: string;
  canBegin?: boolean;
  /** Makes the device, with what the person wants for it. */
  onBegin: (wishes: DeviceContent) => Promise<unknown>;
  onBack: () => void;
  children: ComponentChildren;
}

/** Asks for one way, does it, and says meanwhile what is happening. */
export function Way({ title, more, action, canBegin = true, onBegin, onBack, children }: WayProps) {
  const [problem, setProblem] = useState<Problem | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [wishes] = useContext(DeviceWishes);
  const pressed = useRef<Element | null>(null);
  useLayoutEffect(() => {
    if (problem !== null && pressed.current instanceof HTMLElement) {
      pressed.current.focus(); // it lost the focus when it was disabled
    }
  }, [problem]);
  const begin = async (event: Event) => {
    event.preventDefault();
    pressed.current = document.activeElement;
    setProblem(null);
    setBusy(true);
    try {
      await onBegin(contentOf(wishes));
    } catch (error) {
      if (!(error instanceof Problem)) {
        throw error;
      }
      setProblem(error);
      setBusy(false);
    }
  };
  return (
    <form class="way" onSubmit={begin} onInput={() => setProblem(null)}>
      <Headline more={more}>{title}</Headline>
      <fieldset disabled={isBusy}>
        {children}
        <Wishes />
      </fieldset>
      <Trouble problem={problem} />
      <p class="way-buttons">
        <button class="button button-main" disabled={!canBegin || isBusy || differs(wishes)} aria-busy={isBusy}>
          {action}
        </button>
        <button type="button" class="button" disabled={isBusy} onClick={onBack}>
          {texts.firstRun.back}
        </button>
        <span class="faint" role="status">
          {isBusy && setup.value && messageOf(setup.value, "detail")}
        </span>
      </p>
    </form>
  );
}

/** Says what went wrong; also that the daemon is away, for here no notice says it. */
export function Trouble({ problem }: { problem: Problem | null }) {
  return (
    problem && (
      <p class="error-line" role="alert">
        {problem.message || texts.common.unreachable}
      </p>
    )
  );
}

/** Takes the 24 words, and says how many there are. */
export function WordsField({ value, onText }: { value: string; onText: (text: string) => void }) {
  const hint = texts.firstRun.wordsSoFar(wordsIn(value).length, WORD_COUNT);
  return (
    <Labelled name={texts.firstRun.yourWords} hint={hint}>
      {(ids) => (
        <textarea
          {...ids}
          {...PRIVATE}
          rows={4}
          value={value}
          onInput={({ currentTarget }) => onText(currentTarget.value)}
        />
      )}
    </Labelled>
  );
}

export function Wishes() {
  const [given, onGiven] = useContext(DeviceWishes);
  const [first = "key-file"] = setup.value?.key_sources ?? [];
  const [isOpen] = useState(given.first !== "");
  return (
    <details class="wishes" open={isOpen || first === "passphrase"}>
      <summary>{texts.firstRun.wishes}</summary>
      <Field
        name={texts.firstRun.deviceName}
        value={given.name ?? setup.value?.name ?? ""}
        onText={(name) => onGiven({ ...given, name })}
      />
      <NewPassphrase name={texts.firstRun.passphrase} hint={texts.firstRun.lockedBy[first]} typed={given} onTyped={(typed) => onGiven({ ...given, ...typed })} />
    </details>
  );
}
