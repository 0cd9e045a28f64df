// The Graph view: the notes by meaning, the most active ones, and a slider for the past.

import { Lists } from "../lists/lists.tsx";
import { texts } from "../texts/texts.ts";
import { Strip } from "../time/strip.tsx";
import { Land } from "./land.tsx";

export function Graph() {
  return (
    <>
      <div class="land-beside">
        <div class="land-title">
          <h1>{texts.shell.land}</h1>
          <p class="soft">{texts.home.aboutGraph}</p>
        </div>
        <Lists />
        <Strip />
      </div>
      <Land />
    </>
  );
}
