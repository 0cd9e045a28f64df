// Lets a person undo what was just done, by a button or by Ctrl+Z: both do the same.

import { ask } from "../api/client.ts";
import type { UndoDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import { texts } from "../texts/texts.ts";
import { pressUndo, tell } from "./notice.tsx";
import { visits, activePane } from "./panes.ts";
import { nameOf, shortened } from "./reading.ts";

const MOST_LETTERS = 40; // of a name in a question

/** Each undoes the last edit of an open text if its pane has the focus, and returns whether it did. */
export const undoInNote = new Set<() => boolean>();

/** Says what was just done, with a button that undoes exactly this. */
export async function tellUndoable(space: SpaceId, text: string, afterwards: () => void = () => undefined): Promise<void> {
  const { step } = await ask("GET /v1/undo", { space });
  offer(space, text, step, afterwards);
}

/** Undoes what a notice offers to undo. If none does, the last edit of the note; or else one asks about the last step in its space. */
export async function undoByKey(): Promise<void> {
  const space = visits[activePane.value].value?.space ?? null;
  if (!pressUndo() && canEdit(space) && ![...undoInNote].some((undo) => undo())) {
    const plan = await ask("GET /v1/undo", { space });
    offer(space, question(plan), plan.step);
  }
}

function offer(space: SpaceId, text: string, step: number, afterwards: () => void = () => undefined): void {
  const undo = async () => {
    const done = await ask("POST /v1/undo", { space, body: { step, selective: true } });
    tell(done.copies_in?.length ? texts.undo.copyStays : texts.undo.done);
    afterwards();
  };
  tell(text, { name: texts.common.undo, run: undo, isUndo: true });
}

/** Asks whether to undo a step, and says what that does. */
function question({ first, nodes }: UndoDocument): string {
  const node = first.find(({ key }) => !key.startsWith("tag:")) ?? first[0]; // tags come with a thought
  if (node === undefined) {
    return texts.undo.last;
  }
  const said = texts.undo.effects[node.effect as keyof typeof texts.undo.effects];
  return said(shortened(nameOf(node), MOST_LETTERS), nodes - 1);
}
