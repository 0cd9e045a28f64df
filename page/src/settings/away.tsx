// "Away from home": all the ways by which devices in different networks sync.

import { InternetSwitch } from "../actions/internet.tsx";
import { ask } from "../api/client.ts";
import { usePolling } from "../api/polling.ts";
import { changesSafety, useSyncStatus } from "../api/sync_status.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Folders } from "../devices/folders.tsx";
import { Relays } from "../devices/relays.tsx";
import { isRelay } from "../devices/standing.ts";
import { Button, ErrorLine, FromScript } from "../shell/pieces.tsx";
import type { ScreenProps } from "../shell/route.ts";
import { AddField, Entry, Part } from "../shell/settings_parts.tsx";
import { sentencesOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";

const words = texts.internet;
const COMMANDS = "fractality internet on\nfractality peers --map-port on\nfractality relay add …";

export function AwayFromHome({ space }: ScreenProps) {
  const devices = useAnswer("GET /v1/devices", { space }, changesSafety);
  const status = useSyncStatus(space);
  const refresh = () => {
    devices.refresh();
    status.refresh();
  };
  if (devices.value === null || status.value === null) {
    return <ErrorLine problem={devices.problem ?? status.problem} onRetry={refresh} />;
  }
  const relays = devices.value.items.filter((each) => isRelay(each) && !each.is_removed);
  return (
    <>
      {space === null && (
        <Part title={words.title} about={words.about}>
          <InternetSwitch />
        </Part>
      )}
      {space === null && <Router />}
      <Folders space={space} folders={status.value.folders} onChange={refresh} />
      <Relays space={space} relays={relays} onChange={refresh} />
      {space === null && <Servers />}
      {space === null && <FromScript>{COMMANDS}</FromScript>}
    </>
  );
}

function Router() {
  const { value, refresh } = useAnswer("GET /v1/peers/outer", {});
  const change = () =>
    ask("PATCH /v1/peers/outer", { body: { map_port: !value?.map_port } }).then(refresh);
  return (
    <Part title={words.router.title} about={words.router.about}>
      {value?.announced && <p>{words.router.open(value.announced)}</p>}
      {value?.cause && <Cause of={value} />}
      <Button onClick={change}>{value?.map_port ? words.router.stop : words.router.ask}</Button>
    </Part>
  );
}

type Setting = "ntfy_servers" | "stun_server" | "turn_server";

function Servers() {
  const { value, refresh } = useAnswer("GET /v1/internet", {});
  usePolling(refresh);
  if (value === null) {
    return null;
  }
  const set = (name: Setting, text: string | null) =>
    ask("PATCH /v1/internet", { body: { [name]: text } }).then(refresh);
  const field = (name: Setting, like: string) => (
    <AddField name={words[name]} like={like} action={words.use} onAdd={(text) => set(name, text)} />
  );
  const reset = (name: Setting) => (
    <Button onClick={() => set(name, null)}>
      {name === "turn_server" ? texts.devices.remove : words.reset}
    </Button>
  );
  return (
    <>
      <Part title={words.turn_server} about={words.aboutTurn}>
        {value.turn_server && (
          <ul>
            <Entry name={value.turn_server} ways={reset("turn_server")}>
              {null}
            </Entry>
          </ul>
        )}
        {field("turn_server", "turn://user:password@turn.example.org:3478")}
      </Part>
      <Part title={words.ntfy_servers} about={words.aboutNtfy}>
        <ul>
          {value.ntfy_servers.map((each) => (
            <Entry key={each.url} name={each.url} ways={reset("ntfy_servers")}>
              <p class="soft">{words.sent(each.sent_today, value.daily_messages)}</p>
              {each.cause && <Cause of={each} />}
            </Entry>
          ))}
        </ul>
        {field("ntfy_servers", "https://ntfy.example.org#token")}
      </Part>
      <Part title={words.stun_server} about={words.aboutStun}>
        <ul>
          <Entry name={value.stun_server} ways={reset("stun_server")}>
            {null}
          </Entry>
        </ul>
        {field("stun_server", "stun.example.org:3478")}
      </Part>
    </>
  );
}

function Cause({ of }: { of: Parameters<typeof sentencesOf<"cause" | "fix">>[0] }) {
  return <p class="device-behind">{sentencesOf(of, "cause", "fix")}</p>;
}
