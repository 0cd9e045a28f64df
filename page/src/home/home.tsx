// What is shown while no note is open: the recent ones, or how to get some.

import { askForNote } from "../actions/arranging.ts";
import { abilities } from "../api/abilities.ts";
import { referenceTo } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import { changesNodes } from "../api/use_answer.ts";
import { readVaultNodes, useVault } from "../api/whole_vault.ts";
import { dialog } from "../shell/beside.ts";
import { Button, ErrorLine, Headline, SharedSign, ThoughtLine } from "../shell/pieces.tsx";
import { folderNameOf } from "../shell/reading.ts";
import { addressIn, go, type ScreenProps, settingsOf } from "../shell/route.ts";
import { RecentTabs } from "../shell/tabs.tsx";
import { ago, texts } from "../texts/texts.ts";
import { Cards } from "./cards.tsx";

const SHOWN = 12;
const RECENT = { order: "updated", written: true, subtopics: false, limit: SHOWN + 1 } as const;
const words = texts.home;

/** Without a space, it lists all of them. */
export function Home({ space }: ScreenProps) {
  const { value, problem, refresh } = useVault(
    "recent",
    (signal) => readVaultNodes(RECENT, signal, space),
    changesNodes(),
  );
  const isEmpty = value?.length === 0;
  return (
    <div class="home-screen">
      <Headline>{isEmpty ? words.empty : words.recent}</Headline>
      <RecentTabs space={space} current="latest" />
      <p class="home-actions">
        {canEdit(space) && (
          <Button kind="main" onClick={() => askForNote(space)}>
            {texts.sidebar.newNote}
          </Button>
        )}
        {isEmpty && canEdit(space) && abilities.canAdminister && (
          <>
            <Button onClick={() => go(...settingsOf(space, "folders", "open"))}>
              {words.openFolder}
            </Button>
            <Button onClick={() => go(...settingsOf(space, "import"))}>{words.import}</Button>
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
      {(value || problem) && <Cards space={space} />}
      <ErrorLine problem={problem} onRetry={refresh} />
      <ul class="home-recent" aria-label={words.recent}>
        {value?.slice(0, SHOWN).map((node) => (
          <li key={referenceTo(node)}>
            <ThoughtLine space={node.space} node={node}>
              <small>
                {[folderNameOf(node), ago(node.updated_at)].filter(Boolean).join(" · ")}
                <SharedSign node={node} />
              </small>
            </ThoughtLine>
          </li>
        ))}
      </ul>
      {value && value.length > SHOWN && (
        <a class="soft" href={addressIn(space, "alive", "time")}>
          {texts.sidebar.allNotes}
        </a>
      )}
    </div>
  );
}
