// One field that says a new thought and finds what was said before.

import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { isReachable } from "../api/client.ts";
import { phone } from "../api/companion.ts";
import type { NamedList, NodeDocument } from "../api/schema.ts";
import type { SpaceId, NodeRef } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Tell } from "../posting/load_tell.ts";
import { focusTask, TaskList } from "../queries/task_list.tsx";
import { isNarrow } from "../shell/beside.ts";
import { isComposing } from "../shell/composing.ts";
import { fitHeight } from "../shell/field_height.ts";
import { writeAheadAfter } from "../shell/written_ahead.ts";
import { ModelOffer } from "../shell/model_offer.tsx";
import { useAttempt } from "../shell/notice.tsx";
import { onDemand } from "../shell/on_demand.tsx";
import { wantsBeside } from "../shell/panes.ts";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { go, goBack, type VaultPlace, openNote, goIn, type ScreenProps } from "../shell/route.ts";
import { SpaceChoice } from "../shell/choice.tsx";
import { canEdit, vaultSpaces } from "../api/spaces.ts";
import { readersOfNew } from "../shell/space_names.ts";
import { texts } from "../texts/texts.ts";
import { createNote } from "../actions/arranging.ts";
import { keepDraft, keptDraft } from "./draft.ts";
import { FilterFields } from "./filters.tsx";
import { useFoundTasks } from "./found_tasks.ts";
import { HitList, hasAllWords, idOfHit, isUnwritten, placeOfHit, type VaultHit } from "./hit_list.tsx";
import { type Filters, type Worded, useMeant, useWorded, findWorded } from "./hits.ts";
import { SearchRemark } from "../shell/search_remark.tsx";
import { keepSearch } from "./kept_search.ts";
import { isSameTitle } from "../shell/marks.ts";
import { newThought } from "../shell/new_thought.ts";
import { RecentNotes, findRecent, useRecent } from "./recent_notes.tsx";
import { finding } from "./texts.ts";

const FoundPosts = onDemand(async () => (await import("../circles/matches/found_posts.tsx")).FoundPosts);

const ALL = "all";
/** Ids of the choices that are no hits. */
const MORE = "say-more";
const NEW = "say-new";
const OPERATOR = /(?:^|[\s(-])(?:tag|path|file|content|line|block|section|task(?:-\w+)?|(?:match|ignore)-case):\S/;

/** Its names are none, or `all` with the words, a tag, a folder and a number of days. */
export function Say({ names: [part, asked = "", tag = "", folder = "", days = ""] }: Pick<ScreenProps, "names">) {
  const field = useRef<HTMLTextAreaElement>(null);
  const [text, setText] = useState(asked || keptDraft());
  const [filters, setFilters] = useState<Filters>({ tag, folder, days });
  const [picked, setPicked] = useState<string | null>(null);
  const [space, setSpace] = useState<SpaceId>(null); // that of a new note
  const [told, setTold] = useState<NodeDocument | null>(null);
  const circle = useAnswer("GET /v1/circles", {}).value?.items.find(({ state }) => state === "active") ?? null;
  const isAll = part === ALL;
  const words = text.trim();
  const tasks = useFoundTasks(words.includes("\n") ? "" : words, isAll ? filters : null);
  const hasTasks = tasks.isTaskSearch && tasks.found?.items.length !== 0; // or they are on their way
  const entersTasks = hasTasks && (isAll || !abilities.hasQuickCapture);
  const { shown, problem, latest, more } = useWorded(tasks.isTaskSearch ? "" : words, isAll ? filters : null);
  const { named } = useMeant(space, isAll ? "" : text);
  const mayKeep = !isAll;
  const name = texts.say.name;
  const isEmpty = words === "";
  const isAway = !isReachable.value && !abilities.canWorkOffline;

  const choices = [...shown.items.map(idOfHit), ...(shown.next ? [MORE] : []), ...(mayKeep ? [NEW] : [])];
  const first = abilities.hasQuickCapture && mayKeep && shown.words !== words ? NEW : firstChoice(shown, isAll); // a phone waits for no hits
  // Several lines or a link are a note that somebody writes, and so is what is typed on a phone.
  const isSearch = !mayKeep || !(abilities.hasQuickCapture || /\n|\[\[/.test(words));
  const isQuery = isSearch && OPERATOR.test(words); // Enter must not make a note of it
  const fallback = isSearch && (first ?? NEW) === NEW ? fallbackHit(shown) : undefined;
  const best = fallback ? idOfHit(fallback) : isQuery && first === NEW ? undefined : first;
  const recent = useRecent();
  const recentIds = isEmpty && !isAll ? recent.map((node) => idOfHit({ node })) : [];
  const offered = isEmpty ? recentIds : choices;
  const chosen = offered.find((id) => id === picked) ?? (isEmpty ? recentIds[0] : entersTasks ? undefined : best);
  const pick = (id: string | undefined) => {
    setPicked(id ?? null);
    document.getElementById(id ?? "")?.scrollIntoView({ block: "nearest" });
  };
  const allHits: VaultPlace = ["say", ALL, words, filters.tag, filters.folder, filters.days];
  const showAll = () => {
    go(...allHits);
    field.current?.focus();
  };
  const isBeside = useRef(false);
  const open = (note: NodeRef, at = "") => {
    keepDraft("");
    openNote(note, at, isBeside.current ? "second" : "main");
  };
  /** Returns the new thought, or null if the person must first see that this name is taken. */
  const keep = async (hasSeenTwin: boolean) => {
    if (!hasSeenTwin && !abilities.hasQuickCapture && hasTwin(await latest())) {
      setPicked(NEW);
      return null;
    }
    const node = await createNote(space, newThought(words));
    keepDraft("");
    return node;
  };
  const isTwin = shown.words === words && hasTwin(shown);
  const keepAndOpen = async (hasSeenTwin: boolean) => {
    const node = await keep(hasSeenTwin);
    return node && (abilities.hasQuickCapture ? goOn(node.key) : write(node.key));
  };
  const write = (key: string) => {
    open({ space, key }, "!");
    writeAheadAfter(text, field.current?.value);
  };
  /** Who catches a thought on a phone is done, or has the next one. */
  const goOn = (key: string) => {
    setText("");
    setSpace(null); // a shared space was chosen for that note alone
    field.current?.blur(); // the keyboard would cover the notice
    phone?.tellKept(space, key);
  };
  const wantsNew = useRef(false);
  // Somebody may press Enter again, or before the hits are there.
  const [, enter] = useAttempt(async () => {
    if (wantsNew.current || picked === NEW) {
      await keepAndOpen(isTwin && picked === NEW);
      return;
    }
    const found = picked === chosen ? shown : await latest();
    const id = picked === chosen ? chosen : firstChoice(found, isAll);
    // It asks anew, and waits for the model: speed must not decide whether a note is made.
    const other = isSearch && (id ?? NEW) === NEW ? (isAll ? fallback : fallbackHit(await findWorded(words, null, {}))) : undefined;
    const hit = other ?? found.items.find((each) => idOfHit(each) === id);
    if (hit) {
      open(hit.node, placeOfHit(hit, found.words)[2]);
    } else if (id === MORE) {
      await (isAll ? more() : showAll());
    } else if (id === NEW && !isQuery) {
      await keepAndOpen(false);
    }
  });
  // Enter may come before the list, to return to the note before.
  const [, openRecent] = useAttempt(async () => {
    const node = recent[recentIds.indexOf(chosen ?? "")] ?? (await findRecent())[0];
    return node && open(node);
  });
  const onEnter = () => (isEmpty ? !isAll && !abilities.hasQuickCapture && openRecent() : enter());
  const canStay = !isEmpty && !isNarrow.value;
  const stay = () => {
    keepDraft("");
    goBack();
    keepSearch({ words, filters: isAll ? filters : { tag: "", folder: "", days: "" } });
  };
  const onKey = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    // A phone's keyboard has no Shift+Enter.
    const isNewLine = event.key === "Enter" && abilities.hasQuickCapture && mayKeep && !isEmpty && picked === null && !event.ctrlKey && !event.metaKey;
    if (isComposing(event) || event.shiftKey || isNewLine) {
      return;
    }
    if (event.key === "Enter" && event.altKey && !event.ctrlKey && !event.metaKey) {
      event.preventDefault();
      void (canStay && stay());
    } else if (entersTasks && !event.ctrlKey && !event.metaKey && (event.key === "Enter" || step === 1)) {
      event.preventDefault();
      focusTask(document.getElementById("say-choices"));
    } else if (event.key === "Enter") {
      event.preventDefault();
      isBeside.current = wantsBeside(event);
      wantsNew.current = mayKeep && !isBeside.current && (event.ctrlKey || event.metaKey || (abilities.hasQuickCapture && chosen === NEW));
      void ((isEmpty && wantsNew.current) || onEnter());
    } else if (step && (!text.includes("\n") || field.current?.selectionStart === text.length)) {
      const next = offered[offered.indexOf(chosen ?? "") + step];
      if (next) {
        event.preventDefault(); // else the caret moves, as in any text of several lines
        pick(next);
      }
    }
  };

  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.setSelectionRange(text.length, text.length);
  }, []);
  useLayoutEffect(() => {
    if (isAway || abilities.canStoreDrafts || keptDraft() !== "") {
      keepDraft(text);
    }
  }, [text, isAway]);
  useEffect(() => {
    if (isAll) {
      history.replaceState(allHits, ""); // so that "back" leads to the same hits
    }
  }, [shown, tasks.found]);
  useLayoutEffect(() => fitHeight(field.current), [text]);

  return (
    <section class={isAll ? "say is-all" : "say"} aria-label={name}>
      <textarea
        ref={field}
        rows={1}
        dir="auto"
        placeholder={name}
        aria-label={name}
        aria-controls="say-choices"
        aria-activedescendant={chosen}
        value={text}
        onInput={({ currentTarget }) => {
          setText(currentTarget.value);
          setPicked(null);
        }}
        onKeyDown={onKey}
      />
      {isAway && !isEmpty && (
        <p class="error-line" role="alert">
          {finding.unsaved}
        </p>
      )}
      <ErrorLine problem={problem} />
      {isAll && <FilterFields filters={filters} hits={shown.items} onChange={setFilters} />}
      {isAll && <p class="say-keys faint">{finding.operators}</p>}
      <SearchRemark answer={shown} />
      <div id="say-choices">
        {recentIds.length > 0 && <RecentNotes nodes={recent} chosen={chosen} />}
        {tasks.found && <TaskList key={words} found={tasks.found} refresh={tasks.refresh} />}
        {tasks.found && canStay && (
          <Button kind="text" onClick={stay}>
            {finding.stay}
          </Button>
        )}
        {shown.items.length > 0 && (
          <section aria-label={texts.say.before} data-words={shown.words}>
            <h2 class="kind">{texts.say.before}</h2>
            <HitList hits={shown.items} words={shown.words} chosen={chosen} />
            {shown.next && (
              <Choice id={MORE} chosen={chosen} onClick={isAll ? more : showAll}>
                {isAll ? finding.more : finding.all}
              </Choice>
            )}
            {canStay && (
              <Button kind="text" onClick={stay}>
                {finding.stay}
              </Button>
            )}
          </section>
        )}
        {(!mayKeep || (isSearch && !tasks.isTaskSearch)) && shown.words !== "" && shown.items.length === 0 && <p class="faint">{finding.none}</p>}
        {mayKeep && (
          <div class="say-ways">
            <Choice id={NEW} chosen={chosen} disabled={isEmpty} onClick={() => keepAndOpen(isTwin)}>
              {isTwin ? finding.keepTwin : finding.keep}
            </Choice>
            {phone && <phone.Photo space={space} text={words} onKept={goOn} />}
            <SpaceChoice among={vaultSpaces.value.filter(canEdit)} chosen={space} onChoose={setSpace} />
            {circle && space === null && (
              <Button kind="others" disabled={isEmpty || (abilities.canWorkOffline && !isReachable.value)} onClick={async () => setTold(await keep(isTwin))}>
                {texts.say.tell(circle.name)}
              </Button>
            )}
          </div>
        )}
        {mayKeep && space && <p class="soft">{readersOfNew(space)}</p>}
        {mayKeep && <Named named={named} />}
      </div>
      {circle && !isEmpty && !tasks.isTaskSearch && filters.tag + filters.folder + filters.days === "" && <FoundPosts text={words} isAll={isAll} />}
      {mayKeep && abilities.hasKeyboard && <p class="say-keys faint">{entersTasks ? finding.taskKeys : finding.keys}</p>}
      {abilities.canAdminister && <ModelOffer />}
      {told && circle && <Tell node={told} circle={circle} onClose={() => goIn(null, "thought", told.key)} />}
    </section>
  );
}

/** Returns what Enter does if nothing was picked: it opens the best hit that is written. On a phone it keeps what is new. */
function firstChoice(found: Worded, isAll: boolean): string | undefined {
  const opens = !abilities.hasQuickCapture || hasTwin(found);
  const written = found.items.filter((hit) => !isUnwritten(hit));
  const first = isAll ? found.items[0] : opens && written.some(hasAllWords) && written[0];
  return first ? idOfHit(first) : isAll ? undefined : NEW;
}

/** Returns what Enter opens if no note has all words. */
function fallbackHit({ items }: Worded): VaultHit | undefined {
  return items.find((hit) => !isUnwritten(hit));
}

function hasTwin({ items, words }: Worded): boolean {
  return items.some((hit) => !isUnwritten(hit) && [hit.node.label, nameOf(hit.node)].some((name) => isSameTitle(name, words)));
}

interface ChoiceProps {
  id: string;
  chosen: string | undefined;
  disabled?: boolean;
  onClick: () => unknown;
  children: string;
}

/** A button that the arrows reach, too. */
function Choice({ id, chosen, disabled = false, onClick, children }: ChoiceProps) {
  const [isBusy, press] = useAttempt(onClick);
  const isChosen = id === chosen;
  return (
    <button
      id={id}
      type="button"
      class={`button button-${isChosen ? "main" : "quiet"}`}
      disabled={disabled}
      aria-busy={isBusy}
      aria-current={isChosen}
      onClick={press}
    >
      {children}
    </button>
  );
}

/** Tags and thoughts with which this one will be linked, and names that lead nowhere. */
function Named({ named }: { named: NamedList | null }) {
  const { items, unknown } = named ?? { items: [], unknown: [] };
  return (
    <p class="say-named" role="status">
      {items.length > 0 && <span class="faint">{texts.say.linked}</span>}
      {items.map(({ key, label }) => (
        <strong key={key} dir="auto">
          {nameOf({ label })}
        </strong>
      ))}
      {unknown.map((name) => (
        <span key={name} class="faint">
          {texts.say.unknown(name)}
        </span>
      ))}
    </p>
  );
}
