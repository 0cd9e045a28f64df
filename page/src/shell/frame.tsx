// The frame around all screens: the sidebar, the open screen, and dialogs.

import { computed } from "@preact/signals";
import type { ComponentType } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import type { Problem } from "../api/client.ts";
import { phone } from "../api/companion.ts";
import { session } from "../api/session.ts";
import { shownSpace } from "../api/space.ts";
import { Resting } from "../api/use_answer.ts";
import { AskingApps } from "../devices/asking_apps.tsx";
import { erasing } from "../erasing/erasing.ts";
import { phraseRequest } from "../first_run/phrase_request.ts";
import { isReady, setup } from "../first_run/setup.ts";
import { followDrops } from "../notes/dropping.ts";
import { Keys, Palette } from "../palette/palette.tsx";
import { Say } from "../say/say.tsx";
import { type Screen, type ScreenProps, screenOf } from "../screens.ts";
import { followSpaces, hasShared, listProblem, space, spaces } from "../spaces/current.ts";
import { useSwitching } from "../spaces/switching.ts";
import { loadMessages } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { arranging } from "../tree/arranging.ts";
import { NewNote } from "../tree/name_form.tsx";
import { dialog, followTitle, hasTree, isNarrow } from "./beside.ts";
import { followKeys } from "./keys.ts";
import { Later } from "./later.tsx";
import { loadPart } from "./loading.ts";
import { focused } from "./menu.tsx";
import { NoticeLine } from "./notice.tsx";
import { isSplit, isSwitching } from "./panes.ts";
import { Button, ErrorLine } from "./pieces.tsx";
import { behind, goBack, place } from "./route.ts";
import { Sidebar, Tabs } from "./sidebar.tsx";
import { SignIn } from "./sign_in.tsx";

const FIRST_RUN: Screen = {
  where: "whole",
  hasMessages: true,
  load: async () => (await import("../first_run/first_run.tsx")).FirstRun,
};

export function Frame() {
  if (session.value === null) {
    return phone ? <phone.Pairing /> : <SignIn />;
  }
  if (isReady.value) {
    return <InSpace />;
  }
  return setup.value && <Opened screen={FIRST_RUN} names={[]} />; // it is known in a moment
}

/** A shared space is shown only once its readers are known, and never another one in its place. */
const spaceState = computed(() => {
  if (shownSpace.value === null || (space.value && !space.value.closed)) {
    return "open";
  }
  return spaces.value === null && listProblem.value === null ? "asked" : "unavailable";
});

function InSpace() {
  useLayoutEffect(followSpaces, []);
  useSwitching();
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
  const [name = "", ...names] = (isSearching ? behind.value : place.value) ?? [];
  const screen = name === "graph" || name === "" ? undefined : (screenOf(name) ?? screenOf("home"));
  const hasGraph = useRef(false);
  const isShown = !isSwitching.value;
  hasGraph.current = isShown && (hasGraph.current || name === "graph");
  useLayoutEffect(followKeys, []); // somebody may press `/` at once
  useEffect(followDrops, []);
  useEffect(followTitle, []);
  return (
    <>
      {hasShared.value && (
        <Later load={async () => (await import("../spaces/line.tsx")).SpaceLine} />
      )}
      <Sidebar />
      <main class={screen?.where ?? "over"} inert={isNarrow.value && hasTree.value}>
        <div inert={isSearching} aria-hidden={isSearching || undefined}>
          {/* The graph stays while it is hidden, so that it keeps its zoom. */}
          {hasGraph.current && (
            <div class="land-place" hidden={name !== "graph"}>
              <Resting.Provider value={name !== "graph"}>
                <Later load={async () => (await import("../land/graph.tsx")).Graph} />
              </Resting.Provider>
            </div>
          )}
          {screen && <Opened key={name} screen={screen} names={names} />}
        </div>
        {isShown && isSplit.value && (
          <div class="second-pane" inert={isSearching} aria-hidden={isSearching || undefined}>
            <Later load={async () => (await import("./second_pane.tsx")).SecondPane} />
          </div>
        )}
        {isSearching && <Search />}
        {!isShown && (
          <p class="space-switching soft">
            {texts.tree.switching}{" "}
            <Button onClick={() => location.reload()}>{texts.shell.reload}</Button>
          </p>
        )}
      </main>
      {isShown && dialog.value === "palette" && <Palette />}
      {dialog.value === "keys" && <Keys />}
      {isShown && erasing.value && (
        <Later
          needs={loadMessages}
          load={async () => (await import("../erasing/erase.tsx")).Erase}
        />
      )}
      {isShown && arranging.value?.what === "new" && <NewNote />}
      {isShown && arranging.value && arranging.value.what !== "new" && (
        <Later load={async () => (await import("../tree/dialogs.tsx")).ArrangingDialog} />
      )}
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
  useEffect(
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

function Opened({ screen, names }: { screen: Screen; names: readonly string[] }) {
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
  if (isSwitching.value) {
    return null;
  }
  return Content === null ? <ErrorLine problem={problem} /> : <Content names={names} />;
}
