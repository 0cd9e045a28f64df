// Lets somebody choose files to import, and says what became of them.

import { useRef } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { SpaceId } from "../api/space.ts";
import { Part } from "../shell/settings_parts.tsx";
import { tell, attempt } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { goIn } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { hasTree } from "../shell/beside.ts";
import { reveal } from "../tree/state.ts";
import { type Report, begin, importChosen, reports } from "./importing.ts";
import { Reasons } from "./reasons.tsx";
import { words } from "./texts.ts";
import { WhichSource } from "./which_source.tsx";

export function Import({ space }: { space: SpaceId }) {
  return (
    <Part title={words.import.title} about={words.import.about}>
      <div class="notes-drop">
        <p>{words.import.drop}</p>
        <Chooser space={space} name={words.import.folder} isFolder />
        <Chooser space={space} name={words.import.files} />
      </div>
      <ul aria-live="polite">
        {reports.value.filter((each) => each.space === space).map((report) => (
          <li key={report.parcel} class="entry">
            <div>
              <strong dir="auto">{report.parcel.name}</strong>
              {report.isOver ? <Outcome report={report} /> : <Progress report={report} />}
            </div>
          </li>
        ))}
      </ul>
    </Part>
  );
}

function Chooser({ space, name, isFolder = false }: { space: SpaceId; name: string; isFolder?: boolean }) {
  const input = useRef<HTMLInputElement>(null);
  const choose = () => {
    if (input.current !== null) {
      input.current.webkitdirectory = isFolder;
      input.current.value = ""; // so that the same can be chosen again
      input.current.click();
    }
  };
  return (
    <>
      <Button onClick={choose}>{name}</Button>
      <input ref={input} type="file" multiple hidden onChange={({ currentTarget }) => attempt(() => importChosen(space, [...(currentTarget.files ?? [])]))} />
    </>
  );
}

function Progress({ report: { sent } }: { report: Report }) {
  const isSending = sent > 0 && sent < 1;
  return <progress class="notes-progress" aria-label={words.import.busy} {...(isSending ? { value: sent } : {})} />;
}

function Outcome({ report }: { report: Report }) {
  const { space, parcel, effects, applied, skipped, remarks, failures, vanished, choice, source, step } = report;
  const told = Object.entries(words.import.effects).flatMap(([name, say]) => (effects[name] ? say(effects[name]) : []));
  const undo = async () => {
    await ask("POST /v1/undo", { space, body: { step: step ?? 0, selective: true } });
    reports.value = reports.value.filter((each) => each !== report);
    tell(texts.undo.done);
  };
  const show = () => {
    goIn(space, "home");
    reveal(`${source}/`, space); // old notes are not among the recent ones
    hasTree.value = true;
  };
  if (choice) {
    return <WhichSource choice={choice} onChoose={(chosen) => begin(space, parcel, false, chosen)} />;
  }
  return (
    <>
      {told.length > 0 && <p>{`${told.join(", ")}.`}</p>}
      {told.length === 0 && failures.length === 0 && <p>{words.import.items(applied)}</p>}
      {skipped > 0 && <p class="soft">{words.import.skipped(skipped)}</p>}
      {remarks.map((remark) => (
        <p key={remark} class="soft">
          {remark}
        </p>
      ))}
      <Reasons title={words.import.failed(failures.length)} lines={failures} />
      {vanished && <p class="device-behind">{words.import.vanished(vanished.gone, vanished.known)}</p>}
      <div class="notes-ways">
        {vanished && <Button onClick={() => begin(space, parcel, true, source)}>{words.import.delete}</Button>}
        {step !== null && <Button onClick={show}>{words.import.show}</Button>}
        {step !== null && <Button onClick={undo}>{texts.common.undo}</Button>}
      </div>
    </>
  );
}
