// Tells if a notes folder waits for the person.

import { spaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { settingsAddress } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { PausedCards } from "./paused.tsx";
import { usePolling } from "./polling.ts";

const EVERY_MS = 15_000;

export function FolderCards() {
  const { value, refresh } = useAnswer("GET /v1/notes-folders", {});
  usePolling(refresh, EVERY_MS);
  const waiting = value?.items.filter(({ cause, paused }) => cause !== null && !paused) ?? [];
  return (
    <>
      <PausedCards />
      {waiting.map(({ path, source }) => (
        <p key={path} class="card">
          <a href={settingsAddress(spaceId, "folders")}>{texts.shell.folderWaits(source)}</a>
        </p>
      ))}
    </>
  );
}
