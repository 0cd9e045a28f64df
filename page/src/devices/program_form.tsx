// Gives a program access to the graph, or to a part of it.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { ProgramToken } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { copy } from "../shell/copying.ts";
import { Dialog, Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { Button } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { FolderScope } from "./program_access.tsx";

const words = texts.access;

export function ProgramForm({ space, onMade, onClose }: { space: SpaceId; onMade: (made: ProgramToken) => void; onClose: () => void }) {
  const [name, setName] = useState("");
  const [write, setWrite] = useState(false);
  const [replace, setReplace] = useState(false);
  const [matches, setMatches] = useState(false);
  const [folders, setFolders] = useState<readonly string[]>([]);
  const [types, setTypes] = useState("");
  const [networks, setNetworks] = useState("");
  const { programs, nameField } = texts.devices;
  const give = async () => {
    const rights = { write, replace: write && replace, matches };
    const scope = { folders: [...folders], types: namesIn(types), networks: namesIn(networks) };
    onMade(await ask("POST /v1/programs", { space, body: { name: name.trim(), ...rights, ...scope } }));
  };
  return (
    <Form
      title={programs.giveTitle}
      action={programs.giveNow}
      canSend={name.trim() !== ""}
      onSend={give}
      onClose={onClose}
    >
      <Field name={nameField} hint={programs.nameLike} value={name} onText={setName} />
      <Right name={programs.canWrite} isGiven={write} onChange={setWrite} />
      {write && <Right name={words.canReplace} isGiven={replace} onChange={setReplace} />}
      <Right name={words.seesMatches} isGiven={matches} onChange={setMatches} />
      <FolderScope space={space} folders={folders} onChange={setFolders} />
      <Field name={programs.types} hint={programs.listLike} value={types} onText={setTypes} />
      <Field name={programs.networks} hint={programs.listLike} value={networks} onText={setNetworks} />
    </Form>
  );
}

function Right({ name, isGiven, onChange }: { name: string; isGiven: boolean; onChange: (is: boolean) => void }) {
  return (
    <label class="choice">
      <input type="checkbox" checked={isGiven} onChange={({ currentTarget }) => onChange(currentTarget.checked)} />
      {name}
    </label>
  );
}

/** Shows the token of a new program, this once, and what an assistant needs instead. */
export function Token({ made: { token, program, assistant }, onClose }: { made: ProgramToken; onClose: () => void }) {
  const { programs } = texts.devices;
  const { command, args, install } = assistant;
  const settings = JSON.stringify({ mcpServers: { fractality: { command, args } } }, null, 2);
  return (
    <Dialog title={programs.tokenTitle(program.name)} onClose={onClose}>
      <p class="soft">{programs.tokenOnce}</p>
      <code class="token">{token}</code>
      <p class="soft">{programs.forAssistant}</p>
      <pre class="token">{settings}</pre>
      {install !== null && (
        <>
          <p class="soft">{programs.installFirst}</p>
          <pre class="token">{install}</pre>
        </>
      )}
      <div class="dialog-ways">
        <Button onClick={() => copy(token)}>{programs.copyToken}</Button>
        <Button onClick={() => copy(settings)}>{programs.copySettings}</Button>
        <Button kind="main" onClick={onClose}>
          {programs.done}
        </Button>
      </div>
    </Dialog>
  );
}

function namesIn(text: string): string[] {
  return text
    .split(",")
    .map((each) => each.trim())
    .filter((each) => each !== "");
}
