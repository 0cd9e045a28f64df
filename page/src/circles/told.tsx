// What left this person for a circle, and how to post more.

import { useState } from "preact/hooks";
import { askToPost } from "../actions/asking.ts";
import { ask } from "../api/client.ts";
import type { DaemonEvent } from "../api/event_stream.ts";
import type { CircleDocument, NodeDocument } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { changesCircles } from "../opinions/changes.ts";
import { OwnPosts } from "../posting/own_posts.tsx";
import { Tell } from "../posting/tell.tsx";
import { words } from "../posting/texts.ts";
import { Finder } from "../shell/finder.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { FolderPicker } from "../tree/folder_picker.tsx";

const MOST_POSTS = 1000; // a circle keeps no more of one person
const NO_NOTES = new Set(["file", "tag", "consensus", "collective"]);

function changesPosts({ type }: DaemonEvent): boolean {
  return /^(?:circle|node)\./.test(type);
}

export function Told({ circle }: { circle: CircleDocument }) {
  const path = { id: circle.id };
  const { value, problem, refresh } = useAnswer(
    "GET /v1/circles/{id}/note-posts",
    { path },
    changesPosts,
  );
  const given = { path, query: { limit: MOST_POSTS } };
  const placed = useAnswer("GET /v1/circles/{id}/contributions", given, changesCircles).value;
  const posts = value?.items ?? [];
  const posted = posts.filter(({ heading }) => heading === null).map(({ key }) => key);
  return (
    <div class="circle-told">
      <section>
        <h2 class="kind">{texts.circles.whatLeft}</h2>
        {value && (
          <p class="faint">{posts.length > 0 ? words.onlyThis : texts.circles.nothingLeft}</p>
        )}
        <ErrorLine problem={problem} onRetry={refresh} />
        <OwnPosts
          circle={circle}
          posts={posts}
          newNotes={value?.new_notes ?? 0}
          placed={new Map(placed?.items.map((each) => [each.id, each]))}
          onChange={refresh}
        />
      </section>
      {circle.state === "active" && value && (
        <Offer circle={circle} told={new Set(posted)} onChange={refresh} />
      )}
    </div>
  );
}

/** A missing note becomes a note when somebody writes in it. */
function isNote({ label, type, body }: NodeDocument): boolean {
  return label !== "" && !NO_NOTES.has(type) && (type !== "placeholder" || Boolean(body));
}

interface OfferProps {
  circle: CircleDocument;
  /** Keys of the thoughts that the circle knows. */
  told: ReadonlySet<string | null>;
  onChange: () => void;
}

/** Finds a thought or a folder to post; nothing leaves before the person has seen it. */
function Offer({ circle, told, onChange }: OfferProps) {
  const [chosen, setChosen] = useState<NodeDocument | null>(null);
  const [folders, setFolders] = useState<readonly string[] | null>(null);
  const pickFolder = async () =>
    setFolders((await ask("GET /v1/tree/folders", { space: null })).items);
  const close = () => {
    setChosen(null);
    onChange();
  };
  const postFolder = (folder: string | null) => {
    setFolders(null);
    if (folder !== null) {
      askToPost({ circle: circle.id, notes: { folder } });
    }
  };
  return (
    <section>
      <h2 class="kind">{words.postMany}</h2>
      <p class="faint">{words.manyWays}</p>
      <p class="posting-many">
        <Button kind="others" onClick={pickFolder}>
          {words.postFolder}
        </Button>
      </p>
      <h2 class="kind">{texts.circles.tellMore}</h2>
      <Finder
        space={null}
        name={texts.circles.findThought}
        canChoose={(node) => isNote(node) && !told.has(node.key)}
        onChoose={setChosen}
        candidates={MOST_POSTS}
      />
      {chosen && <Tell node={chosen} circle={circle} onClose={close} />}
      {folders && (
        <FolderPicker
          spaces={[null]}
          title={words.whichFolder}
          canChoose={(folder) => folders.includes(folder)}
          onChoose={postFolder}
          onClose={() => setFolders(null)}
        />
      )}
    </section>
  );
}
