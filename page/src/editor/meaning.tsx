// Asks which thought a text means, if no thought has the name, or several have it.

import { useEffect } from "preact/hooks";
import type { NodeDocument } from "../api/schema.ts";
import { useReading } from "../api/use_answer.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { ThoughtChoice } from "../shell/finder.tsx";
import { findThoughts } from "../shell/finding.ts";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { readersOfNew } from "../shell/space_names.ts";
import { texts } from "../texts/texts.ts";
import { makeNamed, unclear } from "../actions/linking.ts";

const MOST = 6;

/** The question, as long as a name is unclear. */
export function Meaning() {
  return unclear.value && <Question key={unclear.value.name} {...unclear.value} />;
}

function close(): void {
  unclear.value = null;
}

function Question({ name, from, onChosen }: NonNullable<typeof unclear.value>) {
  const { value: found, problem } = useReading(name, (signal) => findThoughts(from.space, name, MOST + 1, signal));
  const nodes = found?.filter(({ key, type, body }) => key !== from.key && type !== "tag" && (type !== "placeholder" || body)).slice(0, MOST) ?? [];
  useEffect(() => close, []); // also when somebody goes elsewhere
  const end = (node: NodeDocument, isNew = false) => {
    close();
    onChosen({ ...node, space: from.space }, isNew);
  };
  return (
    <Dialog title={texts.thought.whichOne(name)} onClose={close}>
      <ErrorLine problem={problem} />
      {from.space !== null && <p class="soft">{readersOfNew(from.space)}</p>}
      {nodes.length > 0 && <p class="soft">{texts.thought.updatesLink}</p>}
      <ThoughtChoice nodes={nodes} onChoose={(node) => end(node)} />
      <div class="dialog-ways">
        <Button onClick={close}>{texts.common.cancel}</Button>
        <Button kind="main" onClick={async () => end(await makeNamed(from, name), true)}>
          {texts.thought.newOne}
        </Button>
      </div>
    </Dialog>
  );
}
