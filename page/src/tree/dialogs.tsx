// The dialogs that move, rename and make notes and folders.

import { useLayoutEffect, useState } from "preact/hooks";
import { Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { MoveFiles, ShareFolder } from "../spaces/share.tsx";
import { type Arranged, type Arranging, arranging } from "./arranging.ts";
import { FolderPicker } from "./folder_picker.tsx";
import { makeFolder, makeNote, moveInto, rename, shownName } from "./moves.ts";
import { canMove, sourceOf } from "./paths.ts";
import { arrange } from "./texts.ts";

function close(): void {
  arranging.value = null;
}

export function ArrangingDialog() {
  const asked = arranging.value;
  if (asked === null) {
    return null;
  }
  if (asked.what === "move") {
    return <Move {...asked} />;
  }
  if (asked.what === "share") {
    return <ShareFolder path={asked.path} onClose={close} />;
  }
  if (asked.what === "space") {
    return <MoveFiles paths={asked.paths} to={asked.to} onClose={close} />;
  }
  if (asked.what === "rename") {
    return <Rename item={asked.item} />;
  }
  const { what, folder } = asked;
  if (folder === null) {
    const goOn = (chosen: string | null) => {
      arranging.value = { what, folder: chosen };
    };
    return <FolderPicker title={arrange.where[what]} onChoose={goOn} onClose={close} />;
  }
  return (
    <NameForm
      title={arrange.make[what]}
      hint={arrange.inFolder(folder)}
      action={arrange.create}
      onName={(name) => (what === "note" ? makeNote : makeFolder)(folder, name)}
    />
  );
}

function Move({ items, afterwards }: Extract<Arranging, { what: "move" }>) {
  const paths = items.map(({ path }) => path);
  const [first] = items;
  const name = items.length === 1 && first ? shownName(first) : "";
  const move = async (folder: string | null) => {
    await moveInto(items, folder ?? "");
    close();
    afterwards?.();
  };
  return (
    <FolderPicker
      title={name === "" ? arrange.moveSome(items.length) : arrange.moveOne(name)}
      within={paths.map(sourceOf).find(Boolean)}
      canChoose={(folder) => canMove(paths, folder)}
      onChoose={move}
      onClose={close}
    />
  );
}

function Rename({ item }: { item: Arranged }) {
  const name = shownName(item);
  const isOtherFile = item.key !== null && item.path.endsWith(name);
  useLayoutEffect(() => {
    const ending = isOtherFile ? name.lastIndexOf(".") : -1;
    const field = document.querySelector<HTMLInputElement>("dialog[open] input");
    field?.setSelectionRange(0, ending > 0 ? ending : name.length);
  }, []);
  return (
    <NameForm
      title={arrange.renameOne(name)}
      hint={arrange.linksFollow}
      action={arrange.rename}
      first={name}
      onName={(typed) => rename(item, typed)}
    />
  );
}

interface NameFormProps {
  title: string;
  hint: string;
  action: string;
  first?: string;
  onName: (name: string) => Promise<void>;
}

function NameForm({ title, hint, action, first = "", onName }: NameFormProps) {
  const [name, setName] = useState(first);
  return (
    <Form
      title={title}
      action={action}
      canSend={name.trim() !== ""}
      onSend={() => onName(name)}
      onClose={close}
    >
      <Field name={arrange.name} hint={hint} value={name} onText={setName} />
    </Form>
  );
}
