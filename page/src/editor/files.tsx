// The files of a thought: pictures are shown, sounds and films played, others saved.

import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { type NodeRef, referenceTo, type VaultNode, type SpaceId } from "../api/space.ts";
import { changesEdges, useAnswer, useLast } from "../api/use_answer.ts";
import { Dialog } from "../shell/dialogs.tsx";
import { attempt } from "../shell/notice.tsx";
import { InPane, activePane, paneOf } from "../shell/panes.ts";
import { Button } from "../shell/pieces.tsx";
import { addressIn } from "../shell/route.ts";
import { canEdit } from "../api/spaces.ts";
import { texts } from "../texts/texts.ts";
import {
  ATTACHMENT,
  type FileOfNode,
  addressOfFile,
  attach,
  fileOf,
  large,
  pictureOf,
  shownInText,
  sizeText,
  waysToShow,
} from "./file.ts";
import { countEdit } from "../actions/pulses.ts";

const FIRST_SHOWN = 30;
const MOST_SHOWN = 1000; // the daemon answers no more

/** Opens the browser's dialog for files to attach to an open note. */
export function chooseFiles(of: NodeRef): void {
  document.querySelector<HTMLInputElement>(`input[data-attaches-to="${CSS.escape(referenceTo(of))}"]`)?.click();
}

export function Files({ node }: { node: VaultNode }) {
  const { space, key } = node;
  const [isWhole, setWhole] = useState(false);
  const limit = isWhole ? MOST_SHOWN : FIRST_SHOWN + 1; // one more tells whether there are more
  const query = { type: ATTACHMENT, direction: "out", limit } as const;
  const linked = useLast(useAnswer("GET /v1/nodes/{key}/neighbours", { space, path: { key }, query }, changesEdges(key)).value);
  const chooser = useRef<HTMLInputElement>(null);
  const add = async (files: Iterable<File>) => {
    await Promise.all([...files].map((file) => attach(node, file)));
    countEdit(node);
  };
  useGivenFiles(space, add);
  useEffect(
    () => () => {
      shownInText.value = new Set();
    },
    [],
  );
  const attached = (linked?.items ?? []).map((each) => ({ ...each.node, space }));
  const found = [node, ...(isWhole ? attached : attached.slice(0, FIRST_SHOWN))];
  return (
    <section aria-label={texts.files.title} hidden={!found.some(fileOf)}>
      <div class="thought-heading">
        <h2 class="kind">{texts.files.title}</h2>
        {canEdit(space) && !fileOf(node) && <Button onClick={() => chooser.current?.click()}>{texts.files.add}</Button>}
      </div>
      <input
        ref={chooser}
        type="file"
        data-attaches-to={referenceTo(node)}
        multiple
        hidden
        aria-label={texts.files.add}
        onChange={({ currentTarget }) => {
          void attempt(() => add([...(currentTarget.files ?? [])]));
          currentTarget.value = "";
        }}
      />
      <ul class="thought-files">
        {found.map((each) => {
          const file = fileOf(each);
          return file && <OneFile key={each.key} node={each} file={file} isOwn={each === node} />;
        })}
      </ul>
      {found.length <= attached.length && <Button onClick={() => setWhole(true)}>{texts.files.more}</Button>}
    </section>
  );
}

/** Adds files that are dropped or pasted beside the text. Those in the text are the editor's. */
function useGivenFiles(space: SpaceId, add: (files: File[]) => Promise<void>): void {
  const newest = useRef(add);
  newest.current = add;
  const pane = useContext(InPane);
  useEffect(() => {
    const take = (event: Event, given: DataTransfer | null) => {
      const files = [...(given?.files ?? [])];
      const meant = event.type === "drop" ? paneOf(event.target as Element) : activePane.value;
      if (files.length > 0 && !event.defaultPrevented && meant === pane) {
        event.preventDefault();
        void attempt(() => canEdit(space) && newest.current(files));
      }
    };
    const paste = (event: ClipboardEvent) => take(event, event.clipboardData);
    const drop = (event: DragEvent) => take(event, event.dataTransfer);
    const allow = (event: DragEvent) => event.dataTransfer?.types.includes("Files") && event.preventDefault();
    document.addEventListener("paste", paste);
    document.addEventListener("drop", drop);
    document.addEventListener("dragover", allow);
    return () => {
      document.removeEventListener("paste", paste);
      document.removeEventListener("drop", drop);
      document.removeEventListener("dragover", allow);
    };
  }, []);
}

function OneFile({ node, file, isOwn }: { node: VaultNode; file: FileOfNode; isOwn: boolean }) {
  const way = waysToShow(file.type);
  const save = async () => {
    const link = document.createElement("a");
    link.href = await addressOfFile(file);
    link.download = node.label;
    link.click();
  };
  return (
    <li>
      {way === "picture" && !shownInText.value.has(referenceTo(node)) && !shownInText.value.has(node.label) && (
        <button type="button" class="thought-picture" onClick={() => (large.value = node)}>
          <Picture file={file} name={node.label} />
        </button>
      )}
      {(way === "sound" || way === "film") && <Played file={file} as={way} />}
      <span class="thought-file">
        {isOwn ? <span dir="auto">{node.label}</span> : <a href={addressIn(node.space, "thought", node.key)}>{node.label}</a>}
        <small>{sizeText(file.size)}</small>
        <Button kind="text" onClick={save} name={texts.files.saveNamed(node.label)}>
          {texts.files.save}
        </Button>
      </span>
    </li>
  );
}

/** The picture that somebody has clicked, as large as the window allows. */
export function Large() {
  const node = large.value;
  const file = node && fileOf(node);
  const close = () => {
    large.value = null;
  };
  useEffect(() => close, []); // also when somebody goes elsewhere
  return (
    node &&
    file && (
      <Dialog title={node.label} onClose={close}>
        <div class="thought-large" onClick={close}>
          <Picture file={file} name={node.label} />
        </div>
        <div class="dialog-ways">
          <Button onClick={close}>{texts.common.close}</Button>
        </div>
      </Dialog>
    )
  );
}

export function Picture({ file, name }: { file: FileOfNode; name: string }) {
  const [address, setAddress] = useState("");
  const [isAway, setAway] = useState(false);
  useEffect(() => {
    const ending = new AbortController();
    let made = "";
    pictureOf(file, ending.signal).then(
      (found) => {
        made = found;
        ending.signal.aborted ? URL.revokeObjectURL(made) : setAddress(made);
      },
      () => setAway(true),
    );
    return () => {
      ending.abort();
      URL.revokeObjectURL(made);
    };
  }, [file.hash]);
  return isAway ? <p class="faint">{texts.files.away}</p> : <img src={address || undefined} alt={name} />;
}

function Played({ file, as }: { file: FileOfNode; as: "sound" | "film" }) {
  const [address, setAddress] = useState("");
  useEffect(() => void attempt(async () => setAddress(await addressOfFile(file))), [file.hash]);
  const given = { src: address || undefined, controls: true, preload: "metadata" } as const;
  return as === "sound" ? <audio {...given} /> : <video {...given} />;
}
