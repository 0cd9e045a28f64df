// Lets somebody choose a folder of their notes by typing a part of its path.

import { useEffect, useId, useRef, useState } from "preact/hooks";
import { isWithin, matching, newFolder } from "../actions/paths.ts";
import { ask } from "../api/client.ts";
import type { SpaceId } from "../api/space.ts";
import { pathInVault } from "../api/spaces.ts";
import { useReading } from "../api/use_answer.ts";
import { isComposing } from "../shell/composing.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { PRIVATE } from "../shell/field.tsx";
import { useAttempt } from "../shell/notice.tsx";
import { Button, ErrorLine, SharedSign } from "../shell/pieces.tsx";
import { spaceName } from "../shell/space_names.ts";
import { texts } from "../texts/texts.ts";
import { arrange } from "./texts.ts";

const MOST_SHOWN = 200;

export interface FolderOption {
  name: string;
  folder: string | null;
}

interface FolderPickerProps {
  /** Those whose folders are offered. A new folder goes where its parent is. */
  spaces: readonly SpaceId[];
  title: string;
  /** Offered above the folders, while nothing is typed. */
  others?: readonly FolderOption[];
  /** A source; only its folders are offered. */
  within?: string | undefined;
  canChoose?: (folder: string) => boolean;
  /** If the daemon refuses, the dialog stays, and a notice says why. */
  onChoose: (folder: string | null, space: SpaceId) => unknown;
  onClose: () => void;
}

export function FolderPicker({
  spaces,
  title,
  others = [],
  within,
  canChoose = () => true,
  onChoose,
  onClose,
}: FolderPickerProps) {
  const id = useId();
  const { value, problem, refresh } = useReading(spaces.join(), (signal) =>
    readFolders(spaces, signal),
  );
  const [text, setText] = useState("");
  const [at, setAt] = useState(0);
  const folders = [...(value?.keys() ?? [])].filter(
    (path) => !within || path.split("/")[0] === within,
  );
  const made = newFolder(folders, text);
  const options: FolderOption[] = [
    ...(text === "" ? others : []),
    ...matching(folders.filter(canChoose), text)
      .slice(0, MOST_SHOWN)
      .map((folder) => ({ name: folder, folder })),
    ...(made !== null && canChoose(made) ? [{ name: arrange.intoNew(made), folder: made }] : []),
  ];
  const picked = useRef<string | null>(null);
  const [, send] = useAttempt(() => {
    const path = picked.current;
    const known = [...(value ?? [])].findLast(([each]) => path !== null && isWithin(path, each));
    return known
      ? onChoose(known[1].path + path?.slice(known[0].length), known[1].space)
      : onChoose(path, spaces[0] ?? null);
  });
  const choose = (option: FolderOption | undefined) => {
    if (option !== undefined) {
      picked.current = option.folder;
      void send();
    }
  };
  useEffect(
    () => document.getElementById(`${id}-${at}`)?.scrollIntoView({ block: "nearest" }),
    [at],
  );
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "ArrowDown" || event.key === "ArrowUp") {
      event.preventDefault();
      setAt((at + options.length + (event.key === "ArrowUp" ? -1 : 1)) % options.length || 0);
    } else if (event.key === "Enter" && !isComposing(event)) {
      event.preventDefault();
      choose(options[at]);
    }
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <div class="small-field">
        <input
          {...PRIVATE}
          role="combobox"
          dir="auto"
          aria-label={arrange.findFolder}
          aria-expanded={options.length > 0}
          aria-controls={id}
          aria-activedescendant={options.length > 0 ? `${id}-${at}` : undefined}
          placeholder={arrange.findFolder}
          value={text}
          onInput={({ currentTarget }) => {
            setText(currentTarget.value);
            setAt(0);
          }}
          onKeyDown={onKeyDown}
        />
      </div>
      <div class="palette">
        <div id={id} role="listbox" aria-label={arrange.folders} hidden={options.length === 0}>
          {options.map((option, index) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the field has the keys
            <div
              key={option.name}
              id={`${id}-${index}`}
              role="option"
              tabIndex={-1}
              aria-selected={index === at}
              dir="auto"
              onClick={() => choose(option)}
            >
              {option.name}
              <SharedSign node={value?.get(option.name) ?? { space: null }} />
            </div>
          ))}
        </div>
        {value && options.length === 0 && (
          <p class="faint">{folders.length === 0 ? arrange.noFolders : arrange.noOther}</p>
        )}
        <ErrorLine problem={problem} onRetry={refresh} />
      </div>
      <div class="dialog-ways">
        <Button onClick={onClose}>{texts.common.cancel}</Button>
      </div>
    </Dialog>
  );
}

/** Returns the folders of some spaces, parents first. Those of several are named as in the vault. */
async function readFolders(spaces: readonly SpaceId[], signal: AbortSignal) {
  const lists = spaces.map(async (space) => {
    const { items } = await ask("GET /v1/tree/folders", { space, signal });
    const shown = (path: string) =>
      space === null || pathInVault(space, path) !== path
        ? pathInVault(space, path)
        : `${spaceName(space)}: ${path}`;
    return items.map((path) => [spaces.length > 1 ? shown(path) : path, { space, path }] as const);
  });
  return new Map((await Promise.all(lists)).flat());
}
