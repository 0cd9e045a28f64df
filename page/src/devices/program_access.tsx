// Says what a program may do, and lets the person choose its folders.

import { useState } from "preact/hooks";
import { shownText } from "../api/published_text.ts";
import type { ProgramDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { Button } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { FolderPicker } from "../tree/folder_picker.tsx";

const words = texts.access;

type Access = Pick<
  ProgramDocument,
  "write" | "replace" | "matches" | "types" | "networks" | "folders"
>;

export function AccessSummary({ of }: { of: Access }) {
  const { programs } = texts.devices;
  const limit = (names: readonly string[], say: (names: string) => string) =>
    names.length > 0 ? [say(shownText(names.join(", ")))] : [];
  const limits = [
    ...limit(of.folders, words.onlyFolders),
    ...limit(of.types, programs.onlyTypes),
    ...limit(of.networks, programs.onlyNetworks),
  ];
  return (
    <>
      <p>{`${of.write ? programs.writes : programs.reads}: ${limits.join(", ") || programs.all}`}</p>
      {of.replace && <p>{words.replaces}</p>}
      {of.matches && <p>{words.matches}</p>}
    </>
  );
}

interface FolderScopeProps {
  space: SpaceId;
  folders: readonly string[];
  onChange: (folders: readonly string[]) => void;
}

export function FolderScope({ space, folders, onChange }: FolderScopeProps) {
  const [isChoosing, setChoosing] = useState(false);
  const add = (folder: string | null) => {
    onChange(folder === null ? folders : [...folders, folder]);
    setChoosing(false);
  };
  return (
    <fieldset class="folder-scope">
      <legend>{words.folders}</legend>
      {folders.length === 0 && <p class="soft">{words.noFolders}</p>}
      {folders.map((folder) => (
        <p key={folder}>
          <span dir="auto">{shownText(folder)}</span>
          <Button
            name={words.removeFolder(folder)}
            onClick={() => onChange(folders.filter((each) => each !== folder))}
          >
            {words.remove}
          </Button>
        </p>
      ))}
      <Button onClick={() => setChoosing(true)}>{words.addFolder}</Button>
      {isChoosing && (
        <FolderPicker
          spaces={[space]}
          title={words.chooseFolder}
          canChoose={(folder) => !folders.includes(folder)}
          onChoose={add}
          onClose={() => setChoosing(false)}
        />
      )}
    </fieldset>
  );
}
