// Lets somebody choose a thought, from a few or by its words.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { NodeDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { texts } from "../texts/texts.ts";
import { Ember } from "./ember.tsx";
import { findThoughts, useFinding } from "./finding.ts";
import { Button } from "./pieces.tsx";
import { nameOf } from "./reading.ts";

const MOST = 6;
const MOST_ASKED = 30; // some of them cannot be chosen

interface FinderProps {
  space: SpaceId;
  name: string;
  canChoose: (node: NodeDocument) => boolean;
  onChoose: (node: NodeDocument) => unknown;
  /** How many of the most active thoughts are tried before anything is typed. */
  candidates?: number;
  /** For a field that a button has opened: it has the focus, and Escape closes it. */
  onCancel?: () => void;
}

export function Finder({ space, name, canChoose, onChoose, candidates = MOST_ASKED, onCancel }: FinderProps) {
  const field = useRef<HTMLInputElement>(null);
  const [text, setText] = useState("");
  const found = useFinding(text, (words, signal) => findThoughts(space, words, words === "" ? candidates : MOST_ASKED, signal));
  const nodes = found?.filter(canChoose).slice(0, MOST);
  useLayoutEffect(() => {
    const opener = document.activeElement;
    if (onCancel === undefined || !(opener instanceof HTMLElement)) {
      return undefined;
    }
    field.current?.focus();
    return () => opener.focus({ preventScroll: true });
  }, []);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "Escape" && onCancel !== undefined) {
      event.preventDefault();
      onCancel();
    }
  };
  return (
    <div>
      <label class="small-field">
        {name}
        <input
          ref={field}
          type="text"
          dir="auto"
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
          onKeyDown={onKeyDown}
        />
      </label>
      {nodes && <ThoughtChoice nodes={nodes} onChoose={onChoose} />}
      {nodes?.length === 0 && <p class="faint">{texts.common.nothingFound}</p>}
    </div>
  );
}

interface ThoughtChoiceProps {
  nodes: readonly NodeDocument[];
  onChoose: (node: NodeDocument) => unknown;
}

/** A button for each thought. */
export function ThoughtChoice({ nodes, onChoose }: ThoughtChoiceProps) {
  return (
    <ul class="thought-choice">
      {nodes.map((node) => (
        <li key={node.key}>
          <Button onClick={() => onChoose(node)}>
            <Ember atp={node.energy.atp} />
            <span dir="auto">{nameOf(node)}</span>
          </Button>
        </li>
      ))}
    </ul>
  );
}
