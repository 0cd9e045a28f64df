// Stands in place of the page if the address names a space that cannot be shown.

import { listProblem, type Space, spaces, spaceWith } from "../api/spaces.ts";
import { visits } from "../shell/panes.ts";
import { Rings } from "../shell/rings.tsx";
import { addressTo } from "../shell/route.ts";
import { words } from "../shell/space_names.ts";
import { messageOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";

export function Unavailable() {
  const [title, why] = explanation(spaceWith(visits.main.value?.space ?? null));
  return (
    <main class="sign-in">
      <Rings />
      <h1>{title}</h1>
      <p role="alert">{why}</p>
      <p>
        <a href={addressTo("settings", "sharing")}>{words.toSpaces}</a>
      </p>
    </main>
  );
}

function explanation(space: Space | undefined): [title: string, why: string] {
  if (spaces.value === null) {
    return [words.closed, listProblem.value?.message || texts.common.unreachable];
  }
  return space ? [words.closed, messageOf(space, "closed")] : [words.unknown, words.unknownWhy];
}
