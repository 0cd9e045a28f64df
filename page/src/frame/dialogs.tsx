// The dialogs that move, rename, delete and make notes and folders.

import { useLayoutEffect } from "preact/hooks";
import { type Arranged, type Arranging, arranging, spaceOfRows } from "../actions/arranging.ts";
import { canMove, sourceOf } from "../actions/paths.ts";
import { MoveFiles, ShareFolder } from "../actions/share.tsx";
import type { SpaceId } from "../api/space.ts";
import { canEdit, pathInVault, vaultSpaces } from "../api/spaces.ts";
import { PostNotes } from "../posting/post_notes.tsx";
import { words as posting } from "../posting/texts.ts";
import { useWithdrawal } from "../posting/withdrawal.tsx";
import { Question } from "../shell/dialogs.tsx";
import { readersOfNew } from "../shell/space_names.ts";
import { PasteInvitation } from "../spaces/join.tsx";
import { ShareFiles } from "../spaces/share_files.tsx";
import { texts } from "../texts/texts.ts";
import { FolderPicker } from "../tree/folder_picker.tsx";
import { makeFolder, makeNote, moveInto, rename, shownName } from "../tree/moves.ts";
import { close, NameForm } from "../tree/name_form.tsx";
import { arrange, trash } from "../tree/texts.ts";

export function ArrangingDialog() {
  const asked = arranging.value;
  if (asked === null || asked.what === "new") {
    return null;
  }
  if (asked.what === "move") {
    return <Move {...asked} />;
  }
  if (asked.what === "delete") {
    return <Delete {...asked} />;
  }
  if (asked.what === "files") {
    return <ShareFiles {...asked} onClose={close} />;
  }
  if (asked.what === "post") {
    return <PostNotes {...asked} onClose={close} />;
  }
  if (asked.what === "invitation") {
    return <PasteInvitation key={asked.text} {...asked} onClose={close} />;
  }
  if (asked.what === "share") {
    return <ShareFolder path={asked.path} onClose={close} />;
  }
  if (asked.what === "space") {
    return <MoveFiles {...asked} onClose={close} />;
  }
  if (asked.what === "rename") {
    return <Rename item={asked.item} />;
  }
  const { what, folder } = asked;
  if (folder === null) {
    const goOn = (path: string | null, space: SpaceId) => {
      arranging.value = { what, folder: { space, key: null, path: path ?? "" } };
    };
    return (
      <FolderPicker
        spaces={vaultSpaces.value.filter(canEdit)}
        title={arrange.where[what]}
        onChoose={goOn}
        onClose={close}
      />
    );
  }
  const readers = what === "note" && readersOfNew(folder.space);
  return (
    <NameForm
      title={arrange.make[what]}
      hint={[arrange.inFolder(pathInVault(folder.space, folder.path)), readers]
        .filter(Boolean)
        .join(". ")}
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
      spaces={[spaceOfRows(items)]}
      within={paths.map(sourceOf).find(Boolean)}
      canChoose={(folder) => canMove(paths, folder)}
      onChoose={move}
      onClose={close}
    />
  );
}

function Delete({ items, files, posts, run }: Extract<Arranging, { what: "delete" }>) {
  const [first] = items;
  const { offer, withdraw } = useWithdrawal(posts);
  const title =
    first && items.length === 1
      ? trash.deleteOne(shownName(first))
      : trash.deleteSome(items.length);
  return (
    <Question
      title={first ? title : posting.deleteNotes(files)}
      means={first ? [trash.willMove(files)] : []}
      action={texts.several.delete}
      onYes={() => withdraw().then(run)}
      onClose={close}
    >
      {offer}
    </Question>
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
