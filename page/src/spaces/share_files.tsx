// Asks before existing files enter a shared space.

import type { Arranging } from "../actions/arranging.ts";
import { spaceWith } from "../api/spaces.ts";
import { Question } from "../shell/dialogs.tsx";
import { readersOf, words } from "../shell/space_names.ts";

export function ShareFiles(props: Extract<Arranging, { what: "files" }> & { onClose: () => void }) {
  const space = spaceWith(props.space);
  const { title, readers, action } = words.shareFiles;
  return (
    space && (
      <Question
        title={title(props.count, space.name)}
        means={[...props.means, `${readersOf(space)}. ${readers}`]}
        action={action}
        kind="others"
        onYes={props.run}
        onClose={props.onClose}
      />
    )
  );
}
