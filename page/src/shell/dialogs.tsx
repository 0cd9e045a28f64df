// Questions that must be answered before anything else happens.

import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef } from "preact/hooks";
import { texts } from "../texts/texts.ts";
import { NoticeLine, useAttempt } from "./notice.tsx";
import { Button } from "./pieces.tsx";

interface DialogProps {
  title: string;
  /** Called when the person closes it, for example by Escape. */
  onClose: () => void;
  children: ComponentChildren;
}

/** Takes the focus while it is there, then gives it back. */
export function Dialog({ title, onClose, children }: DialogProps) {
  const element = useRef<HTMLDialogElement>(null);
  const isThere = useRef(true);
  const id = useId();
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    return () => {
      isThere.current = false; // the event `close` comes later, when this has been said already
      dialog?.close();
    };
  }, []);
  return (
    <dialog ref={element} class="dialog" aria-labelledby={id} onClose={() => isThere.current && onClose()}>
      <h2 id={id}>{title}</h2>
      {children}
      {/* The one of the page is out of reach behind a dialog. */}
      <NoticeLine />
    </dialog>
  );
}

interface QuestionProps {
  title: string;
  /** What will happen, one sentence each. */
  means: readonly string[];
  action: string;
  /** `others` for what concerns other people. */
  kind?: "main" | "others";
  onYes: () => Promise<unknown>;
  onClose: () => void;
  children?: ComponentChildren;
}

/** Asks before something that cannot be undone. */
export function Question({ title, means, action, kind = "main", onYes, onClose, children }: QuestionProps) {
  const agree = async () => {
    await onYes();
    onClose();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      {means.map((each) => (
        <p key={each} class="soft">
          {each}
        </p>
      ))}
      {children}
      <div class="dialog-ways">
        <Button onClick={onClose}>{texts.common.cancel}</Button>
        <Button kind={kind} onClick={agree}>
          {action}
        </Button>
      </div>
    </Dialog>
  );
}

interface FormProps {
  title: string;
  action: string;
  canSend: boolean;
  /** Does it. If the daemon refuses, the form stays, and a notice says why. */
  onSend: () => Promise<unknown>;
  /** Whether a further step follows, so that `onClose` is not called after `onSend`. */
  staysOpen?: boolean;
  onClose: () => void;
  children: ComponentChildren;
}

/** A few fields in a dialog. */
export function Form({ title, action, canSend, onSend, staysOpen, onClose, children }: FormProps) {
  const [isBusy, send] = useAttempt(async () => {
    await onSend();
    if (!staysOpen) {
      onClose();
    }
  });
  const submit = (event: Event) => {
    event.preventDefault();
    void send();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <form onSubmit={submit}>
        {children}
        <div class="dialog-ways">
          <Button onClick={onClose}>{texts.common.cancel}</Button>
          <button class="button button-main" disabled={!canSend} aria-busy={isBusy}>
            {action}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
