// The entries of a note's menu that work on its text, its properties and its attachments.

import { canEdit } from "../api/spaces.ts";
import { chooseFiles } from "../editor/files.tsx";
import { editorFor } from "../editor/open_editors.ts";
import { askForProperty } from "../editor/properties.tsx";
import type { MenuEntry } from "../shell/menu.tsx";
import { onDemand } from "../shell/on_demand.tsx";
import { texts } from "../texts/texts.ts";
import type { TemplatePickerProps } from "../tree/template_picker.tsx";
import type { NoteMenuContext } from "./note_menu.tsx";

const words = texts.writing;
const TemplatePicker = onDemand<TemplatePickerProps>(
  async () => (await import("../tree/template_picker.tsx")).TemplatePicker,
);

export function editingCommands({
  node,
  show,
}: Pick<NoteMenuContext, "node" | "show">): MenuEntry[] {
  const editor = editorFor(node);
  const isDisabled = editor === undefined;
  const mayEdit = canEdit(node.space);
  return [
    mayEdit && {
      name: words.insertTemplate,
      isDisabled,
      run: () => show((close, now) => <TemplatePicker node={now.node} onClose={close} />),
    },
    mayEdit && { name: words.insertTable, isDisabled, run: () => editor?.insertTable() },
    mayEdit && { name: texts.editor.addProperty, run: () => askForProperty(node.key) },
    mayEdit && { name: texts.files.add, run: () => chooseFiles(node) },
    { name: words.foldAll, isDisabled, run: () => editor?.foldAll() },
    { name: words.unfoldAll, isDisabled, run: () => editor?.unfoldAll() },
  ];
}

/** Comments are signed with the name of a member, so only shared notes get them. */
export function commentCommands({ node }: Pick<NoteMenuContext, "node">): MenuEntry[] {
  const editor = editorFor(node);
  if (editor === undefined || node.space === null || !canEdit(node.space)) {
    return [];
  }
  const { comment, keys, replyToComment, resolveComment } = texts.comments;
  return [
    { name: comment, keys, run: editor.comment },
    { name: replyToComment, run: editor.reply },
    { name: resolveComment, run: editor.resolve },
  ];
}
