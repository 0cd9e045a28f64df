// Shows the conflicts of a note above its text, one at a time, and settles one or all.

import { ask } from "../api/client.ts";
import type { ConflictAuthor, ConflictDocument } from "../api/schema.ts";
import type { NodeRef, SpaceId } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import { useAnswer } from "../api/use_answer.ts";
import { fileOf, waysToShow } from "../editor/file.ts";
import { Picture } from "../editor/files.tsx";
import { Button } from "../shell/pieces.tsx";
import { addressIn, goInstead } from "../shell/route.ts";
import { tellUndoable } from "../shell/undo.ts";
import { clock, dayName, texts } from "../texts/texts.ts";
import { Version } from "./version.tsx";

const words = texts.conflict;
const SIDES = ["first", "second"] as const;
const CHOICES = [...SIDES, "both"] as const;
type Choice = (typeof CHOICES)[number];

export function ConflictBanner({ of: { space, key: of } }: { of: NodeRef }) {
  const { value, refresh } = useAnswer(
    "GET /v1/conflicts",
    { space, query: { key: of, limit: 1000 } },
    ({ type, key }) =>
      type.startsWith("node.") && (key === of || Boolean(key?.includes(" (other version "))),
  );
  const conflict = value?.items[0];
  if (!value || !conflict) {
    return null;
  }
  const { key, id, kind, line } = conflict;
  const show = (settled: readonly ConflictDocument[], keep: Choice) => {
    const original = settled.find((each) => each.kind === "copy" && each.key === of)?.original;
    if (original && keep !== "both") {
      goInstead(space, "thought", original); // the copy is in the trash now
    }
    refresh();
  };
  const settle = async (keep: Choice) => {
    await ask("POST /v1/nodes/{key}/conflicts/{id}", { space, path: { key, id }, body: { keep } });
    show([conflict], keep);
  };
  const settleAll = async (keep: Choice) => {
    const { items } = await ask("POST /v1/nodes/{key}/conflicts", {
      space,
      path: { key: of },
      body: { keep },
    });
    show(items, keep);
    if (items.length > 0) {
      await tellUndoable(space, words.all.settled(items.length));
    }
  };
  return (
    <section
      class="conflict"
      aria-label={words.title(value.items.length)}
      onClickCapture={ignoreRepeat}
    >
      <p>
        <strong>{words.title(value.items.length)}.</strong> {words[kind].what}{" "}
        {line !== null && words.line(line)}
      </p>
      {SIDES.map((side) => (
        <div class="conflict-side" key={side}>
          <figure>
            <Author author={conflict[`${side}_author`]} />
            <Side space={space} conflict={conflict} side={side} />
          </figure>
          {canEdit(space) && <Button onClick={() => settle(side)}>{words[kind][side]}</Button>}
        </div>
      ))}
      {canEdit(space) && hasBoth(conflict) && (
        <div class="conflict-side">
          <Button onClick={() => settle("both")}>{words.both}</Button>
        </div>
      )}
      {canEdit(space) && value.items.length > 1 && (
        <div class="conflict-side conflict-all">
          {CHOICES.map((keep) => (
            <Button key={keep} onClick={() => settleAll(keep)}>
              {words.all[keep]}
            </Button>
          ))}
        </div>
      )}
    </section>
  );
}

/** The second click of a double click would settle the next conflict, unseen. */
function ignoreRepeat(event: MouseEvent): void {
  if (event.detail > 1) {
    event.stopPropagation();
  }
}

function WholeFile({ space, of: key }: { space: SpaceId; of: string }) {
  const node = useAnswer("GET /v1/nodes/{key}", { space, path: { key } }).value;
  const file = node && fileOf({ ...node, space });
  const name = node?.label ?? key;
  return (
    <a href={addressIn(space, "thought", key)}>
      {file && waysToShow(file.type) === "picture" ? <Picture file={file} name={name} /> : name}
    </a>
  );
}

function Author({ author: { name, time } }: { author: ConflictAuthor }) {
  const when = time && words.when(dayName(time), clock(time));
  if (!name && !when) {
    return null;
  }
  return (
    <figcaption>
      {name && <bdi>{name}</bdi>}
      {name && when && " · "}
      {when}
    </figcaption>
  );
}

/** Whether keeping the note as it is differs from keeping one side. */
function hasBoth({ text, first, second }: ConflictDocument): boolean {
  return text === null || (text !== first && text !== second);
}

function Side(props: { space: SpaceId; conflict: ConflictDocument; side: "first" | "second" }) {
  const { space, conflict, side } = props;
  const text = conflict[side];
  const node = side === "first" ? conflict.original : conflict.key;
  if (text?.trim()) {
    return <Version text={text} other={conflict[side === "first" ? "second" : "first"] ?? text} />;
  }
  if (conflict.cause && side === "first") {
    // The editor's files are no nodes, so there is nothing to link to.
    return <blockquote>{conflict.path?.replace(/ \(other version \w+\)/, "")}</blockquote>;
  }
  return (
    <blockquote>
      {text === null && node !== null ? (
        <WholeFile space={space} of={node} />
      ) : (
        <em>{words.nothing}</em>
      )}
    </blockquote>
  );
}
