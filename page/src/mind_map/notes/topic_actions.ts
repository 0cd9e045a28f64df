// What only the topics of a note can do: be tasks, have links, and become notes.

import { ask } from "../../api/client.ts";
import { canEdit } from "../../api/spaces.ts";
import { followLink } from "../../editor/preview/following.ts";
import { tell } from "../../shell/notice.tsx";
import { goIn } from "../../shell/route.ts";
import type { ActionEntry } from "../actions.ts";
import { beside } from "../edits.ts";
import { topicName } from "../names.ts";
import type { Run } from "../rich_lines.ts";
import { words } from "../texts.ts";
import { type Topic, topicOf } from "../tree.ts";
import type { View } from "../view.ts";
import { finderIn, wordsOf } from "./cross_links.ts";
import { definitionsFor } from "./definitions.ts";
import { TASK } from "./labels.ts";
import type { NoteMap } from "./note_map.ts";
import { withoutBlankEnds } from "./passages.ts";
import { entryOf } from "./rewriting.ts";
import { contentOf, styleOf } from "./writing.ts";

const LONGEST_NAME = 80;
const NOT_IN_NAME = /[\\/:*?"<>|#^[\]\s]+/g;

export function topicActions(map: NoteMap, view: View): ActionEntry[] {
  const { selected } = view;
  const mayEdit = canEdit(map.space) && selected.parent !== null;
  const link = selected.markup?.parts.find(
    (part): part is Run => "link" in part && Boolean(part.link),
  )?.link;
  const isItem = entryOf(map.structure, selected.key)?.level === 0;
  return [
    link !== undefined && {
      name: words.followLink,
      keys: ["Alt+Enter"],
      run: () => follow(map, view, link),
    },
    mayEdit &&
      isItem && { name: words.toggleTask, keys: ["Alt+X"], run: () => toggleTask(map, selected) },
    mayEdit && { name: words.extract, run: () => extract(map, view) },
  ];
}

/** The first click selects a topic, so a link needs another. A double click renames. */
export async function onTopicClick(map: NoteMap, view: View, key: string, event: MouseEvent) {
  const clicked = event.target as Element;
  const { target, web } = clicked.closest<HTMLElement>("[data-target]")?.dataset ?? {};
  if (clicked.closest("[data-task]") && canEdit(map.space)) {
    toggleTask(map, topicOf(view.tree, key));
  } else if (target !== undefined && key === view.selected.key && event.detail === 1) {
    await follow(map, view, { target, isWeb: web !== undefined });
  }
}

function toggleTask(map: NoteMap, { key, label }: Topic): void {
  const box = TASK.exec(label)?.[1] === " " ? "[x]" : "[ ]";
  map.change([{ op: "rename", key, label: `${box} ${label.replace(TASK, "")}` }]);
}

function follow(map: NoteMap, { tree, select }: View, link: NonNullable<Run["link"]>) {
  return followLink(
    link,
    { space: map.space, key: tree.root },
    {
      showPlace(at) {
        const entry = finderIn(map.structure)(at.slice(1));
        entry ? select(entry.key) : goIn(map.space, "thought", tree.root, at);
      },
      rewrite(changesIn) {
        const edits = map.structure.entries.flatMap(({ key, label }) => {
          const words = wordsOf(label);
          const now = changesIn(words).reduceRight(
            (text, { from, to, insert }) => text.slice(0, from) + insert + text.slice(to),
            words,
          );
          return now === words ? [] : { op: "rename" as const, key, label: now };
        });
        map.change(edits);
      },
    },
  );
}

/** Moves the text and the subtopics of a topic to a new note, and leaves a link. */
async function extract(map: NoteMap, { tree, selected, select }: View): Promise<void> {
  const { key } = selected;
  const read = () => {
    const { structure } = map;
    const entry = entryOf(structure, key);
    const top = { level: 1, margin: "", marker: "" };
    return (
      entry && [entry.label, ...contentOf({ text: structure.text, entry }, top, styleOf(structure))]
    );
  };
  const [label = "", ...lines] = read() ?? [];
  const name = [...topicName(selected).replace(NOT_IN_NAME, " ").trim()]
    .slice(0, LONGEST_NAME)
    .join("");
  // What a name cannot hold, such as a link, is kept in the text.
  const parts = [name === selected.label ? "" : selected.label, withoutBlankEnds(lines.join("\n"))];
  parts.push(definitionsFor(parts.join("\n"), map.structure).join("\n"));
  const body = parts.flatMap((each) => (each ? `${each}\n` : [])).join("\n");
  const thought = { text: name.trim() || words.topic, body, place: { beside: tree.root } };
  const { node } = await ask("POST /v1/thoughts", { space: map.space, body: thought });
  const link = await map.attaching(node, beside(tree, key, "after"));
  const isUnchanged = map.tree.peek() && read()?.join("\n") === [label, ...lines].join("\n");
  const added = { ...link, label: link.label + label.slice(wordsOf(label).length) };
  if (isUnchanged && map.change([added, { op: "delete", key, from: link.parent }])) {
    select(link.key);
    tell(words.extracted(node.label), {
      name: words.openNote,
      run: () => goIn(map.space, "thought", node.key),
    });
  } else {
    tell(words.onlyCopied(node.label));
  }
}
