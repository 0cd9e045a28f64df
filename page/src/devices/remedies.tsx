// Buttons for the entries of the attention list whose fix has no other place in the app.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { AttentionDocument, FollowContent } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Form, Question } from "../shell/dialogs.tsx";
import { PRIVATE } from "../shell/field.tsx";
import { Button } from "../shell/pieces.tsx";
import { Crossing } from "../spaces/share.tsx";
import { texts } from "../texts/texts.ts";

const words = texts.remedies;
type Remedy = keyof typeof words;

const BY_CODE: Partial<Record<string, readonly Remedy[]>> = {
  "attention.embeds.fix": ["share"],
  "attention.expelled.fix": ["readmit"],
  "attention.marker_foreign.fix": ["unshare"],
  "attention.marker_stray.fix": ["unshare", "share"],
  "attention.no_device_left.fix": ["recover"],
  "attention.shared_missing.fix": ["unshare", "share"],
  "notes_folder.was_ignored.fix": ["syncIgnored"],
  "space.reader_unsent": ["discard"],
};

export function Remedies({ entry }: { entry: AttentionDocument }) {
  const [asked, setAsked] = useState<Remedy | null>(null);
  const { space, subject: path, messages: { cause, fix } = {} } = entry;
  const { id: named } = fix?.values ?? {};
  const id = String(named ?? space);
  const close = () => setAsked(null);
  const follow = (body: FollowContent) =>
    ask("POST /v1/spaces/{id}/follow", { path: { id }, body, space: null });
  const requests = {
    readmit: () => follow({}),
    discard: () => follow({ force: true }),
    unshare: () => ask("POST /v1/spaces/unshare", { body: { path }, space: null }),
    syncIgnored: () =>
      ask("POST /v1/notes-folders/resume", { body: { path, sync_ignored: true }, space }),
  };
  if (fix?.code === "sync.paused_here.fix") {
    const resume = () => ask("POST /v1/sync", { body: { paused: false }, space });
    return <Button onClick={resume}>{texts.devices.resume}</Button>;
  }
  return (
    <>
      {BY_CODE[(fix ?? cause)?.code ?? ""]?.map((each) => (
        <Button key={each} onClick={() => setAsked(each)}>
          {words[each].action}
        </Button>
      ))}
      {asked === "share" && <ShareAgain path={path} to={id} onClose={close} />}
      {asked === "recover" && <Recover onSend={follow} onClose={close} />}
      {asked !== null && asked !== "share" && asked !== "recover" && (
        <Question
          title={`${words[asked].action}?`}
          means={[path, words[asked].means]}
          action={words[asked].action}
          onYes={requests[asked]}
          onClose={close}
        />
      )}
    </>
  );
}

interface RecoverProps {
  onSend: (body: FollowContent) => Promise<unknown>;
  onClose: () => void;
}

function Recover({ onSend, onClose }: RecoverProps) {
  const [phrase, setPhrase] = useState("");
  const { action, means } = words.recover;
  return (
    <Form
      title={action}
      action={action}
      canSend={phrase.trim() !== ""}
      onSend={() => onSend({ words: phrase })}
      onClose={onClose}
    >
      <label class="small-field">
        {means}
        <input
          {...PRIVATE}
          value={phrase}
          onInput={({ currentTarget }) => setPhrase(currentTarget.value)}
        />
      </label>
    </Form>
  );
}

function ShareAgain({ path, to, onClose }: { path: string; to: string; onClose: () => void }) {
  const plan = useAnswer("POST /v1/spaces/share", {
    body: { path, to, dry_run: true },
    space: null,
  });
  const [withEmbedded, setWithEmbedded] = useState(false);
  const share = () =>
    ask("POST /v1/spaces/share", { body: { path, to, with_embedded: withEmbedded }, space: null });
  const { action, means } = words.share;
  return (
    <Form
      title={`${action}?`}
      action={action}
      canSend={plan.value !== null}
      onSend={share}
      onClose={onClose}
    >
      <p class="soft">{path}</p>
      <p class="soft">{means}</p>
      <Crossing plan={plan} withEmbedded={withEmbedded} onChange={setWithEmbedded} />
    </Form>
  );
}
