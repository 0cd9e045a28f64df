// What the votes show, with or without guests: groups, lists, and the table of all posts.

import type { ComponentChildren } from "preact";
import type {
  CircleReport,
  GuestReport,
  StanceCount,
  TextResult,
  TextVerdict,
} from "../api/schema.ts";
import type { OwnVotes } from "./group_layout.ts";
import { OpinionGroups } from "./groups.tsx";
import { groupName, ReportList, type ReportWords, VoteBar } from "./report_parts.tsx";

const CLAIMS = ["common", "rejected", "divided"] as const;
const SHORT_ID = 12;

interface ResultsProps {
  report: CircleReport | GuestReport;
  own: OwnVotes | undefined;
  words: ReportWords;
  /** Says more of a post whose title another one has, too. Only members have that. */
  about?: ((id: string) => ComponentChildren) | undefined;
}

type Row = TextResult & { more?: ComponentChildren };

export function Results({ report, own, words, about }: ResultsProps) {
  const { basis, groups = [] } = report;
  const texts = toldApart(report.texts ?? [], about);
  const meanings = basis === "sides" ? words.withGroups : words.withoutGroups;
  const having = (verdict: TextVerdict) => texts.filter((each) => each.verdict === verdict);
  const unlisted = report.turnout.texts - texts.length;
  const count = (verdict: TextVerdict) =>
    having(verdict).length + (verdict === "too_few" ? unlisted : 0);
  return (
    <>
      <p>
        {[...CLAIMS, "mixed" as const, "too_few" as const].map(
          (each) => `${words.verdicts[each]}: ${count(each)}. `,
        )}
        {words.confidence} {basis !== "sides" && words[basis]}
      </p>
      {groups.length > 0 && <OpinionGroups groups={groups} texts={texts} own={own} words={words} />}
      <div class="opinion-lists">
        {CLAIMS.map((verdict) => (
          <ReportList
            key={verdict}
            title={[words.verdicts[verdict], meanings[verdict]]}
            empty={words.nothingYet}
          >
            {having(verdict).map((each) => (
              <Listed key={each.id} row={each} words={words} />
            ))}
          </ReportList>
        ))}
      </div>
      <Table rows={texts} words={words} />
      {unlisted > 0 && <p class="faint">{words.unlisted(unlisted)}</p>}
      <p class="faint opinion-hash">
        {words.method(report.method ?? 2)} {words.hash} <code>{report.hash}</code>
      </p>
    </>
  );
}

/** Adds its id to each post whose title another post has, too. */
function toldApart(rows: readonly TextResult[], about: ResultsProps["about"]): Row[] {
  const uses = new Map<string, number>();
  for (const { text } of rows) {
    uses.set(text, (uses.get(text) ?? 0) + 1);
  }
  return rows.map((row) =>
    uses.get(row.text) === 1
      ? row
      : { ...row, text: `${row.text} (${row.id.slice(0, SHORT_ID)})`, more: about?.(row.id) },
  );
}

/** Returns the votes on a post, each with whom it counts. */
function countsOf({ members, guests, groups }: TextResult, words: ReportWords) {
  return [
    { name: words.members, votes: members },
    ...(guests ? [{ name: words.guests, votes: guests }] : []),
    ...groups.map((votes, at) => ({ name: words.side(groupName(at)), votes })),
  ];
}

function Listed({ row, words }: { row: Row; words: ReportWords }) {
  const lead = ({ affirm, dissent }: StanceCount) => affirm - dissent;
  const counts = countsOf(row, words).filter(
    ({ votes }) => votes.affirm + votes.dissent + votes.passed > 0,
  );
  return (
    <li>
      <q dir="auto">{row.text}</q>
      {row.more}
      {counts.map((each) => (
        <VoteBar key={each.name} {...each} inWords={words.votes} />
      ))}
      {row.guests && lead(row.guests) * lead(row.members) < 0 && (
        <small>
          <strong class="opinion-divided">{words.membersDiffer}</strong>
        </small>
      )}
    </li>
  );
}

function Table({ rows, words }: { rows: readonly Row[]; words: ReportWords }) {
  const [first] = rows;
  if (first === undefined) {
    return null;
  }
  return (
    <section>
      <h2 class="kind">{words.allPosts}</h2>
      <p class="faint">{words.tableMeans}</p>
      <table class="opinion-table">
        <thead>
          <tr>
            {[words.post, words.result, ...countsOf(first, words).map(({ name }) => name)].map(
              (name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ),
            )}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.id}>
              <td dir="auto">
                {row.text}
                {row.more}
              </td>
              <td>{words.verdicts[row.verdict]}</td>
              {countsOf(row, words).map(({ name, votes }) => (
                <td
                  key={name}
                  data-name={name}
                >{`${votes.affirm} / ${votes.dissent} / ${votes.passed}`}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
