// What a circle thinks: common ground, what divides, and its topics.

import type { ComponentChildren } from "preact";
import type { CircleDocument, ReportedFacet } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { changesCircles } from "./changes.ts";
import { moderation } from "./moderation_texts.ts";
import { ErrorLine } from "../shell/pieces.tsx";
import { addressTo } from "../shell/route.ts";
import { gistOf } from "./gist.ts";
import { GuestReportView } from "./guest_report.tsx";
import { ReportFrame } from "./report_frame.tsx";
import { ReportList } from "./report_parts.tsx";
import { Results } from "./results.tsx";
import { useGuestReport } from "./use_guest_report.ts";
import { Count } from "./voting.tsx";
import { words } from "./words.ts";

const MOST_POSTS = 1000; // of one request

export function Report({ circle }: { circle: CircleDocument }) {
  const { id, name, has_guests } = circle;
  const joint = useGuestReport(circle);
  const own = useAnswer("GET /v1/circles/{id}/round", { path: { id } }).value?.votes;
  const posts = useAnswer("GET /v1/circles/{id}/contributions", { path: { id }, query: { mine: false, limit: MOST_POSTS } }, changesCircles).value;
  const { value: report, problem, refresh } = useAnswer("GET /v1/circles/{id}/report", { path: { id } }, changesCircles);
  if (report === null) {
    return <ErrorLine problem={problem} onRetry={refresh} />;
  }
  const { turnout, topics } = report;
  const gists = new Map(posts?.items.filter((each) => !each.by_guest).map((each) => [each.id, gistOf(each)]));
  // Like the reader's own place, authors and excerpts are left out of a printed or saved report.
  const about = (post: string) =>
    gists.has(post) && (
      <small class="opinion-own opinion-gist">
        <a href={addressTo("post", post)} dir="auto">
          {gists.get(post)}
        </a>
      </small>
    );
  const listedTopics = (
    <>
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
    </>
  );
  if (joint !== null) {
    return (
      <>
        <GuestReportView report={joint} about={about} own={own} words={words.results} />
        {listedTopics}
      </>
    );
  }
  return (
    <ReportFrame name={name} about={report} words={words.results}>
      <p>
        {words.turnout(turnout.authors, turnout.texts, turnout.voters, turnout.votes)}
        {turnout.hidden ? ` ${moderation.hiddenTexts(turnout.hidden)}` : ""}
        {has_guests && ` ${moderation.withoutGuests}`}
      </p>
      <Results report={report} about={about} own={own} words={words.results} />
      {listedTopics}
    </ReportFrame>
  );
}

function Part({ title, children }: { title: readonly string[]; children: ComponentChildren[] }) {
  return <ReportList title={title} empty={words.nothingYet}>{children}</ReportList>;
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
