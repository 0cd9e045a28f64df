// The report of members' and guests' votes, for founders and at the public link.

import type { GuestReport, GuestVotedText } from "../api/schema.ts";
import type { GuestTexts } from "../texts/en.ts";
import { ReportList, VoteBar } from "./report_parts.tsx";

type Words = GuestTexts["report"];

export function GuestReportView({ report, words }: { report: GuestReport; words: Words }) {
  const { basis, turnout, access } = report;
  const hasSides = basis === "sides";
  const listed = (text: GuestVotedText) => <Voted key={text.id} voted={text} words={words} />;
  return (
    <div class="opinion-report opinion-guest-report">
      <p>
        {words.turnout(turnout.members, turnout.member_votes, turnout.guests, turnout.guest_votes)}{" "}
        {words.texts(turnout.texts)} {turnout.hidden > 0 && words.hidden(turnout.hidden)}{" "}
        {report.is_open ? words.isOpen : words.isClosed}
      </p>
      <p class="opinion-admission">
        {access === "link" ? words.byLink : words.byCodes(turnout.codes)}{" "}
        {turnout.uncounted_guests > 0 && words.uncounted(turnout.uncounted_guests)}
      </p>
      <p>
        {hasSides ? words.twoSides : words[basis]}{" "}
        {turnout.sides
          .map(({ members, guests }, at) => words.sideOf(sideName(at), members, guests))
          .join(" ")}
      </p>
      <div class="opinion-lists">
        <ReportList title={hasSides ? words.common : words.agreed} empty={words.nothingYet}>
          {report.common.map(listed)}
        </ReportList>
        <ReportList title={hasSides ? words.divides : words.contested} empty={words.nothingYet}>
          {report.divided.map(listed)}
        </ReportList>
      </div>
      <p class="faint opinion-hash">
        {words.hash} <code>{report.hash}</code>
      </p>
    </div>
  );
}

function Voted({ voted, words }: { voted: GuestVotedText; words: Words }) {
  return (
    <li>
      <q dir="auto">{voted.text}</q>
      <VoteBar name={words.members} votes={voted.members} inWords={words.votes} />
      <VoteBar name={words.guests} votes={voted.guests} inWords={words.votes} />
      {voted.sides.map((side, at) => (
        <VoteBar key={at} name={words.side(sideName(at))} votes={side} inWords={words.votes} />
      ))}
      {voted.members_differ && (
        <small>
          <strong class="opinion-divided">{words.membersDiffer}</strong>
        </small>
      )}
    </li>
  );
}

function sideName(at: number): string {
  return "AB".charAt(at);
}
