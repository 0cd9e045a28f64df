// The report of members' and guests' votes, for founders and at the public link.

import type { ComponentChildren } from "preact";
import type { GuestReport } from "../api/schema.ts";
import type { OwnVotes } from "./group_layout.ts";
import { ReportFrame } from "./report_frame.tsx";
import type { ReportWords } from "./report_parts.tsx";
import { Results } from "./results.tsx";

interface GuestReportProps {
  report: GuestReport;
  own?: OwnVotes | undefined;
  words: ReportWords;
  about?: (id: string) => ComponentChildren;
}

export function GuestReportView({ report, own, words, about }: GuestReportProps) {
  const { turnout, access } = report;
  return (
    <ReportFrame name={report.name} about={report} words={words}>
      <p>
        {words.turnout(turnout.members, turnout.member_votes, turnout.guests, turnout.guest_votes)}{" "}
        {words.texts(turnout.texts)} {turnout.hidden > 0 && words.hidden(turnout.hidden)}{" "}
        {report.is_open ? words.isOpen : words.isClosed}
      </p>
      <p class="opinion-admission">
        {access === "link" ? words.byLink : words.byCodes(turnout.codes)}{" "}
        {turnout.uncounted_guests > 0 && words.uncounted(turnout.uncounted_guests)}
      </p>
      <Results report={report} own={own} words={words} about={about} />
    </ReportFrame>
  );
}
