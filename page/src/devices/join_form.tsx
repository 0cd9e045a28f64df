// Lets this device join the devices of the person, for the first time or again.

import { useState } from "preact/hooks";
import { askForInvitation } from "../actions/arranging.ts";
import { Problem, ask } from "../api/client.ts";
import { Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { tell } from "../shell/notice.tsx";
import { texts } from "../texts/texts.ts";
import { PastedFacts, usePasted } from "../actions/internet.tsx";

const AGAIN_MS = 300;

interface JoinFormProps {
  /** An invitation that was pasted elsewhere. */
  first?: string;
  /** What this device is called until now. */
  name: string;
  /** Whether it keeps what it holds. */
  isAgain: boolean;
  onJoined: () => void;
  onClose: () => void;
}

export function JoinForm({ first = "", name: before, isAgain, onJoined, onClose }: JoinFormProps) {
  const [code, setCode] = useState(first);
  const pasted = usePasted(code);
  const isForOthers = pasted.value?.kind === "space" || pasted.value?.kind === "circle";
  const [name, setName] = useState(before);
  const [endpoint, setEndpoint] = useState("");
  const { add } = texts.devices;
  const { firstRun } = texts;
  const join = async () => {
    if (isForOthers) {
      return askForInvitation(code);
    }
    const body = { code, name: name.trim() || before || null, endpoint: endpoint.trim() || null, again: isAgain };
    const joined = await ask("POST /v1/pairing/join", { body });
    while (!(await isServing(joined.joined_as.id))) {
      await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
    }
    tell(add.isJoined(joined.device.name));
    onJoined();
  };
  return (
    <Form title={add.joinTitle} action={firstRun.join} canSend={code.trim() !== ""} onSend={join} staysOpen={isForOthers && first !== ""} onClose={onClose}>
      <p class="soft">{isAgain ? add.joinAgainWhy : add.joinWhy}</p>
      <Field name={firstRun.code} hint={firstRun.codeLike} value={code} onText={setCode} />
      <PastedFacts pasted={pasted} />
      <Field name={firstRun.address} hint={firstRun.addressWhen} value={endpoint} onText={setEndpoint} />
      <Field name={firstRun.deviceName} value={name} onText={setName} />
    </Form>
  );
}

/** Whether the daemon has begun to serve the new device. */
async function isServing(device: string): Promise<boolean> {
  try {
    return (await ask("GET /v1/status", { space: null })).device.id === device;
  } catch (error) {
    if (error instanceof Problem && (error.status === 0 || error.status === 503)) {
      return false;
    }
    throw error;
  }
}
