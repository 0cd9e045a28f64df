// The long lists: the recent notes by energy and by date, and the trash.

import { useEffect, useRef, useState } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import { phone } from "../api/companion.ts";
import type { NodeDocument } from "../api/schema.ts";
import { type VaultNode, referenceTo } from "../api/space.ts";
import { erasing } from "../actions/erasing.ts";
import { words as erasingWords } from "../erasing/texts.ts";
import { RecentTabs } from "../shell/tabs.tsx";
import { Button, ErrorLine, FromScript, Headline } from "../shell/pieces.tsx";
import { folderNameOf } from "../shell/reading.ts";
import { goIn, type ScreenProps } from "../shell/route.ts";
import { Checkbox, SpaceChoice } from "../shell/choice.tsx";
import { canEdit, spaceWith, hasShared, vaultSpaces } from "../api/spaces.ts";
import { spaceName } from "../shell/space_names.ts";
import { ago, clock, dayName, texts } from "../texts/texts.ts";
import { Choice, type Filter } from "./choice.tsx";
import { byDay } from "./days.ts";
import { Marked } from "./marked.tsx";
import { changedMarks } from "./marks.ts";
import { networkOf } from "./network.ts";
import { type Pages, type Query, usePages } from "./pages.ts";
import { Row } from "./row.tsx";
import { followRows, rowAfterMarks } from "./row_keys.ts";

/** The name of a list is the second part of its address. */
const KINDS = ["now", "time", "trash"] as const;
type Kind = (typeof KINDS)[number];

const ARRANGING = "fractality tag garden KEY KEY\nfractality move KEY KEY --parent KEY\nfractality merge KEY --into KEY";
const SCRIPTS: Record<Kind, string> = {
  now: ARRANGING,
  time: `fractality log --limit 100\n${ARRANGING}`,
  trash: "fractality list --trash\nfractality restore-node KEY\nfractality erase --trash",
};

export function Alive({ space, names: [name] }: ScreenProps) {
  const kind = KINDS.find((each) => each === name) ?? "now";
  const [chosen, setChosen] = useState<{ kind: Kind; filter: Filter }>({ kind, filter: {} });
  const filter = chosen.kind === kind ? chosen.filter : {};
  const [showsMoved, setShowsMoved] = useState(false);
  const pages = usePages(space, queryOf(kind, filter), showsMoved);
  const isFiltered = Object.keys(filter).length > 0;
  const all = useRef(pages.nodes); // what there is to choose from
  all.current = isFiltered ? all.current : pages.nodes;
  const { trash } = texts.alive.kinds;
  const emptied = vaultSpaces.value.filter((each) => abilities.canAdminister && canEdit(each) && all.current?.some((node) => node.space === each));
  const isEmpty = pages.nodes?.length === 0 && !isFiltered && !showsMoved;
  return (
    <div class="home-screen">
      {kind === "trash" ? (
        <Headline more={phone ? `${trash.more} ${phone.words.erasing}` : trash.more}>{isEmpty ? trash.none : trash.name}</Headline>
      ) : (
        <Headline>{isEmpty ? texts.home.empty : texts.home.recent}</Headline>
      )}
      {kind !== "trash" && <RecentTabs space={space} current={kind} />}
      {kind === "now" && <p class="soft screen-about">{texts.thought.whatIsEnergy}</p>}
      {kind !== "now" && all.current && (
        <Choice space={space} nodes={all.current} filter={filter} onChoose={(next) => setChosen({ kind, filter: next })} />
      )}
      {kind === "trash" && (
        <p class="home-actions">
          <SpaceChoice chosen={space} offersAll onChoose={(next) => goIn(next, "trash")} />
          {emptied.map((each) => (
            <Button key={each} onClick={() => (erasing.value = { space: each, what: "trash", keys: [] })}>
              {erasingWords.buttons.trash} {hasShared.value && `(${spaceName(each)})`}
            </Button>
          ))}
        </p>
      )}
      {kind === "trash" && space === null && hasShared.value && <Checkbox name={texts.trash.showMoved} isOn={showsMoved} onChange={setShowsMoved} />}
      <ErrorLine problem={pages.problem} />
      {isEmpty || <Thoughts key={kind} kind={kind} pages={pages} />}
      <FromScript space={space}>{SCRIPTS[kind]}</FromScript>
    </div>
  );
}

function queryOf(kind: Kind, filter: Filter): Query {
  if (kind === "now") {
    return { order: "energy", written: true };
  }
  // Files are shown to whoever chooses their type.
  const query: Query = { order: "updated", written: kind !== "trash" && filter.type === undefined, subtopics: filter.type !== undefined || kind === "trash", ...filter };
  return kind === "trash" ? { ...query, trash: true } : query;
}

function Thoughts({ kind, pages: { nodes, more } }: { kind: Kind; pages: Pages }) {
  const [marked, setMarked] = useState<ReadonlySet<string>>(new Set());
  const last = useRef<string | null>(null);
  const list = useRef<HTMLDivElement>(null);
  if (nodes === null) {
    return null;
  }
  // One request and one undo concern one space, so a mark in another begins anew.
  const mark = (node: VaultNode, isRange: boolean) => {
    const own = nodes.filter(({ space }) => space === node.space).map(referenceTo);
    setMarked(changedMarks(new Set(own.filter((each) => marked.has(each))), own, referenceTo(node), isRange ? last.current : null));
    last.current = referenceTo(node);
  };
  const chosen = nodes.filter((node) => marked.has(referenceTo(node)));
  const days = kind === "time" ? byDay(nodes, ({ updated_at }) => updated_at) : [{ time: "", nodes: [...nodes] }];
  const unmark = () => {
    const next = rowAfterMarks(list.current);
    setMarked(new Set());
    requestAnimationFrame(() => next?.focus({ preventScroll: true }));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if ((event.target as HTMLElement).closest("dialog")) {
      return;
    } else if (event.key === "Escape" && chosen.length > 0) {
      event.preventDefault();
      unmark();
    } else {
      followRows(event);
    }
  };
  return (
    <div class="alive" ref={list} onKeyDown={onKeyDown}>
      {nodes.length === 0 && <p class="faint">{texts.alive.noneOfThese}</p>}
      {days.map(({ time, nodes: each }) => (
        <section key={time && new Date(time).toDateString()} aria-label={time ? dayName(time) : undefined}>
          {time && <h2 class="kind">{dayName(time)}</h2>}
          <ul>
            {each.map((node) => (
              <Row
                key={referenceTo(node)}
                node={node}
                screen={kind === "trash" ? "trash" : "thought"}
                note={noteOf(kind, node)}
                isMarked={marked.has(referenceTo(node))}
                onMark={(isRange) => mark(node, isRange)}
              />
            ))}
          </ul>
        </section>
      ))}
      <End onSeen={more} count={nodes.length} />
      {chosen[0] && (
        <Marked space={chosen[0].space} nodes={chosen} isTrash={kind === "trash"} onDone={unmark} />
      )}
    </div>
  );
}

function noteOf(kind: Kind, node: NodeDocument): string {
  const times = { now: "", time: clock(node.updated_at), trash: ago(node.updated_at) };
  const space = node.moved_to && spaceWith(node.moved_to);
  return [space && texts.trash.movedTo(space.name), folderNameOf(node), networkOf(node), times[kind]].filter(Boolean).join(" · ");
}

/** Stands below a list, and tells when it comes into view. */
function End({ onSeen, count }: { onSeen: () => void; count: number }) {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const observer = new IntersectionObserver(([entry]) => entry?.isIntersecting && onSeen(), { rootMargin: "800px" });
    observer.observe(element.current as Element);
    return () => observer.disconnect();
  }, [count]);
  return <div ref={element} />;
}
