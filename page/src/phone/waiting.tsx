// What waits in the outbox, for each space, and what to do if a shared space refuses it.

import { useState } from "preact/hooks";
import { hasShared, idOf, spaces, vaultSpaces } from "../api/spaces.ts";
import { Question } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Button, ThoughtLine } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { Part } from "../shell/settings_parts.tsx";
import { nameOfSpace } from "../shell/space_names.ts";
import { problemText } from "../texts/messages.ts";
import { ago } from "../texts/texts.ts";
import { add, allWaiting, capture, refusals, spaceOf, waitingFor, withdraw } from "./outbox.ts";
import { saveTyped } from "./skipped.tsx";
import type { Entry } from "./storage.ts";
import { isArrangement } from "./stored_tree.ts";
import { words } from "./texts.ts";

export function Waiting() {
  return (
    <Part title={words.outbox} about={words.outboxAbout}>
      {[...new Set(allWaiting.value.map(spaceOf))].map((space) => (
        <WaitingFor key={space} space={space} />
      ))}
    </Part>
  );
}

function WaitingFor({ space }: { space: string | null }) {
  const known = spaces.value?.find((each) => idOf(each) === space);
  const refusal = refusals.value.get(space);
  const thoughts = new Map(waitingFor(space).map((each) => [each.key, each]));
  const isGone = space !== null && known === undefined;
  const name = known ? nameOfSpace(known) : words.goneSpace;
  return (
    <div>
      {(isGone || (known && hasShared.value)) && <h3 dir="auto">{name}</h3>}
      {refusal && <p class="error-line">{isGone ? words.goneMeans : problemText(refusal)}</p>}
      <ul>
        {[...thoughts.values()].map((entry) => (
          <li key={entry.key}>
            <WaitingThought entry={entry} />
          </li>
        ))}
      </ul>
      {refusal && space !== null && <Refused space={space} />}
    </div>
  );
}

function WaitingThought({ entry }: { entry: Entry }) {
  const { kind, key, label, time, isLeft } = entry;
  const facts = [ago(new Date(time).toISOString()), ...(isLeft ? [words.atRelay] : [])];
  const state = <small>{facts.join(", ")}</small>;
  return vaultSpaces.value.includes(spaceOf(entry)) && kind !== "delete" && kind !== "folder" ? (
    <ThoughtLine space={spaceOf(entry)} node={{ key, label, energy: { atp: 1 } }}>
      {state}
    </ThoughtLine>
  ) : (
    <div class="thought-line">
      <span />
      <span class="said" dir="auto">
        {nameOf({ label })}
      </span>
      {state}
    </div>
  );
}

function Refused({ space }: { space: string }) {
  const [isDiscarding, setDiscarding] = useState(false);
  const keep = async () => {
    await withdraw(space, copyToPersonal);
    tell(words.keptAsOwn);
  };
  return (
    <p class="phone-sizes">
      <Button kind="main" onClick={keep}>
        {words.keepAsOwn}
      </Button>
      <Button onClick={() => setDiscarding(true)}>{words.discard}</Button>
      {isDiscarding && (
        <Question
          title={words.discard}
          means={[words.discardMeans]}
          action={words.discard}
          onYes={() => withdraw(space)}
          onClose={() => setDiscarding(false)}
        />
      )}
    </p>
  );
}

/** Makes a new thought of the entries for each thought. Its key in the shared space may be in use. */
async function copyToPersonal(all: readonly Entry[]): Promise<void> {
  await saveTyped(all);
  const entries = all.filter((each) => !isArrangement(each));
  for (const [key, { label }] of new Map(entries.map((each) => [each.key, each]))) {
    const own = entries.filter((each) => each.key === key);
    const body = own.findLast(({ kind }) => kind === "text")?.text ?? "";
    const files = own.flatMap(({ file, name = "" }) =>
      file ? [new File([file], name, { type: file.type })] : [],
    );
    const made = await capture(null, { text: label, body }, files);
    for (const { kind, property = "", value } of own.filter(({ kind }) => kind === "property")) {
      await add(null, [{ kind, key: made, label, property, value }]);
    }
  }
}
