// Makes a shared space, and shows its 24 words once.

import { signal } from "@preact/signals";
import { useState } from "preact/hooks";
import { type Answer, ask } from "../api/client.ts";
import { Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { Button, Headline } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { readSpaces } from "./current.ts";
import { words } from "./texts.ts";

type FoundedSpace = Answer<"POST /v1/spaces">;

/** The space whose words are shown. They stay while the person looks at other screens. */
export const founded = signal<FoundedSpace | null>(null);

addEventListener("beforeunload", (event) => founded.value && event.preventDefault());

export function FoundForm({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState("");
  const [member, setMember] = useState("");
  const [device, setDevice] = useState("");
  const found = async () => {
    const body = {
      name: name.trim(),
      member: member.trim(),
      ...(device.trim() && { device: device.trim() }),
    };
    founded.value = await ask("POST /v1/spaces", { body, space: null });
    await readSpaces();
  };
  return (
    <Form
      title={words.found.title}
      action={words.found.action}
      canSend={name.trim() !== "" && member.trim() !== ""}
      onSend={found}
      onClose={onClose}
    >
      <Field name={words.found.name} hint={words.found.nameLike} value={name} onText={setName} />
      <Field name={words.found.member} hint={words.seen} value={member} onText={setMember} />
      <Field name={words.device} hint={words.deviceHint} value={device} onText={setDevice} />
    </Form>
  );
}

export function RecoveryWords({ space, words: shown }: FoundedSpace) {
  return (
    <section class="words space-words">
      <Headline more={words.found.once}>{words.found.words(space.name)}</Headline>
      <ol>
        {shown.split(" ").map((word, index) => (
          <li key={index}>{word}</li>
        ))}
      </ol>
      <p class="words-purpose">{words.found.purpose}</p>
      <p class="way-buttons">
        <Button kind="main" onClick={() => (founded.value = null)}>
          {texts.firstRun.written}
        </Button>
        <Button onClick={() => print()}>{texts.firstRun.print}</Button>
      </p>
    </section>
  );
}
