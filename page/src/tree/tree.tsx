// The middle of the sidebar: pinned notes, one tree of all notes, and tags.

import { computed, untracked, useSignalEffect } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { isInVault, pathInVault, vaultSpaces } from "../api/spaces.ts";
import { opened, wantsFocus } from "../shell/beside.ts";
import { FoldButton } from "../shell/fold.tsx";
import { nameOf } from "../shell/reading.ts";
import { remembered } from "../shell/remembered.ts";
import { addressIn, addressTo } from "../shell/route.ts";
import { spaceName } from "../shell/space_names.ts";
import { texts } from "../texts/texts.ts";
import { Leaf, Level, useBranches } from "./branches.tsx";
import { dropsFor } from "./dragging.ts";
import { Arrangeable, Selection } from "./folders.tsx";
import { useVaultPins } from "./pins.ts";
import { reveal } from "./state.ts";
import { words } from "./texts.ts";

const showsTags = remembered("tags");
const openPath = computed(() => {
  const source = opened.value?.source;
  return source && `${source.name}/${source.item}`;
});
const openSpace = computed(() => opened.value?.space ?? null);

export function Tree() {
  useEffect(() => {
    if (wantsFocus.value) {
      wantsFocus.value = false;
      document.querySelector<HTMLElement>(".tree-all")?.focus();
    }
  }, []);
  return (
    <nav class="tree" aria-label={texts.shell.tree} onKeyDown={followArrows}>
      <div class="tree-content">
        <Pinned />
        <section aria-label={words.files}>
          <div class="tree-heading" {...dropsFor(null)}>
            <h2 class="kind">{words.files}</h2>
            <a class="tree-all" href={addressTo("alive", "time")}>
              {texts.sidebar.allNotes}
            </a>
          </div>
          <Arrangeable>
            <Files />
            {vaultSpaces.value.map((space) => space && <OutsideVault key={space} space={space} />)}
          </Arrangeable>
        </section>
      </div>
      <section class="tree-tags" aria-label={words.tag}>
        <h2 class="kind tree-heading">
          <FoldButton
            isOpen={showsTags.value}
            onToggle={() => {
              showsTags.value = !showsTags.value;
            }}
          >
            {words.tag}
          </FoldButton>
        </h2>
        {showsTags.value && <Tags />}
      </section>
      <Selection />
    </nav>
  );
}

function Pinned() {
  const nodes = useVaultPins();
  return nodes.length === 0 ? null : (
    <section aria-label={texts.lists.pinned}>
      <h2 class="kind">{texts.lists.pinned}</h2>
      <ul>
        {nodes.map((node) => (
          <li key={`${node.space} ${node.key}`} class="tree-row">
            <Leaf of={node.key} space={node.space} name={nameOf(node)} />
          </li>
        ))}
      </ul>
    </section>
  );
}

/** The notes folders, and below them the notes and mind maps that have no file. */
function Files() {
  const folders = useBranches("folder", "", null);
  const only = folders[0].length === 1 ? folders[0][0] : undefined;
  useEffect(() => void (only && reveal(`${only.below}/`, only.space)), [only?.below, only?.space]);
  useSignalEffect(() => {
    const [path, space] = [openPath.value, openSpace.value];
    if (path) {
      reveal(
        untracked(() => pathInVault(space, path)),
        null,
      );
      reveal(path, space);
    }
  });
  return (
    <>
      <Level tree="folder" way="folder" branches={folders} />
      <Level tree="unfiled" way="unfiled" branches={useBranches("unfiled", "", null)} />
    </>
  );
}

/** The notes of a shared space that are in none of its folders in the vault. */
function OutsideVault({ space }: { space: string }) {
  const [folders, unfiled] = [useBranches("folder", "", space), useBranches("unfiled", "", space)];
  return isInVault(space) && folders[0].length + unfiled[0].length === 0 ? null : (
    <>
      <h3 class="kind kind-others tree-heading tree-space">
        <a href={addressIn(space, "home")} dir="auto" {...dropsFor(space)}>
          {spaceName(space)}
        </a>
      </h3>
      <Level tree="folder" way="folder" branches={folders} />
      <Level tree="unfiled" way={`unfiled ${space}`} branches={unfiled} />
    </>
  );
}

function Tags() {
  return <Level tree="tag" way="tag" branches={useBranches("tag", "", null)} />;
}

/** Up and down go from row to row; right opens a branch, left closes it or goes to the one above. */
function followArrows(event: KeyboardEvent): void {
  const here = (event.target as Element).closest(".tree-row, .tree-heading");
  const rows = [...(event.currentTarget as Element).querySelectorAll(".tree-heading, .tree-row")];
  const at = here === null ? -1 : rows.indexOf(here);
  const toggle = here?.querySelector<HTMLElement>("[aria-expanded]");
  const above = here?.closest("ul")?.closest("li")?.firstElementChild;
  const ways = {
    ArrowDown: rows[at + 1],
    ArrowUp: rows[at - 1],
    Home: rows[0],
    End: rows.at(-1),
    ArrowLeft: above,
    ArrowRight: here,
  };
  if (event.altKey || !Object.hasOwn(ways, event.key)) {
    return;
  }
  event.preventDefault();
  if (
    toggle &&
    event.key === (toggle.getAttribute("aria-expanded") === "true" ? "ArrowLeft" : "ArrowRight")
  ) {
    toggle.click();
  } else {
    (ways[event.key as keyof typeof ways]?.lastElementChild as HTMLElement | undefined)?.focus();
  }
}
