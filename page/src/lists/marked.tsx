// What can be done with the marked thoughts.

import { useId, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { ask } from "../api/client.ts";
import type { SpaceId, VaultNode } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { erasing } from "../actions/erasing.ts";
import { words as erasingWords } from "../erasing/texts.ts";
import { confirmIfPosted } from "../actions/asking.ts";
import { isComposing } from "../shell/composing.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { Finder, ThoughtChoice } from "../shell/finder.tsx";
import { useFinding } from "../shell/finding.ts";
import { Button } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { askToMove } from "../actions/arranging.ts";
import { arrange } from "../tree/texts.ts";
import { nameOfNetwork, networkCalled } from "./network.ts";
import { type Command, carryOut, moving, tagCalled, tagging } from "../actions/steps.ts";

interface MarkedProps {
  space: SpaceId;
  nodes: readonly VaultNode[];
  isTrash: boolean;
  /** Takes all marks off. */
  onDone: () => void;
}

const MOST_OFFERED = 100; // tags that begin as somebody writes

type Question = "tag" | "move" | "merge";

/** A bar at the lower edge, as long as something is marked. */
export function Marked({ space, nodes, isTrash, onDone }: MarkedProps) {
  const [question, setQuestion] = useState<Question | null>(null);
  const keys = nodes.map(({ key }) => key);
  const { several } = texts;
  const carry = async (commands: readonly Command[] | Promise<readonly Command[]>, done: string) => {
    await carryOut(space, await commands, done);
    setQuestion(null);
    onDone();
  };
  const each = (op: string, done: string) => () => carry(keys.map((key) => ({ op, key })), done);
  const asked = { space, keys, nodes, carry, onClose: () => setQuestion(null) };
  return (
    <div class="alive-marked" role="toolbar" aria-label={several.marked(keys.length)}>
      <span role="status">{several.marked(keys.length)}</span>
      {isTrash ? (
        <Button kind="main" onClick={each("restore_node", several.restored(keys.length))}>
          {several.restore}
        </Button>
      ) : (
        <>
          <Button onClick={() => setQuestion("tag")}>{several.tag}</Button>
          <Button onClick={() => setQuestion("move")}>{several.move}</Button>
          <Button onClick={() => askToMove(nodes, onDone)}>{arrange.move}</Button>
          {keys.length > 1 && <Button onClick={() => setQuestion("merge")}>{several.merge}</Button>}
          <Button onClick={() => confirmIfPosted(space, keys, each("delete_map", several.deleted(keys.length)))}>{several.delete}</Button>
        </>
      )}
      {isTrash && abilities.canAdminister && (
        <Button onClick={() => (erasing.value = { space, what: "thoughts", keys, afterwards: onDone })}>{erasingWords.buttons.thoughts}</Button>
      )}
      <Button onClick={onDone}>{several.unmark}</Button>
      {question === "tag" && <Tag {...asked} />}
      {question === "move" && <Move {...asked} />}
      {question === "merge" && <Merge {...asked} />}
    </div>
  );
}

interface AskedProps {
  space: SpaceId;
  keys: readonly string[];
  nodes: readonly VaultNode[];
  carry: (commands: readonly Command[] | Promise<readonly Command[]>, done: string) => Promise<void>;
  onClose: () => void;
}

function Tag({ space, keys, carry, onClose }: AskedProps) {
  const [text, setText] = useState("");
  const tags = useFinding(tagCalled(text), async (name, signal) => {
    const query = { prefix: `tag:${name}`, limit: MOST_OFFERED };
    return (await ask("GET /v1/nodes", { space, query, signal })).items;
  });
  const commands = tagging(keys, text);
  return (
    <Dialog title={texts.several.tagTitle(keys.length)} onClose={onClose}>
      <Field
        name={texts.several.tagField}
        known={tags?.map(({ label }) => label) ?? []}
        button={texts.several.tagDo}
        text={text}
        onText={setText}
        onDone={commands && (() => carry(commands, texts.several.tagged(keys.length)))}
      />
    </Dialog>
  );
}

function Move({ space, keys, carry, onClose }: AskedProps) {
  const networks = useAnswer("GET /v1/networks", { space }).value?.items ?? [];
  const [text, setText] = useState("");
  const network = networkCalled(text);
  const done = texts.several.moved(keys.length);
  return (
    <Dialog title={texts.several.moveTitle(keys.length)} onClose={onClose}>
      <Finder
        space={space}
        name={texts.several.below}
        canChoose={({ key }) => !keys.includes(key)}
        onChoose={({ key }) => carry(moving(space, keys, key), done)}
      />
      <Field
        name={texts.several.into}
        known={networks.map(({ name }) => nameOfNetwork(name))}
        button={texts.several.moveDo}
        text={text}
        onText={setText}
        onDone={network === "" ? null : () => carry(keys.map((key) => ({ op: "patch_node", key, network })), done)}
      />
    </Dialog>
  );
}

function Merge({ nodes, carry, onClose }: AskedProps) {
  const merge = (into: string) => {
    const others = nodes.filter(({ key }) => key !== into);
    return carry(
      others.map(({ key }) => ({ op: "merge_node", key, into })),
      texts.several.merged(nodes.length),
    );
  };
  return (
    <Dialog title={texts.several.mergeTitle} onClose={onClose}>
      <p class="faint">{texts.several.mergeHow}</p>
      <ThoughtChoice nodes={nodes} onChoose={({ key }) => merge(key)} />
      <div class="dialog-ways">
        <Button onClick={onClose}>{texts.common.cancel}</Button>
      </div>
    </Dialog>
  );
}

interface FieldProps {
  name: string;
  /** What the browser offers while one types. */
  known: readonly string[];
  button: string;
  text: string;
  onText: (text: string) => void;
  /** Null while the text is not complete. */
  onDone: (() => Promise<void>) | null;
}

/** A field with one button; Enter does the same. */
function Field({ name, known, button, text, onText, onDone }: FieldProps) {
  const id = useId();
  return (
    <div class="alive-field">
      <label class="small-field">
        {name}
        <input
          type="text"
          dir="auto"
          list={id}
          value={text}
          onInput={({ currentTarget }) => onText(currentTarget.value)}
          onKeyDown={(event) => {
            if (event.key === "Enter" && !isComposing(event)) {
              event.currentTarget.closest(".alive-field")?.querySelector("button")?.click();
            }
          }}
        />
      </label>
      <datalist id={id}>
        {known.map((each) => (
          <option key={each} value={each} />
        ))}
      </datalist>
      <Button kind="main" disabled={onDone === null} onClick={() => onDone?.()}>
        {button}
      </Button>
    </div>
  );
}
