// Shows every text that posting many notes would send, and sends exactly the ticked ones.

import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import type { Extent, PostRequest } from "../actions/asking.ts";
import { ask } from "../api/client.ts";
import type { CircleDocument, NotePreview, NotePreviewItem } from "../api/schema.ts";
import { useAnswer, useLast } from "../api/use_answer.ts";
import { Dialog, Question } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { addressTo, go } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import {
  bytesOf,
  type Choices,
  EXTENTS,
  excerptOf,
  hasWords,
  idOf,
  isReworded,
  isTakenBack,
  isTicked,
  itemOf,
  MOST_EXCERPT_BYTES,
  postedExtent,
  rowsWith,
  wholeOf,
  withInheritedTicks,
} from "./choices.ts";
import { choiceOf, LinkNames, type NameChoice } from "./link_names.tsx";
import { Filter, Option } from "./post_parts.tsx";
import { PreviewRow } from "./preview_row.tsx";
import { Readers } from "./tell.tsx";
import { words } from "./texts.ts";

const TICKING_MS = 300; // ticks within this time are one request
const FEW = 8; // rows that need no filter
const NO_TICKS: Choices["ticks"] = new Map();

export function PostNotes({ onClose, ...request }: PostRequest & { onClose: () => void }) {
  const { value: list, problem } = useAnswer("GET /v1/circles", {});
  const [chosen, setChosen] = useState(request.circle);
  const circles = list?.items.filter(({ state }) => state === "active") ?? [];
  const circle = chosen === undefined ? circles[0] : circles.find(({ id }) => id === chosen);
  if (list === null && problem === null) {
    return null;
  }
  if (circle === undefined) {
    return (
      <Dialog title={words.toCircle} onClose={onClose}>
        <ErrorLine problem={problem} />
        {list && (
          <p>
            {words.noCircle}{" "}
            <a href={addressTo("circles")} onClick={onClose}>
              {words.findCircle}
            </a>
          </p>
        )}
        <div class="dialog-ways">
          <Button onClick={onClose}>{texts.common.close}</Button>
        </div>
      </Dialog>
    );
  }
  const title = request.notes.changed ? words.updateIn : texts.tell.title;
  return (
    <Dialog title={title(circle.name)} onClose={onClose}>
      {request.circle === undefined && circles.length > 1 && (
        <label class="small-field posting-circle">
          {words.circle}
          <select value={circle.id} onChange={(event) => setChosen(event.currentTarget.value)}>
            {circles.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
      )}
      <Preview key={circle.id} request={request} circle={circle} onClose={onClose} />
    </Dialog>
  );
}

interface PreviewProps {
  request: PostRequest;
  circle: CircleDocument;
  onClose: () => void;
}

function Preview({ request, circle, onClose }: PreviewProps) {
  const { notes } = request;
  const isUpdate = notes.changed === true;
  const [headings, setHeadings] = useState(notes.headings === true);
  // In an update, each row has only as much text as was chosen for its post or its folder.
  const [chosenExtent, setExtent] = useState(isUpdate ? "whole" : request.extent);
  const extent = chosenExtent ?? "title";
  const [isAsking, setAsking] = useState(false);
  const hasExcerpts = extent !== "title";
  const [choices, setChoices] = useState<Choices>({ ticks: NO_TICKS, edits: new Map() });
  const [names, setNames] = useState<NameChoice>({ send: null, names: {} });

  // An excerpt names only ticked notes, so each tick may change the others.
  const settled = useSettled(choices.ticks);
  const ticks = hasExcerpts ? settled : NO_TICKS;
  const path = { id: circle.id };
  const body = {
    ...notes,
    headings,
    whole: !isUpdate && extent === "whole",
    ticked: rowsWith(ticks, true),
    unticked: rowsWith(ticks, false),
    withdraw_unticked: !isUpdate,
    ...(hasExcerpts && { link_names: names }),
  };
  const { value, problem, refresh } = useAnswer("POST /v1/circles/{id}/note-posts/preview", {
    path,
    body,
  });
  const last = useLast(value && { preview: value, headings });
  const preview = last?.headings === headings ? last.preview : null;
  useLayoutEffect(
    () => setChoices((own) => withInheritedTicks(own, preview?.items ?? [])),
    [preview],
  );
  if (chosenExtent === undefined && preview !== null) {
    setExtent(postedExtent(preview.items));
  }
  const isCurrent = value !== null && (!hasExcerpts || settled === choices.ticks);

  const ticked = preview?.items.filter((row) => isTicked(row, choices)) ?? [];
  const obstacle = preview && obstacleTo(preview, ticked, hasExcerpts ? choices : null);
  const folders = headings ? [] : [notes.folder ?? [], notes.folders ?? []].flat();
  const offered = isUpdate || folders.length > 0 ? (preview?.items ?? []) : [];
  const declined = offered.filter((row) => row.state === "new" && !isTicked(row, choices));
  const onlyDeclines = isUpdate && ticked.length === 0 && declined.length > 0;
  // In an update, an unticked row is only not updated.
  const withdrawn = isUpdate
    ? []
    : (preview?.items.filter((row) => isTakenBack(row, choices)) ?? []);
  const reworded = ticked.filter((row) =>
    isReworded(row, hasExcerpts ? excerptOf(row, choices) : null, extent),
  );
  const losses = lossesOf(circle, reworded, withdrawn);
  const action = onlyDeclines ? texts.tell.keepHere : actionOn(ticked, withdrawn, isUpdate);
  const post = async () => {
    const sent = {
      items: ticked.map((row) => itemOf(row, choices, extent)),
      with_excerpts: hasExcerpts,
      with_whole_notes: extent === "whole",
      replace_texts: true,
      folders,
      declined: declined.map(({ key }) => key),
      unticked: rowsWith(choices.ticks, false),
      ...(hasExcerpts && preview && { link_names: choiceOf(preview) }),
    };
    const done = await ask("POST /v1/circles/{id}/note-posts", {
      path,
      body: sent,
    });
    const said = [
      onlyDeclines ? words.declined : words.sent(done.added, done.updated, circle.name),
    ];
    if (withdrawn.length > 0) {
      const ids = withdrawn.flatMap((row) => row.posted_id ?? []);
      await ask("POST /v1/circles/{id}/note-posts/withdraw", { path, body: { ids } });
      said[done.added + done.updated > 0 ? 1 : 0] = words.withdrawn(ids.length);
    }
    onClose();
    tell(said.join(" "), {
      name: texts.circles.whatLeft,
      run: () => go("circles", circle.id, "told"),
    });
  };
  return (
    <div class="posting">
      <div class="posting-readers">
        <Readers circle={circle} />
        {hasExcerpts && circle.reader && <p>{words.notAtRelay}</p>}
      </div>
      {!isUpdate && (
        <div class="posting-options">
          <div role="radiogroup" aria-label={words.extent}>
            {EXTENTS.map((each) => (
              <Option
                key={each}
                group="extent"
                name={words.extents[each].name}
                isOn={each === extent}
                onChange={() => setExtent(each)}
              >
                {words.extents[each].means}
              </Option>
            ))}
          </div>
          <Option name={words.headings} isOn={headings} onChange={setHeadings}>
            {words.headingsMean}
          </Option>
        </div>
      )}
      {/* It is shown below the rows, but the keyboard reaches it before hundreds of them. */}
      <div class="posting-ways">
        <p role="status" class={obstacle ? "posting-trouble" : "faint"}>
          {obstacle || (preview && `${words.ticked(ticked.length, preview.items.length)}.`)}
          {!isCurrent && problem === null && <span class="faint"> {words.reading}</span>}
        </p>
        <Button onClick={onClose}>{texts.common.cancel}</Button>
        <Button
          kind="others"
          disabled={
            !isCurrent ||
            (ticked.length + withdrawn.length === 0 && !onlyDeclines) ||
            Boolean(obstacle)
          }
          onClick={losses.length > 0 ? () => setAsking(true) : post}
        >
          {action}
        </Button>
      </div>
      {isAsking && (
        <Question
          title={words.changePosts}
          means={losses}
          action={action}
          kind="others"
          onYes={post}
          onClose={() => setAsking(false)}
        />
      )}
      <ErrorLine problem={problem} onRetry={refresh} />
      {preview?.items.length === 0 && (
        <p>{isUpdate ? words.noChanges : headings ? words.noHeadings : words.noNotes}</p>
      )}
      {preview && hasExcerpts && <LinkNames preview={preview} choice={names} onChange={setNames} />}
      {preview && (
        <Rows
          rows={preview.items}
          choices={choices}
          extent={extent}
          isUpdate={isUpdate}
          onChange={setChoices}
        />
      )}
    </div>
  );
}

function actionOn(ticked: NotePreviewItem[], withdrawn: NotePreviewItem[], isUpdate: boolean) {
  if (withdrawn.length > 0) {
    return ticked.length > 0
      ? words.postAndWithdraw(ticked.length, withdrawn.length)
      : words.withdraw(withdrawn.length);
  }
  const addsNothing = isUpdate && ticked.every(({ state }) => state !== "new");
  return (addsNothing ? words.update : words.post)(ticked.length);
}

/** Returns what the person must confirm: the votes and replies that would be lost. */
function lossesOf(
  circle: CircleDocument,
  reworded: NotePreviewItem[],
  withdrawn: NotePreviewItem[],
) {
  const votes = reworded.reduce((sum, row) => sum + row.votes, 0);
  const replies = withdrawn.reduce((sum, row) => sum + row.replies, 0);
  const needsConsent = withdrawn.length > 1 || withdrawn.some((row) => row.votes + row.replies > 0);
  return [
    votes > 0 && words.votesLost(votes),
    circle.has_guests && reworded.length > 0 && words.guestVotesLost,
    needsConsent && `${words.withdrawQuestion(withdrawn.length)} ${words.withdrawMeans}`,
    replies > 0 && words.repliesLost(replies),
  ].flatMap((each) => each || []);
}

/** Returns why the ticked rows cannot be posted, or nothing. */
function obstacleTo({ room }: NotePreview, ticked: NotePreviewItem[], edited: Choices | null) {
  const added = ticked.filter(({ state }) => state === "new").length;
  if (added > room) {
    return words.beyondQuota(added - room);
  }
  const long =
    edited && ticked.find((row) => bytesOf(excerptOf(row, edited) ?? "") > MOST_EXCERPT_BYTES);
  return long ? words.tooLong(long.title) : "";
}

function useSettled<T>(value: T): T {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), TICKING_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}

interface RowsProps {
  rows: readonly NotePreviewItem[];
  choices: Choices;
  extent: Extent;
  isUpdate: boolean;
  onChange: (change: (before: Choices) => Choices) => void;
}

function Rows({ rows, choices, extent, isUpdate, onChange }: RowsProps) {
  const hasExcerpts = extent !== "title";
  const [isExpanded, setExpanded] = useState(false);
  const [typed, setTyped] = useState("");
  const shownExcerpt = (row: NotePreviewItem) => (hasExcerpts ? excerptOf(row, choices) : null);
  // By the excerpt before any edit, so that a row stays while it is edited.
  const found = rows.filter((row) =>
    hasWords(typed, row.title, row.path, hasExcerpts ? row.excerpt : null, wholeOf(row, extent)),
  );
  const tick = (some: readonly NotePreviewItem[], isOn: boolean) =>
    onChange(({ ticks, edits }) => ({
      ticks: new Map([...ticks, ...some.map((row) => [idOf(row), isOn] as const)]),
      edits,
    }));
  const edit = (row: NotePreviewItem, text: string) =>
    onChange(({ ticks, edits }) => ({ ticks, edits: new Map(edits).set(idOf(row), text) }));
  const hidden = countTicked(rows, choices) - countTicked(found, choices);
  return (
    <div class={isExpanded || rows.length === 1 ? "posting-expanded" : "posting-grid"}>
      {rows.length > FEW && (
        <div class="posting-tools">
          <Filter value={typed} onText={setTyped} />
          <Button kind="text" onClick={() => tick(found, true)}>
            {words.tickAll}
          </Button>
          <Button kind="text" onClick={() => tick(found, false)}>
            {words.tickNone}
          </Button>
          {hasExcerpts && (
            <Button kind="text" onClick={() => setExpanded(!isExpanded)}>
              {isExpanded ? words.collapseAll : words.expandAll}
            </Button>
          )}
        </div>
      )}
      {hidden > 0 && <p class="posting-about posting-changed">{words.hiddenTicks(hidden)}</p>}
      {[...groupsOf(found)].map(([place, group]) => (
        <div key={place}>
          {place && (
            <h3 class="posting-place" dir="auto">
              {place}
            </h3>
          )}
          <ul>
            {group.map((row) => (
              <PreviewRow
                key={idOf(row)}
                row={row}
                isTicked={isTicked(row, choices)}
                isWithdrawn={!isUpdate && isTakenBack(row, choices)}
                excerpt={shownExcerpt(row)}
                extent={extent}
                isUpdate={isUpdate}
                onTick={(isOn) => tick([row], isOn)}
                onEdit={(text) => edit(row, text)}
              />
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}

function countTicked(rows: readonly NotePreviewItem[], choices: Choices): number {
  return rows.filter((row) => isTicked(row, choices)).length;
}

/** Groups notes by their folders, and headings by their notes. */
function groupsOf(rows: readonly NotePreviewItem[]): Map<string, NotePreviewItem[]> {
  const groups = new Map<string, NotePreviewItem[]>();
  for (const row of rows) {
    const names = row.path.replace(/\.md$/i, "").split("/");
    const place = (row.heading === null ? names.slice(0, -1) : names).join(" / ");
    const group = groups.get(place) ?? [];
    group.push(row);
    groups.set(place, group);
  }
  return groups;
}
