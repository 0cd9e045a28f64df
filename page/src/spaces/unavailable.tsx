// Stands in place of the page if the address names a space that cannot be shown.

import { pageOf } from "../api/space.ts";
import { Rings } from "../shell/rings.tsx";
import { addressTo } from "../shell/route.ts";
import { messageOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { listProblem, space, spaces } from "./current.ts";
import { words } from "./texts.ts";

export function Unavailable() {
  const [title, why] = explanation();
  return (
    <main class="sign-in">
      <Rings />
      <h1>{title}</h1>
      <p role="alert">{why}</p>
      <p>
        <a href={pageOf(null) + addressTo("settings", "sharing")}>{words.toSpaces}</a>
      </p>
    </main>
  );
}

function explanation(): [title: string, why: string] {
  if (spaces.value === null) {
    return [words.closed, listProblem.value?.message || texts.common.unreachable];
  }
  return space.value
    ? [words.closed, messageOf(space.value, "closed")]
    : [words.unknown, words.unknownWhy];
}
