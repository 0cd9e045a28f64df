// The roots of the spaces in the tree. Choosing one loads the page for it.

import { pageOf } from "../api/space.ts";
import { addressTo } from "../shell/route.ts";
import { dropsFor } from "../tree/dragging.ts";
import { idOf, isWritable, space, spaces } from "./current.ts";
import { nameOfSpace, words } from "./texts.ts";

export function Roots() {
  return (
    <section class="space-roots" aria-label={words.title}>
      <h2 class="kind">
        <a class="space-roots-title" href={addressTo("settings", "sharing")}>
          {words.title}
        </a>
      </h2>
      <ul>
        {spaces.value?.map((each) => (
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
