// The frame around all screens: the sidebar, the open screen, and dialogs.

import { computed } from "@preact/signals";
import type { ComponentType } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { arranging } from "../actions/arranging.ts";
import { erasing } from "../actions/erasing.ts";
import { loadMove } from "../actions/load_move.ts";
import { abilities } from "../api/abilities.ts";
import { isLocked, type Problem } from "../api/client.ts";
import { phone } from "../api/companion.ts";
import { phraseRequest } from "../api/phrase_request.ts";
import { session } from "../api/session.ts";
import { isReady, setup } from "../api/setup.ts";
import type { SpaceId } from "../api/space.ts";
import {
  followSpaces,
  hasShared,
  listProblem,
  spaces,
  spaceWith,
  vaultSpaces,
} from "../api/spaces.ts";
import { Resting } from "../api/use_answer.ts";
import { AskingApps } from "../devices/asking_apps.tsx";
import { followDrops } from "../notes/dropping.ts";
import { followKeys } from "../palette/keys.ts";
import { Keys, Palette } from "../palette/palette.tsx";
import { Say } from "../say/say.tsx";
import { dialog, followTitle, hasTree, isNarrow } from "../shell/beside.ts";
import { Later } from "../shell/later.tsx";
import { loadPart } from "../shell/loading.ts";
import { focused } from "../shell/menu.tsx";
import { NoticeLine } from "../shell/notice.tsx";
import { onDemand } from "../shell/on_demand.tsx";
import { isSplit, visits } from "../shell/panes.ts";
import { ErrorLine } from "../shell/pieces.tsx";
import { useRedirect } from "../shell/redirect.ts";
import { goBack, goInstead, place, type ScreenProps } from "../shell/route.ts";
import { SignIn } from "../shell/sign_in.tsx";
import { SpaceLine } from "../spaces/line.tsx";
import { loadMessages } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { NewNote } from "../tree/name_form.tsx";
import { type Screen, screenOf } from "./screens.ts";
import { Sidebar, Tabs } from "./sidebar.tsx";

const FIRST_RUN: Screen = {
  where: "whole",
  hasMessages: true,
  load: async () => (await import("../first_run/first_run.tsx")).FirstRun,
};

const Locked = onDemand(async () => (await import("../first_run/locked.tsx")).Locked);
const Graph = onDemand(async () => (await import("../land/graph.tsx")).Graph);

export function Frame() {
  if (session.value === null) {
    return phone ? <phone.Pairing /> : <SignIn />;
  }
  if (isReady.value) {
    return (
      <>
        <InSpace />
        {isLocked.value && <Locked />}
      </>
    );
  }
  return setup.value && <Opened screen={FIRST_RUN} space={null} names={[]} />; // it is known in a moment
}

/** A shared space is shown only once its readers are known, and never another one in its place. */
const spaceState = computed(() => {
  const id = visits.main.value?.space ?? null;
  if (id !== null && id === spaceWith(null)?.id) {
    return "personal";
  }
  if (vaultSpaces.value.includes(id)) {
    return "open";
  }
  return spaces.value === null && listProblem.value === null ? "asked" : "unavailable";
});

function InSpace() {
  useLayoutEffect(followSpaces, []);
  useRedirect(spaceState.value === "personal" || null, () => goInstead(null, ...place.value));
  if (spaceState.value === "unavailable") {
    return (
      <Later
        needs={loadMessages}
        load={async () => (await import("../spaces/unavailable.tsx")).Unavailable}
      />
    );
  }
  return spaceState.value === "open" ? <SignedIn /> : null;
}

function SignedIn() {
  const isSearching = place.value[0] === "say";
  const { space = null, place: behind = [] } = visits.main.value ?? {};
  const [name = "", ...names] = isSearching ? behind : place.value;
  const screen = name === "graph" || name === "" ? undefined : (screenOf(name) ?? screenOf("home"));
  const graph = useRef<SpaceId | undefined>(undefined);
  graph.current =
    name === "graph" ? space : vaultSpaces.value.find((each) => each === graph.current);
  useLayoutEffect(followKeys, []); // somebody may press `/` at once
  useEffect(followDrops, []);
  useEffect(followTitle, []);
  return (
    <>
      <SpaceLine />
      <Sidebar />
      <main class={screen?.where ?? "over"} inert={isNarrow.value && hasTree.value}>
        <div inert={isSearching} aria-hidden={isSearching || undefined}>
          {/* The graph stays while it is hidden, so that it keeps its zoom. */}
          {graph.current !== undefined && (
            <div class="land-place" hidden={name !== "graph"}>
              <Resting.Provider value={name !== "graph"}>
                <Graph key={graph.current} space={graph.current} />
              </Resting.Provider>
            </div>
          )}
          {screen && <Opened key={name} screen={screen} space={space} names={names} />}
        </div>
        {isSplit.value && (
          <div class="second-pane" inert={isSearching} aria-hidden={isSearching || undefined}>
            <Later load={async () => (await import("./second_pane.tsx")).SecondPane} />
          </div>
        )}
        {isSearching && <Search />}
      </main>
      {dialog.value === "palette" && <Palette />}
      {dialog.value === "keys" && <Keys />}
      {erasing.value && (
        <Later
          needs={loadMessages}
          load={async () => (await import("../erasing/erase.tsx")).Erase}
        />
      )}
      {arranging.value?.what === "new" && <NewNote space={arranging.value.space} />}
      {arranging.value && arranging.value.what !== "new" && (
        <Later load={async () => (await import("./dialogs.tsx")).ArrangingDialog} />
      )}
      {hasShared.value && <Later load={async () => (await loadMove()).MoveDialog} />}
      {phraseRequest.value && (
        <Later load={async () => (await import("../first_run/phrase.tsx")).PhraseDialog} />
      )}
      {phone && <phone.Standing />}
      {abilities.canAdminister && <AskingApps />}
      <NoticeLine />
      <Tabs />
    </>
  );
}

/** Stands over the screen, and gives the focus back to it. */
function Search() {
  const [opener] = useState(focused);
  // An ordinary effect has no clean-up yet if the search closes within a frame.
  useLayoutEffect(
    () => () => {
      requestAnimationFrame(() => {
        if (document.activeElement === document.body && opener instanceof HTMLElement) {
          opener.focus({ preventScroll: true });
        }
      });
    },
    [],
  );
  return (
    <div class="say-place">
      <h1>{texts.sidebar.search}</h1>
      <button
        type="button"
        class="say-backdrop"
        tabIndex={-1}
        aria-label={texts.common.close}
        onClick={goBack}
      />
      <Say names={place.value.slice(1)} />
    </div>
  );
}

/** Another space mounts the screen anew, so no component ever changes its space. */
function Opened({ screen, space, names }: ScreenProps & { screen: Screen }) {
  const [Content, setContent] = useState<ComponentType<ScreenProps> | null>(
    () => screen.content ?? null,
  );
  const [problem, setProblem] = useState<Problem | null>(null);
  useEffect(() => {
    if (screen.content) {
      return;
    }
    loadPart(screen.load, screen.hasMessages ? loadMessages : undefined).then(
      (loaded) => setContent(() => loaded),
      setProblem,
    );
  }, [screen]);
  return Content === null ? (
    <ErrorLine problem={problem} />
  ) : (
    <Content key={space} space={space} names={names} />
  );
}
