// The report of members and guests, who may read it, and the files behind it.

import { ask } from "../../api/client.ts";
import type { CircleDocument, GuestSettings, GuestsDocument } from "../../api/schema.ts";
import { useAnswer } from "../../api/use_answer.ts";
import { changesCircles } from "../../opinions/changes.ts";
import { GuestReportView } from "../../opinions/guest_report.tsx";
import { copy } from "../../shell/copying.ts";
import { download } from "../../shell/download.ts";
import { Button, ErrorLine } from "../../shell/pieces.tsx";
import { words } from "./texts.ts";

interface JointReportProps {
  circle: CircleDocument;
  round: GuestsDocument;
  onChange: (settings: GuestSettings) => Promise<void>;
}

export function JointReport({ circle: { id }, round, onChange }: JointReportProps) {
  const given = { path: { id } };
  const answer = useAnswer("GET /v1/circles/{id}/guests/report", given, changesCircles);
  const { value: report, problem, refresh } = answer;
  const isPublic = round.is_report_public;
  const saveTables = async () =>
    download(await ask("GET /v1/circles/{id}/export", given), "votes.zip");
  const saveRecords = async () =>
    download(await ask("GET /v1/circles/{id}/guests/records", given), "records.jsonl");
  return (
    <section class="guests-report">
      <h2>{words.jointReport}</h2>
      <p class="faint">{isPublic ? words.isPublic : words.isPrivate}</p>
      <div class="circle-invite-ways">
        <Button onClick={refresh}>{words.refresh}</Button>
        <Button
          kind={isPublic ? "quiet" : "others"}
          onClick={() => onChange({ is_report_public: !isPublic })}
        >
          {isPublic ? words.makePrivate : words.makePublic}
        </Button>
        {isPublic && <Button onClick={() => copy(round.report_url)}>{words.copyReportLink}</Button>}
      </div>
      <ErrorLine problem={problem} onRetry={refresh} />
      {report && <GuestReportView report={report} words={words.report} />}
      <div class="circle-invite-ways">
        <Button onClick={saveTables}>{words.saveTables}</Button>
        <Button onClick={saveRecords}>{words.saveRecords}</Button>
      </div>
      <p class="faint">
        {words.filesMean} <code>fractality verify --report records.jsonl</code>
      </p>
    </section>
  );
}
