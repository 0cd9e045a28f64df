// What a circle thinks: common ground, what divides, and its topics.

import type { ComponentChildren } from "preact";
import type { CircleDocument, ReportedFacet, VotedText } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { changesCircles } from "../circles/changes.ts";
import { moderation } from "../circles/moderation_texts.ts";
import { ErrorLine } from "../shell/pieces.tsx";
import { addressTo } from "../shell/route.ts";
import { ReportList, VoteBar } from "./report_parts.tsx";
import { Count } from "./voting.tsx";
import { words } from "./words.ts";

export function Report({ circle: { id, has_guests } }: { circle: CircleDocument }) {
  const { value: report, problem, refresh } = useAnswer("GET /v1/circles/{id}/report", { path: { id } }, changesCircles);
  if (report === null) {
    return <ErrorLine problem={problem} onRetry={refresh} />;
  }
  const { basis, turnout, topics } = report;
  const [larger = 0, smaller = 0] = turnout.sides;
  return (
    <div class="opinion-report">
      <p>
        {words.turnout(turnout.authors, turnout.texts, turnout.voters, turnout.votes)}{" "}
        {basis === "sides" ? words.sides(larger, smaller) : words[basis]}
        {turnout.hidden ? ` ${moderation.hiddenTexts(turnout.hidden)}` : ""}
        {has_guests && ` ${moderation.withoutGuests}`}
      </p>
      <div class="opinion-lists">
        <Part title={basis === "sides" ? words.common : words.agreed}>{report.common.map(voted)}</Part>
        <Part title={basis === "sides" ? words.divides : words.contested}>{report.divided.map(voted)}</Part>
      </div>
      <Part title={words.topics}>
        {topics.map((topic) => (
          <li key={topic.key}>
            <Group group={topic} href={addressTo("circles", id, topic.key)} />
            {topic.facets.length > 0 && (
              <ul class="opinion-facets">
                {topic.facets.map((facet) => (
                  <li key={facet.label.id}>
                    <Group group={facet} />
                  </li>
                ))}
              </ul>
            )}
          </li>
        ))}
      </Part>
      {turnout.topics > topics.length && <p class="faint">{words.moreTopics(turnout.topics - topics.length)}</p>}
    </div>
  );
}

function Part({ title, children }: { title: readonly string[]; children: ComponentChildren[] }) {
  return <ReportList title={title} empty={words.nothingYet}>{children}</ReportList>;
}

function voted({ id, text, votes, sides }: VotedText) {
  return (
    <li key={id}>
      <q dir="auto">{text}</q>
      {sides.map((side, at) => (
        <VoteBar key={at} name={words.side("AB".charAt(at))} votes={side} inWords={words.votes} />
      ))}
      <VoteBar name={words.all} votes={votes} inWords={words.votes} />
    </li>
  );
}

function Group({ group: { label, people }, href }: { group: ReportedFacet; href?: string }) {
  const text = <q dir="auto">{label.text}</q>;
  return (
    <>
      {href ? <a href={href}>{text}</a> : text}
      <small>
        {words.talk(people)} <Count votes={label.votes} divided={label.divided} />
      </small>
    </>
  );
}
