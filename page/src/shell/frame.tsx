// The frame around all screens: top bar, land, lists, the open screen, tabs.

import { computed } from "@preact/signals";
import type { ComponentType } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import type { Problem } from "../api/client.ts";
import { phone } from "../api/companion.ts";
import { session } from "../api/session.ts";
import { spaceId } from "../api/space.ts";
import { Resting, useAnswer } from "../api/use_answer.ts";
import { ConflictsCard } from "../conflicts/card.tsx";
import { ErasureCard } from "../erasing/card.tsx";
import { erasing } from "../erasing/erasing.ts";
import { isReady, setup } from "../first_run/setup.ts";
import { Land } from "../land/land.tsx";
import { Lists } from "../lists/lists.tsx";
import { FolderCards } from "../notes/cards.tsx";
import { followDrops } from "../notes/dropping.ts";
import { type Screen, type ScreenProps, screenOf } from "../screens.ts";
import { followSpaces, hasShared, listProblem, space, spaces } from "../spaces/current.ts";
import { Strip } from "../time/strip.tsx";
import { arranging } from "../tree/arranging.ts";
import { dialog, followTitle, hasTree } from "./beside.ts";
import { EmbeddingProgress } from "./embedding_progress.tsx";
import { followKeys } from "./keys.ts";
import { Later } from "./later.tsx";
import { loadPart } from "./loading.ts";
import { NoticeLine, tellNotLoaded } from "./notice.tsx";
import { ErrorLine } from "./pieces.tsx";
import { addressTo, place } from "./route.ts";
import { SignIn } from "./sign_in.tsx";
import { Tabs } from "./tabs.tsx";
import { TopBar } from "./top_bar.tsx";
import { loadMessages } from "../texts/messages.ts";

const FIRST_RUN: Screen = {
  where: "whole",
  hasMessages: true,
  load: async () => (await import("../first_run/first_run.tsx")).FirstRun,
};

const loadPalette = () => import("../palette/palette.tsx");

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
  if (spaceId === null || (space.value && !space.value.closed)) {
    return "open";
  }
  return spaces.value === null && listProblem.value === null ? "asked" : "unavailable";
});

function InSpace() {
  useLayoutEffect(followSpaces, []);
  if (spaceState.value === "unavailable") {
    return <Later needs={loadMessages} load={async () => (await import("../spaces/unavailable.tsx")).Unavailable} />;
  }
  return spaceState.value === "open" ? <SignedIn /> : null;
}

function SignedIn() {
  const [name, ...names] = place.value;
  const screen = screenOf(name);
  const isWhole = screen?.where === "whole";
  const hasLand = useRef(!abilities.hasQuickCapture);
  hasLand.current ||= name !== "say"; // a phone that only catches a thought paints no land
  useLayoutEffect(followKeys, []); // somebody may press `/` at once
  useEffect(followDrops, []);
  useEffect(followTitle, []);
  useReturn();
  return (
    <>
      {hasShared.value && <Later load={async () => (await import("../spaces/line.tsx")).SpaceLine} />}
      <TopBar />
      {hasTree.value && <Later load={async () => (await import("../tree/tree.tsx")).Tree} />}
      <main class={isWhole ? "whole" : "over"}>
        {/* The land stays while it is hidden, so that it is there at once. */}
        <div class="land-place" hidden={isWhole}>
          {/* The lists come first, so that they ask first: they are there sooner than the land. */}
          <div class="land-beside" hidden={screen !== undefined}>
            <Resting.Provider value={isWhole}>
              {hasLand.current && !hasTree.value && <Lists />}
              {hasLand.current && <Strip />}
            </Resting.Provider>
          </div>
          {hasLand.current && <Land />}
        </div>
        {screen && <Opened key={name} screen={screen} names={names} />}
        <div class="cards" hidden={screen !== undefined}>
          {screen === undefined && <ConflictsCard />}
          {screen === undefined && abilities.canAdminister && <ErasureCard />}
          {screen === undefined && abilities.canAdminister && <FolderCards />}
          {screen === undefined && abilities.canAdminister && <ModelCard />}
          {screen === undefined && abilities.canAdminister && <EmbeddingProgress />}
        </div>
      </main>
      {dialog.value === "palette" && <Later load={async () => (await loadPalette()).Palette} />}
      {dialog.value === "keys" && <Later load={async () => (await loadPalette()).Keys} />}
      {erasing.value && <Later needs={loadMessages} load={async () => (await import("../erasing/erase.tsx")).Erase} />}
      {arranging.value && <Later load={async () => (await import("../tree/dialogs.tsx")).ArrangingDialog} />}
      {phone && <phone.Standing />}
      <NoticeLine />
      <Tabs current={name} />
    </>
  );
}

/** Loads the offer of a model only where one is missing; it stays to tell that the model has come. */
function ModelCard() {
  const { value } = useAnswer("GET /v1/models", {}, ({ type }) => type === "embedding.progress");
  const isMissing = value?.items.some((each) => each.is_wanted && each.state !== "installed");
  const [Offer, setOffer] = useState<ComponentType<{ isCard: boolean }> | null>(null);
  useEffect(() => {
    if (isMissing) {
      // It needs no later texts, which `loadPart` would add to the start.
      import("./model_offer.tsx").then((loaded) => setOffer(() => loaded.ModelOffer), tellNotLoaded);
    }
  }, [isMissing]);
  return Offer && <Offer isCard />;
}

/** Who closes a thought goes on by keyboard at the link to it. */
function useReturn(): void {
  const last = useRef(place.value);
  useEffect(() => {
    if (place.value[0] === "land" && document.activeElement === document.body) {
      const from = addressTo(...last.current);
      const links = [...document.querySelectorAll<HTMLElement>("main a")];
      links.find((each) => each.getAttribute("href") === from)?.focus({ preventScroll: true });
    }
    last.current = place.value;
  }, [place.value]);
}

function Opened({ screen, names }: { screen: Screen; names: readonly string[] }) {
  const [Content, setContent] = useState<ComponentType<ScreenProps> | null>(() => screen.content ?? null);
  const [problem, setProblem] = useState<Problem | null>(null);
  useEffect(() => {
    loadPart(screen.load, screen.hasMessages ? loadMessages : undefined).then((loaded) => setContent(() => loaded), setProblem);
  }, [screen]);
  return Content === null ? (
    <ErrorLine problem={problem} />
  ) : (
    <Content names={names} />
  );
}
