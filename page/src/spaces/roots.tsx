// Lists the spaces outside the vault. An offline phone has no tree of other spaces, so it lists all.

import { abilities } from "../api/abilities.ts";
import { pageOf } from "../api/space.ts";
import { addressTo } from "../shell/route.ts";
import { dropsFor } from "../tree/dragging.ts";
import { idOf, isWritable, sharedFolders, space, spaces } from "./current.ts";
import { nameOfSpace, words } from "./texts.ts";

export function Roots() {
  const listed = (spaces.value ?? []).filter(
    ({ id }) => abilities.canWorkOffline || !sharedFolders.value.some((each) => each.space === id),
  );
  return listed.length < 2 ? null : (
    <section class="space-roots" aria-label={words.title}>
      <h2 class="kind">
        <a class="space-roots-title" href={addressTo("settings", "sharing")}>
          {words.title}
        </a>
      </h2>
      <ul>
        {listed.map((each) => (
          <li key={each.id} class={each.personal ? "tree-row" : "tree-row is-shared"}>
            <a
              href={each === space.value ? addressTo("home") : pageOf(idOf(each))}
              aria-current={each === space.value ? "true" : undefined}
              dir="auto"
              {...(each !== space.value && isWritable(each) && dropsFor(each))}
            >
              {nameOfSpace(each)}
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
