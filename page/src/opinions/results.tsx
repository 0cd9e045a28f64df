// What the votes show, with or without guests: groups, lists, and the table of all posts.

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

interface ResultsProps {
  report: CircleReport | GuestReport;
  own: OwnVotes | undefined;
  words: ReportWords;
}

export function Results({ report, own, words }: ResultsProps) {
  const { basis, groups = [], texts = [] } = report;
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

/** Returns the votes on a post, each with whom it counts. */
function countsOf({ members, guests, groups }: TextResult, words: ReportWords) {
  return [
    { name: words.members, votes: members },
    ...(guests ? [{ name: words.guests, votes: guests }] : []),
    ...groups.map((votes, at) => ({ name: words.side(groupName(at)), votes })),
  ];
}

function Listed({ row, words }: { row: TextResult; words: ReportWords }) {
  const lead = ({ affirm, dissent }: StanceCount) => affirm - dissent;
  const counts = countsOf(row, words).filter(
    ({ votes }) => votes.affirm + votes.dissent + votes.passed > 0,
  );
  return (
    <li>
      <q dir="auto">{row.text}</q>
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

function Table({ rows, words }: { rows: readonly TextResult[]; words: ReportWords }) {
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
              <td dir="auto">{row.text}</td>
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
