// Search results that stay in the sidebar while one goes through them.

import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { atEvents } from "../api/events.ts";
import { erases } from "../api/use_answer.ts";
import { TaskList } from "../queries/task_list.tsx";
import { isComposing } from "../shell/composing.ts";
import { shows, visits } from "../shell/panes.ts";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { goIn } from "../shell/route.ts";
import { SearchRemark } from "../shell/search_remark.tsx";
import { addStyles } from "../shell/styles.ts";
import { texts } from "../texts/texts.ts";
import { useFoundTasks } from "./found_tasks.ts";
import { HitList, idOfHit, placeOfHit, type VaultHit } from "./hit_list.tsx";
import { useWorded } from "./hits.ts";
import { type KeptSearch, keptSearch, wantsField } from "./kept_search.ts";
import styles from "./sidebar_search.css" with { type: "text" };
import { finding } from "./texts.ts";

addStyles(styles);

/** The search dialog may show the same hit at the same time. */
const idOf = (hit: VaultHit) => `kept-${idOfHit(hit)}`;

export function SidebarSearch() {
  return keptSearch.value && <Results search={keptSearch.value} />;
}

function Results({ search: { words, filters } }: { search: KeptSearch }) {
  const field = useRef<HTMLInputElement>(null);
  const [round, setRound] = useState(0);
  const again = () => setRound((before) => before + 1);
  const tasks = useFoundTasks(words.trim(), filters);
  const forNotes = tasks.isTaskSearch ? "" : words.trim();
  const { shown, problem, latest, more } = useWorded(forNotes, filters, round);
  // Other changes leave the list alone, so that a hit stays while it is being edited.
  useEffect(
    () => atEvents((event) => (erases(event) || event.type === "node.deleted") && again()),
    [],
  );
  useLayoutEffect(() => {
    if (wantsField.value) {
      wantsField.value = false;
      field.current?.focus();
      field.current?.select();
    }
  }, [wantsField.value]);

  const open = shown.items.find(({ node }) => shows(visits.main.value, node));
  const openFirst = async () => {
    const found = await latest();
    return (
      found.items[0] && goIn(found.items[0].node.space, ...placeOfHit(found.items[0], found.words))
    );
  };
  const onKey = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (isComposing(event)) {
      return;
    }
    if (step) {
      event.preventDefault();
      moveFocus(event.currentTarget as HTMLElement, step);
    } else if (event.key === "Escape") {
      event.preventDefault();
      close();
    } else if (event.key === "Enter" && event.target === field.current) {
      void openFirst().catch(() => undefined); // `problem` shows it
    }
  };
  const times: Record<string, string> = finding.times;
  const limits = [
    filters.tag && `#${filters.tag}`,
    filters.folder,
    filters.days && times[filters.days],
  ];
  return (
    <search class="kept-search" aria-label={finding.inSidebar} onKeyDown={onKey}>
      <div class="kept-search-top">
        <input
          ref={field}
          type="text"
          dir="auto"
          placeholder={texts.sidebar.search}
          aria-label={finding.inSidebar}
          value={words}
          onInput={({ currentTarget }) => {
            keptSearch.value = { words: currentTarget.value, filters };
          }}
        />
        <button
          type="button"
          class="sidebar-item"
          title={finding.toFiles}
          aria-label={finding.toFiles}
          onClick={close}
        >
          ✕
        </button>
      </div>
      {limits.some(Boolean) && <p class="faint">{limits.filter(Boolean).join(" · ")}</p>}
      <div class="kept-search-hits" data-words={shown.words}>
        <ErrorLine problem={problem} onRetry={again} />
        <SearchRemark answer={shown} />
        {tasks.found && <TaskList key={words} found={tasks.found} refresh={tasks.refresh} />}
        <HitList hits={shown.items} words={shown.words} chosen={open && idOf(open)} idOf={idOf} />
        {shown.words !== "" && shown.items.length === 0 && <p class="faint">{finding.none}</p>}
        {shown.next && <Button onClick={more}>{finding.more}</Button>}
      </div>
    </search>
  );
}

function moveFocus(within: HTMLElement, step: number): void {
  const stops = [...within.querySelectorAll<HTMLElement>("input:enabled, a")];
  stops[stops.indexOf(document.activeElement as HTMLElement) + step]?.focus();
}

function close(): void {
  keptSearch.value = null;
  document.querySelector<HTMLElement>(".sidebar-actions a")?.focus();
}
