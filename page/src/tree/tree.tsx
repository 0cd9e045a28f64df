// The column at the left: today, pinned and recent notes, folders, parents and tags.

import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import type { NodeDocument } from "../api/schema.ts";
import { changesNodes, useAnswer } from "../api/use_answer.ts";
import { dialog, hasTree, opened, wantsFocus } from "../shell/beside.ts";
import { openToday } from "../shell/keys.ts";
import { Button } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { addressTo } from "../shell/route.ts";
import { canEdit, hasShared } from "../spaces/current.ts";
import { Roots } from "../spaces/roots.tsx";
import { texts } from "../texts/texts.ts";
import { type Kind, Leaf, Level, useBranches } from "./branches.tsx";
import { Arrangeable, Selection } from "./folders.tsx";
import { usePins } from "./pins.ts";
import { reveal } from "./state.ts";
import { words } from "./texts.ts";

const RECENT = 5;

export function Tree() {
  const recent = useAnswer("GET /v1/nodes", { query: { order: "updated", written: true, limit: RECENT } }, changesNodes());
  const folders = <Whole tree="folder" />;
  const source = opened.value?.source;
  useEffect(() => source && reveal(`${source.name}/${source.item}`), [source?.name, source?.item]);
  useEffect(() => {
    if (wantsFocus.value) {
      wantsFocus.value = false;
      document.querySelector<HTMLElement>(".tree-today button, .space-roots [aria-current]")?.focus();
    }
  }, []);
  return (
    <nav class="tree" aria-label={texts.shell.tree} onKeyDown={followArrows} onClick={makeRoom}>
      <div class="tree-content">
        {hasShared.value && <Roots />}
        {canEdit.value && (
          <div class="tree-today">
            <Button onClick={openToday}>{words.today}</Button>
          </div>
        )}
        <Some title={texts.lists.pinned} nodes={usePins()} />
        <Some title={words.recent} nodes={recent.value?.items ?? []} />
        {canEdit.value ? <Arrangeable>{folders}</Arrangeable> : folders}
        <Whole tree="parent" />
        <Whole tree="tag" />
      </div>
      <Selection />
      <div class="tree-foot">
        <a href={addressTo("notes")}>{texts.shell.inAndOut}</a>
        <Button kind="text" onClick={() => (dialog.value = "palette")}>
          {words.commands}
        </Button>
        <Button kind="text" onClick={() => (dialog.value = "keys")}>
          {words.keys}
        </Button>
      </div>
    </nav>
  );
}

function Some({ title, nodes }: { title: string; nodes: readonly NodeDocument[] }) {
  return nodes.length === 0 ? null : (
    <Section title={title}>
      <ul>
        {nodes.map((node) => (
          <li key={node.key} class="tree-row">
            <Leaf of={node.key} name={nameOf(node)} />
          </li>
        ))}
      </ul>
    </Section>
  );
}

function Whole({ tree }: { tree: Kind }) {
  const branches = useBranches(tree, "");
  return branches[0].length === 0 ? null : (
    <Section title={words[tree]}>
      <Level tree={tree} way={tree} branches={branches} />
    </Section>
  );
}

function Section({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <section aria-label={title}>
      <h2 class="kind">{title}</h2>
      {children}
    </section>
  );
}

/** In a narrow window the tree covers all, so it goes when something is chosen. */
function makeRoom({ target }: MouseEvent): void {
  if (matchMedia("(max-width: 760px)").matches && (target as Element).closest("a, .tree-today button")) {
    hasTree.value = false;
  }
}

/** Up and down go from row to row; right opens a branch, left closes it or goes to the one above. */
function followArrows(event: KeyboardEvent): void {
  const here = (event.target as Element).closest(".tree-row, .tree-today");
  const rows = [...(event.currentTarget as Element).querySelectorAll(".tree-today, .tree-row")];
  const at = here === null ? -1 : rows.indexOf(here);
  const toggle = here?.querySelector<HTMLElement>("[aria-expanded]");
  const above = here?.closest("ul")?.closest("li")?.firstElementChild;
  const ways = { ArrowDown: rows[at + 1], ArrowUp: rows[at - 1], Home: rows[0], End: rows.at(-1), ArrowLeft: above, ArrowRight: here };
  if (event.altKey || !Object.hasOwn(ways, event.key)) {
    return;
  }
  event.preventDefault();
  if (toggle && event.key === (toggle.getAttribute("aria-expanded") === "true" ? "ArrowLeft" : "ArrowRight")) {
    toggle.click();
  } else {
    (ways[event.key as keyof typeof ways]?.lastElementChild as HTMLElement | undefined)?.focus();
  }
}
