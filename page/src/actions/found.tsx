// Makes a shared space, and offers it the person's relay.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { readSpaces } from "../api/spaces.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Checkbox } from "../shell/choice.tsx";
import { Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { tell } from "../shell/notice.tsx";
import { words } from "../shell/space_names.ts";

/** Returns the checkbox for the relays, and a function that makes a space and returns its id. */
export function useFounding() {
  const [relays, setRelays] = useState(false);
  const names = useAnswer("GET /v1/relays", { space: null }).value?.items.map(({ name }) => name);
  const found = async (wish: { name: string; member: string; device?: string }) => {
    const body = { ...wish, relays: relays && !!names?.length };
    const made = await ask("POST /v1/spaces", { body });
    const failed = Object.keys(made.failed_relays);
    if (failed.length > 0) {
      tell(words.found.noRelay(failed.join(", ")));
    }
    await readSpaces();
    return made.space.id;
  };
  const relayChoice = !!names?.length && (
    <Checkbox name={words.found.relays(names.join(", "))} isOn={relays} onChange={setRelays} />
  );
  return { found, relayChoice };
}

export function FoundForm({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState("");
  const [member, setMember] = useState("");
  const [device, setDevice] = useState("");
  const { found, relayChoice } = useFounding();
  const send = async () => {
    await found({
      name: name.trim(),
      member: member.trim(),
      ...(device.trim() && { device: device.trim() }),
    });
  };
  return (
    <Form
      title={words.found.title}
      action={words.found.action}
      canSend={name.trim() !== "" && member.trim() !== ""}
      onSend={send}
      onClose={onClose}
    >
      <Field name={words.found.name} hint={words.found.nameLike} value={name} onText={setName} />
      <Field name={words.found.member} hint={words.seen} value={member} onText={setMember} />
      <Field name={words.device} hint={words.deviceHint} value={device} onText={setDevice} />
      {relayChoice}
    </Form>
  );
}
