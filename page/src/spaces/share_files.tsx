// Asks before the files of a personal folder become those of this tab's shared space.

import { Question } from "../shell/dialogs.tsx";
import { space } from "./current.ts";
import { readersOf, words } from "./texts.ts";

interface ShareFilesProps {
  path: string;
  onYes: () => Promise<void>;
  onClose: () => void;
}

export function ShareFiles({ path, onYes, onClose }: ShareFilesProps) {
  const { title, inside, stay, action } = words.shareFiles;
  return (
    space.value && (
      <Question
        title={title(space.value.name)}
        means={[inside(path), `${readersOf(space.value)}.`, stay]}
        action={action}
        kind="others"
        onYes={onYes}
        onClose={onClose}
      />
    )
  );
}
