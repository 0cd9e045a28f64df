// Lets somebody choose a folder on the daemon's machine, which a browser's own dialog cannot name.

import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { useAnswer, useLast } from "../api/use_answer.ts";
import { isComposing } from "../shell/composing.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { PRIVATE } from "../shell/field.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { typedPath } from "../shell/typed_path.ts";
import { texts } from "../texts/texts.ts";
import { browse } from "./texts.ts";

interface BrowseProps {
  /** Of the button, and of the dialog that it opens. */
  name: string;
  action: string;
  kind?: "main" | "quiet";
  startsOpen?: boolean;
  /** The directory that is listed first. */
  first?: string | undefined;
  /** The name of a folder that is proposed inside the listed directory. */
  proposed?: string;
  /** If the daemon refuses, the dialog stays, and a notice says why. */
  onChoose: (path: string) => Promise<unknown>;
  /** Further choices in the dialog. */
  children?: ComponentChildren;
}

export const nameOnDisk = (path: string) => path.replace(/^.*[/\\]/, "");

export function Browse({ kind = "quiet", startsOpen = false, ...given }: BrowseProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <div class="notes-browse">
      <Button kind={kind} onClick={() => setOpen(true)}>
        {`${given.name}…`}
      </Button>
      {isOpen && <Directories {...given} onClose={() => setOpen(false)} />}
    </div>
  );
}

export function Directories({
  first = "~",
  proposed,
  name,
  action,
  onChoose,
  onClose,
  children,
}: BrowseProps & { onClose: () => void }) {
  const [path, setPath] = useState(first);
  /** Null while the field shows the listed directory. */
  const [typed, setTyped] = useState<string | null>(null);
  const { value, problem } = useAnswer("GET /v1/directories", { space: null, query: { path } });
  const listing = useLast(value);
  const field = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLUListElement>(null);
  const { path: listed = "", name: listedName } = listing?.directory ?? {};
  const text =
    typed ?? (listed && proposed && listedName !== proposed ? `${listed}/${proposed}` : listed);
  const enter = (to: string) => {
    setPath(to);
    setTyped(null);
  };
  // The first path appears in a field that has the focus. Typing must replace it, not extend it.
  useLayoutEffect(() => {
    if (typed === null && document.activeElement === field.current) {
      field.current?.select();
    }
  }, [listed === ""]);
  useEffect(() => {
    if (!(document.activeElement instanceof HTMLInputElement)) {
      list.current?.querySelector("button")?.focus(); // the pressed one is gone
    }
  }, [listing?.directory.path]);
  const choose = async () => {
    await onChoose(typedPath(text));
    onClose();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "Enter" && !isComposing(event)) {
      setPath(typedPath(text));
    }
  };
  return (
    <Dialog title={name} onClose={onClose}>
      <label class="small-field">
        {browse.path}
        <input
          {...PRIVATE}
          ref={field}
          value={text}
          onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          onKeyDown={onKeyDown}
        />
      </label>
      <ErrorLine problem={problem} />
      <ul
        ref={list}
        class="notes-directories"
        aria-label={browse.folders}
        aria-busy={value === null && problem === null}
        onKeyDown={followArrows}
      >
        {listing?.parent && (
          <li key="..">
            <button type="button" class="notes-up" onClick={() => enter(listing.parent ?? "")}>
              {browse.up}
            </button>
          </li>
        )}
        {listing?.items.map((each) => (
          <li key={each.path}>
            <button type="button" onClick={() => enter(each.path)}>
              <span dir="auto">{each.name}</span> {each.is_vault && <small>{browse.vault}</small>}
            </button>
          </li>
        ))}
      </ul>
      <p class="faint notes-browse-hint" role="status">
        {listing &&
          !proposed &&
          (listing.directory.is_vault
            ? browse.isVault
            : listing.is_complete
              ? browse.how
              : browse.tooMany)}
      </p>
      {children}
      <div class="dialog-ways">
        <Button onClick={onClose}>{texts.common.cancel}</Button>
        <Button kind="main" disabled={text.trim() === ""} onClick={choose}>
          {action}
        </Button>
      </div>
    </Dialog>
  );
}

function followArrows(event: KeyboardEvent): void {
  const here = (event.target as Element).closest("li");
  const next = { ArrowDown: here?.nextElementSibling, ArrowUp: here?.previousElementSibling }[
    event.key
  ];
  if (next) {
    event.preventDefault();
    next.querySelector("button")?.focus();
  }
}
