// The buttons of the entries in the attention list.

import { useState } from "preact/hooks";
import { Crossing } from "../actions/share.tsx";
import { ask } from "../api/client.ts";
import { askForPhrase } from "../api/phrase_request.ts";
import type { AttentionDocument, FollowContent } from "../api/schema.ts";
import { isOnHomeScreen } from "../api/sync_status.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Dialog, Form, Question } from "../shell/dialogs.tsx";
import { PRIVATE } from "../shell/field.tsx";
import { Button } from "../shell/pieces.tsx";
import { go, settingsOf, type VaultPlace } from "../shell/route.ts";
import { sentencesOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";

const words = texts.remedies;
type Remedy = keyof typeof words;

const TROUBLESHOOTING = "/manual/guide/troubleshooting.html";
const BY_CODE: Partial<Record<string, readonly Remedy[]>> = {
  "attention.embeds.fix": ["share"],
  "attention.expelled.fix": ["readmit"],
  "attention.marker_foreign.fix": ["unshare"],
  "attention.marker_stray.fix": ["unshare", "share"],
  "attention.no_device_left.fix": ["recover"],
  "attention.shared_missing.fix": ["unshare", "share"],
  "notes_folder.behind.fix": ["stopWaiting"],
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
    ask("POST /v1/spaces/{id}/follow", { path: { id }, body });
  const requests = {
    readmit: () => follow({}),
    discard: () => follow({ force: true }),
    unshare: () => ask("POST /v1/spaces/unshare", { body: { path } }),
    stopWaiting: () => ask("POST /v1/notes-folders/resume", { body: { path }, space }),
    syncIgnored: () =>
      ask("POST /v1/notes-folders/resume", { body: { path, sync_ignored: true }, space }),
  };
  const remedies = BY_CODE[(fix ?? cause)?.code ?? ""];
  if (remedies === undefined) {
    return <NextStep entry={entry} />;
  }
  return (
    <>
      {remedies.map((each) => (
        <Button key={each} onClick={() => setAsked(each)}>
          {words[each].action}
        </Button>
      ))}
      {asked === "share" && (
        <ShareAgain
          path={path}
          to={id}
          isShared={fix?.code === "attention.embeds.fix"}
          onClose={close}
        />
      )}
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

/** Does the next step, or leads to it. The daemon's advice comes first, if it is more than a command. */
function NextStep({ entry }: { entry: AttentionDocument }) {
  const [shown, show] = useState<string[] | null>(null);
  const step = stepOf(entry);
  const [name, run] = step ?? help;
  const advice = sentencesOf(entry, "fix");
  const title = texts.spaces.attention.advice;
  const close = () => show(null);
  return (
    <>
      <Button onClick={advice ? () => show([sentencesOf(entry, "cause"), advice]) : run}>
        {advice ? title : name}
      </Button>
      {shown && step && (
        <Question
          title={title}
          means={shown}
          action={name}
          onYes={async () => run()}
          onClose={close}
        />
      )}
      {shown && !step && (
        <Dialog title={title} onClose={close}>
          <p class="soft">{shown.join(" ")}</p>
          <div class="dialog-ways">
            <Button onClick={close}>{texts.common.close}</Button>
          </div>
        </Dialog>
      )}
    </>
  );
}

type Step = [name: string, run: () => unknown];

const help: Step = [texts.sidebar.help, () => window.open(TROUBLESHOOTING, "_blank", "noopener")];

/** Returns null if no screen shows more than the entry does. */
function stepOf(entry: AttentionDocument): Step | null {
  const { kind, space, messages } = entry;
  const open = (...to: VaultPlace): Step => [texts.spaces.attention.open, () => go(...to)];
  const section = (name: string) => open(...settingsOf(space, name));
  const byCode: Partial<Record<string, Step>> = {
    "sync.paused_here.fix": [
      texts.devices.resume,
      () => ask("POST /v1/sync", { space, body: { paused: false, all_spaces: space === null } }),
    ],
    "attention.closed.fix": help,
    "attention.conflict_not_shared.fix": open("trash"),
    "attention.edit_moved_out.fix": open("trash"),
    "attention.unmatched.fix": section("devices"),
  };
  const byKind: Record<typeof kind, Step | null> = {
    backup: section("backup"),
    circle: open("circles"),
    conflict: isOnHomeScreen(entry) ? open("home") : null,
    deletion: section("devices"),
    device: [texts.devices.tryNow, () => ask("POST /v1/sync", { space, body: {} })],
    erasure: open("home"),
    notes_folder: section("folders"),
    program: section("advanced"),
    recovery_phrase: [texts.settings.showPhrase, askForPhrase],
    relay: section("away"),
    revocation: section("devices"),
    shared_folder: section("away"),
    space: space === null ? help : open("settings", "sharing"),
    upgrade: help,
  };
  return byCode[messages?.fix?.code ?? ""] ?? byKind[kind];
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

interface ShareAgainProps {
  path: string;
  to: string;
  isShared: boolean;
  onClose: () => void;
}

function ShareAgain({ path, to, isShared, onClose }: ShareAgainProps) {
  const plan = useAnswer("POST /v1/spaces/share", {
    body: { path, to, dry_run: true },
  });
  const [withEmbedded, setWithEmbedded] = useState(false);
  const share = () =>
    ask("POST /v1/spaces/share", { body: { path, to, with_embedded: withEmbedded } });
  const { action, means } = words.share;
  return (
    <Form
      title={`${action}?`}
      action={action}
      canSend={plan.value !== null && (withEmbedded || !isShared)}
      onSend={share}
      onClose={onClose}
    >
      <p class="soft">{path}</p>
      <p class="soft">{means}</p>
      <Crossing
        plan={plan}
        withEmbedded={withEmbedded}
        onChange={setWithEmbedded}
        isShared={isShared}
      />
    </Form>
  );
}
