// What is shown while no note is open: the recent ones, or how to get some.

import { abilities } from "../api/abilities.ts";
import { spaceId } from "../api/space.ts";
import { changesNodes } from "../api/use_answer.ts";
import { dialog } from "../shell/beside.ts";
import { Button, ErrorLine, Headline, SharedSign, ThoughtLine } from "../shell/pieces.tsx";
import { folderNameOf } from "../shell/reading.ts";
import { addressTo, goToAddress, settingsAddress } from "../shell/route.ts";
import { canEdit } from "../spaces/current.ts";
import { canCreate } from "../spaces/new_notes.ts";
import { referenceTo } from "../spaces/references.ts";
import { readVaultNodes, useVault } from "../spaces/whole_vault.ts";
import { ago, texts } from "../texts/texts.ts";
import { askForNote } from "../tree/arranging.ts";
import { Cards } from "./cards.tsx";
import { RecentTabs } from "./tabs.tsx";

const SHOWN = 12;
const RECENT = { order: "updated", written: true, subtopics: false, limit: SHOWN + 1 } as const;
const words = texts.home;

export function Home() {
  const { value, problem, refresh } = useVault(
    "recent",
    (signal) => readVaultNodes(RECENT, signal),
    changesNodes(),
  );
  const isEmpty = value?.length === 0;
  // In a shared space, the folder chooser would cover the warning about its members.
  const asksAtOnce = spaceId === null ? ["open"] : [];
  return (
    <div class="home-screen">
      <Headline>{isEmpty ? words.empty : words.recent}</Headline>
      <RecentTabs current="latest" />
      <p class="home-actions">
        {canCreate.value && (
          <Button kind="main" onClick={askForNote}>
            {texts.sidebar.newNote}
          </Button>
        )}
        {isEmpty && canEdit.value && abilities.canAdminister && (
          <>
            <Button onClick={() => goToAddress(settingsAddress(spaceId, "folders", ...asksAtOnce))}>
              {words.openFolder}
            </Button>
            <Button onClick={() => goToAddress(settingsAddress(spaceId, "import"))}>
              {words.import}
            </Button>
          </>
        )}
        <Button
          onClick={() => {
            dialog.value = "palette";
          }}
        >
          {words.commands}
        </Button>
      </p>
      {(value || problem) && <Cards />}
      <ErrorLine problem={problem} onRetry={refresh} />
      <ul class="home-recent" aria-label={words.recent}>
        {value?.slice(0, SHOWN).map((node) => (
          <li key={referenceTo(node)}>
            <ThoughtLine node={node}>
              <small>
                {[folderNameOf(node), ago(node.updated_at)].filter(Boolean).join(" · ")}
                <SharedSign node={node} />
              </small>
            </ThoughtLine>
          </li>
        ))}
      </ul>
      {value && value.length > SHOWN && (
        <a class="soft" href={addressTo("alive", "time")}>
          {texts.sidebar.allNotes}
        </a>
      )}
    </div>
  );
}
