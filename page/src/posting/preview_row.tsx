// One note or heading in the preview: its tick, and every text that it would send.

import { useId, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Extent } from "../actions/asking.ts";
import { shownText } from "../api/published_text.ts";
import type { NotePreviewItem } from "../api/schema.ts";
import { PostText } from "../previews/post_text.tsx";
import { PRIVATE } from "../shell/field.tsx";
import { Button } from "../shell/pieces.tsx";
import { bytesOf, canPost, isReworded, MOST_EXCERPT_BYTES, wholeOf } from "./choices.ts";
import { Changes, Relatives } from "./post_parts.tsx";
import { words } from "./texts.ts";

interface PreviewRowProps {
  row: NotePreviewItem;
  isTicked: boolean;
  isWithdrawn: boolean;
  /** Null if the title is sent alone. */
  excerpt: string | null;
  extent: Extent;
  isUpdate: boolean;
  onTick: (isTicked: boolean) => void;
  onEdit: (excerpt: string) => void;
}

/** Is drawn again only if it changes, so its handlers must not depend on other rows. */
export function PreviewRow(given: PreviewRowProps) {
  return useMemo(
    () => <Row {...given} />,
    [given.row, given.isTicked, given.isWithdrawn, given.excerpt, given.extent],
  );
}

function Row({
  row,
  isTicked,
  isWithdrawn,
  excerpt,
  extent,
  isUpdate,
  onTick,
  onEdit,
}: PreviewRowProps) {
  const about = useId();
  const isRetitled = row.changes.includes("title");
  const losesExcerpt = isTicked && excerpt === null && row.posted_excerpt !== null;
  const losesVotes = isTicked && row.votes > 0 && isReworded(row, excerpt, extent);
  const hasText = isTicked && excerpt !== null;
  const whole = hasText ? wholeOf(row, extent) : null;
  return (
    <li class={isTicked ? "posting-row" : "posting-row is-unticked"}>
      <label>
        <input
          type="checkbox"
          checked={isTicked}
          disabled={!canPost(row)}
          aria-describedby={about}
          onChange={({ currentTarget }) => onTick(currentTarget.checked)}
        />
        <bdi>{shownText(row.title)}</bdi>
      </label>
      <p id={about} class="posting-about">
        {row.reason && <span class="posting-reason">{words.reasons[row.reason]}</span>}
        {row.state === "posted" && <span class="posting-posted">{words.isPosted}</span>}
        {isUpdate && row.state === "new" && <span class="posting-changed">{words.isNew}</span>}
        <Changes changes={row.changes} />
        {isRetitled && <span>{words.replaces(row.posted_title ?? "")}</span>}
        {losesExcerpt && <span class="posting-changed">{words.losesExcerpt}</span>}
        {losesVotes && <span class="posting-changed">{words.losesVotes(row.votes)}</span>}
        {isWithdrawn && <span class="posting-changed">{words.isWithdrawn}</span>}
        {!isTicked && !isWithdrawn && row.state !== "new" && <span>{words.staysAsPosted}</span>}
        {isUpdate && whole !== null && <span>{words.extents.whole.name}</span>}
        {hasText && extent === "whole" && row.whole_too_long && (
          <span class="posting-changed">{words.wholeTooLong}</span>
        )}
        {hasText && whole === null && row.posted_whole && (
          <span class="posting-changed">{words.losesWhole}</span>
        )}
      </p>
      {hasText && row.difference?.length > 0 && <Difference changes={row.difference} />}
      {whole !== null && <PostText text={whole} isLazy />}
      {/* An excerpt that is not edited says nothing but the beginning of the whole note. */}
      {hasText && (whole === null || excerpt !== row.default_excerpt) && (
        <RowExcerpt row={row} text={excerpt} onEdit={onEdit} />
      )}
      {hasText && <Relatives parent={row.parent} links={row.links} />}
    </li>
  );
}

function Difference({ changes }: { changes: NotePreviewItem["difference"] }) {
  return (
    <div class="posting-difference">
      {changes.map(({ removed, added }, at) => (
        <p key={at} dir="auto">
          {removed.length > 0 && <del>{shownText(removed.join("\n"))}</del>}
          {added.length > 0 && <ins>{shownText(added.join("\n"))}</ins>}
        </p>
      ))}
    </div>
  );
}

interface RowExcerptProps {
  row: NotePreviewItem;
  text: string;
  onEdit: (excerpt: string) => void;
}

function RowExcerpt({ row, text, onEdit }: RowExcerptProps) {
  const [isEditing, setEditing] = useState(false);
  const field = useRef<HTMLTextAreaElement>(null);
  const ways = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => field.current?.focus(), [isEditing]);
  const size = bytesOf(text);
  const isTooLong = size > MOST_EXCERPT_BYTES;
  const focusButton = () => ways.current?.querySelector("button")?.focus();
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "Escape") {
      event.preventDefault(); // else the dialog closes, and all edits are lost
      event.stopPropagation();
      setEditing(false);
      focusButton();
    }
  };
  const reset = () => {
    onEdit(row.default_excerpt);
    focusButton();
  };
  const action = isEditing ? words.done : text === "" ? words.write : words.edit;
  return (
    <>
      {isEditing ? (
        <textarea
          {...PRIVATE}
          ref={field}
          class="posting-excerpt"
          dir="auto"
          rows={7}
          aria-label={words.excerptOf(row.title)}
          aria-invalid={isTooLong}
          value={text}
          onInput={(event) => onEdit(event.currentTarget.value)}
          onKeyDown={onKeyDown}
        />
      ) : (
        <PostText text={text} isLazy />
      )}
      <p ref={ways} class="posting-about posting-editing">
        <Button kind="text" name={`${action}: ${row.title}`} onClick={() => setEditing(!isEditing)}>
          {action}
        </Button>
        {text !== row.default_excerpt && (
          <>
            <span>{words.isEdited}</span>
            <Button kind="text" onClick={reset}>
              {words.reset}
            </Button>
          </>
        )}
        {(isEditing || isTooLong) && (
          <span class={isTooLong ? "posting-trouble" : ""}>
            {words.bytes(size, MOST_EXCERPT_BYTES)}
          </span>
        )}
      </p>
    </>
  );
}
