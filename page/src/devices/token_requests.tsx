// The requests of apps for a token, and the dialog that answers one.
//
// Any web page can ask. So a request never takes the focus, and never opens a dialog by itself.

import { signal } from "@preact/signals";
import { useEffect, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { TokenRequestDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { hasShared } from "../api/spaces.ts";
import { changesTokenRequests, useAnswer } from "../api/use_answer.ts";
import { SpaceChoice } from "../shell/choice.tsx";
import { Dialog } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { Entry } from "../shell/settings_parts.tsx";
import { texts } from "../texts/texts.ts";
import { AccessSummary, FolderScope } from "./program_access.tsx";

const words = texts.access;
/** No event tells that a request has expired. */
const REFRESH_MS = 15_000;
/** The origins for which this tab shows no banner any more. The settings still list them. */
const putOff = signal<ReadonlySet<string | null>>(new Set());

interface RequestsProps {
  requests: readonly TokenRequestDocument[];
  refresh: () => void;
}

export function TokenRequestBanner({ requests, refresh }: RequestsProps) {
  const [review, dialog] = useReview({ requests, refresh });
  const shown = requests.filter(({ origin }) => !putOff.value.has(origin));
  const newest = shown.at(-1); // it is the one that the person has just started
  const hide = () => {
    putOff.value = new Set([...putOff.value, ...shown.map(({ origin }) => origin)]);
  };
  return (
    <>
      {newest && (
        <aside class="notice asking-apps" aria-label={words.asking}>
          <span role="alert">
            {shown.length === 1 ? words.asks(newest.name) : words.many(shown.length)}
          </span>
          <Button kind="main" onClick={() => review(newest.code)}>
            {words.review}
          </Button>
          <Button onClick={hide}>{words.later}</Button>
        </aside>
      )}
      {dialog}
    </>
  );
}

export function TokenRequestList() {
  const { value, refresh } = useAnswer(
    "GET /v1/token-requests",
    { space: null },
    changesTokenRequests,
  );
  const requests = value?.items ?? [];
  const [review, dialog] = useReview({ requests, refresh });
  return (
    <>
      {requests.length > 0 && (
        <ul aria-label={words.asking}>
          {requests.map(({ code, name, origin }) => (
            <Entry
              key={code}
              name={words.asks(name)}
              ways={<Button onClick={() => review(code)}>{words.review}</Button>}
            >
              <p>{origin ?? words.noOrigin}</p>
              <p class="faint">{code}</p>
            </Entry>
          ))}
        </ul>
      )}
      {dialog}
    </>
  );
}

/** Returns what opens the dialog for a code, and the dialog. It never changes to another request. */
function useReview({ requests, refresh }: RequestsProps) {
  const [code, setCode] = useState<string | null>(null);
  const request = requests.find((each) => each.code === code);
  const hasRequests = requests.length > 0;
  useEffect(() => {
    const timer = hasRequests ? setInterval(refresh, REFRESH_MS) : undefined;
    return () => clearInterval(timer);
  }, [hasRequests]);
  const close = () => {
    setCode(null);
    refresh();
  };
  return [setCode, request && <Review key={code} request={request} onClose={close} />] as const;
}

function Review({ request, onClose }: { request: TokenRequestDocument; onClose: () => void }) {
  const [folders, setFolders] = useState<readonly string[]>(request.folders);
  const [space, setSpace] = useState<SpaceId>(null);
  const path = { code: request.code };
  const decline = async () => {
    await ask("DELETE /v1/token-requests/{code}", { space: null, path });
    onClose();
  };
  const allow = async () => {
    const body = { folders: [...folders] };
    const { name } = await ask("POST /v1/token-requests/{code}/approve", { space, path, body });
    onClose();
    tell(words.allowed(name));
  };
  return (
    <Dialog title={words.asks(request.name)} onClose={onClose}>
      {/* Otherwise a button gets the focus, and a second Enter presses it. */}
      <dl class="token-request" tabIndex={-1} autofocus>
        <dt>{words.origin}</dt>
        <dd>{request.origin ?? words.noOrigin}</dd>
        <dt>{words.code}</dt>
        <dd>
          <code>{request.code}</code>
        </dd>
        {hasShared.value && (
          <>
            <dt>{words.space}</dt>
            <dd>
              <SpaceChoice chosen={space} onChoose={setSpace} />
            </dd>
          </>
        )}
        <dt>{words.access}</dt>
        <dd>
          <AccessSummary of={{ ...request, folders: [...folders] }} />
        </dd>
      </dl>
      <FolderScope space={space} folders={folders} onChange={setFolders} />
      <p class="soft">{words.compare}</p>
      <div class="dialog-ways">
        <Button onClick={decline}>{words.decline}</Button>
        <Button kind="main" onClick={allow}>
          {words.allow}
        </Button>
      </div>
    </Dialog>
  );
}
