// The Graph view: the notes and their links, and a slider for the past.

import { useState } from "preact/hooks";
import type { LandNames } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { SpaceChoice } from "../shell/choice.tsx";
import { goIn } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { Strip } from "../time/strip.tsx";
import { Controls, useMatches } from "./controls.tsx";
import { PLACES } from "./following.ts";
import { Land } from "./land.tsx";

export function Graph({ space }: { space: SpaceId }) {
  const [typed, setTyped] = useState("");
  const filtered = useMatches(space, typed);
  const { value: names, problem } = useAnswer(
    "GET /v1/land/names",
    { space },
    ({ type }) => PLACES.test(type) || type.startsWith("node."),
  );
  return (
    <>
      <div class="land-beside">
        <div class="land-title">
          <h1>{texts.shell.land}</h1>
          <SpaceChoice chosen={space} onChoose={(chosen) => goIn(chosen, "graph")} />
          {names?.is_laying_out ? (
            <label class="soft">
              {texts.land.layingOut}
              <progress />
            </label>
          ) : (
            <p class="soft">{names && aboutLayout(names)}</p>
          )}
        </div>
        <Controls
          typed={typed}
          onInput={setTyped}
          {...filtered}
          problem={filtered.problem ?? problem}
        />
        <Strip space={space} />
      </div>
      <Land
        space={space}
        regions={names?.items ?? []}
        matches={filtered.matches?.numbers ?? null}
      />
    </>
  );
}

function aboutLayout({ by_meaning, by_links }: LandNames): string {
  if (by_links === 0) {
    return by_meaning === 0 ? "" : texts.home.aboutGraph;
  }
  return by_meaning === 0 ? texts.land.byLinks : texts.land.byBoth(by_links);
}
