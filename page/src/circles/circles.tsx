// The circles: what resonates in one, who is in it, and what left this person for it.

import type { ComponentType } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { CircleDocument, CircleList } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { titleOfEverything } from "../opinions/everything.tsx";
import { Report } from "../opinions/report.tsx";
import { Round } from "../opinions/round.tsx";
import { words } from "../opinions/words.ts";
import { ErrorLine, FromScript, Headline } from "../shell/pieces.tsx";
import { Parts } from "../shell/parts.tsx";
import { addressTo, type ScreenProps } from "../shell/route.ts";
import { messageOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { changesCircles } from "../opinions/changes.ts";
import { Enter } from "./enter.tsx";
import { Guests } from "./guests/guests.tsx";
import { HealthLine } from "./health.tsx";
import { ForYou } from "./matches/for_you.tsx";
import { NewCount } from "./new_count.tsx";
import { News, PlainLine } from "./news.tsx";
import { People } from "./people.tsx";
import { AboutCircle, canModerate } from "../opinions/question.tsx";
import { AllPosts } from "./reading/all_posts.tsx";
import { Mine, Resonance } from "./resonance.tsx";
import { Told } from "./told.tsx";
import { words as topicWords } from "./topics/texts.ts";
import { TopicList } from "./topics/topic_list.tsx";
import { TopicPage } from "./topics/topic_page.tsx";

/** The parts of a circle that have an address of their own; others are consensus nodes. */
const PARTS = new Map([
  ["for-you", { Part: ForYou, title: () => topicWords.forYou }],
  ["all", { Part: AllPosts, title: titleOfEverything }],
  ["round", { Part: Round, title: () => words.round }],
  ["report", { Part: Report, title: () => words.report }],
  ["guests", { Part: Guests, title: () => texts.guests.title }],
  ["people", { Part: People, title: ({ counts }: CircleDocument) => texts.circles.people(counts.members) }],
  ["told", { Part: Told, title: ({ counts }: CircleDocument) => texts.circles.told(counts.mine) }],
]);
const NEW = "new";
const TOPICS = "topics";
const MAP = "map";

/** The order of the tabs. A circle opens on its first one. */
const TABS = {
  withQuestion: [TOPICS, MAP, "all", "round", "report", "guests", "for-you", "people", "told"],
  without: ["for-you", TOPICS, MAP, "all", "told", "people", "guests", "round", "report"],
};

const CONNECTING_MS = 2000; // no event tells that connecting has failed
const FIRST_SHOWN = 24; // consensus nodes, those with most resonance

export function Circles({ names: [id, part, view] }: ScreenProps) {
  const { value: list, problem, refresh } = useAnswer("GET /v1/circles", {}, changesCircles);
  const isConnecting = list?.items.some(({ connecting }) => connecting);
  useEffect(() => {
    const timer = isConnecting ? setInterval(refresh, CONNECTING_MS) : undefined;
    return () => clearInterval(timer);
  }, [isConnecting]);
  if (list === null) {
    return <ErrorLine problem={problem} />;
  }
  const circle = id === undefined ? list.items[0] : list.items.find((each) => each.id === id);
  return (
    <div class="circles">
      <Choice list={list} chosen={circle ?? null} />
      {circle && id !== NEW ? <Circle circle={circle} part={part} view={view} /> : <Enter isFirst={list.items.length === 0} />}
    </div>
  );
}

/** All circles by name, those that this person waits for, and the way to another one. */
function Choice({ list: { items, waiting }, chosen }: { list: CircleList; chosen: CircleDocument | null }) {
  return (
    <>
      {items.length > 0 && (
        <nav class="circle-choice" aria-label={texts.circles.name}>
          {items.map(({ id, name }) => (
            <a key={id} href={addressTo("circles", id)} aria-current={id === chosen?.id ? "page" : undefined} dir="auto">
              {name} {items.length > 1 && <NewCount circles={items.filter((each) => each.id === id)} />}
            </a>
          ))}
          <a href={addressTo("circles", NEW)} aria-current={chosen === null ? "page" : undefined}>
            {texts.circles.another}
          </a>
        </nav>
      )}
      {waiting.map(({ id, name, ...circle }) => (
        <p key={id} class="circle-waiting" role="status">
          <strong dir="auto">{name}</strong> {messageOf(circle, "refusal") || texts.circles.waits}
        </p>
      ))}
    </>
  );
}

function Circle({ circle, part: named, view }: { circle: CircleDocument; part: string | undefined; view: string | undefined }) {
  const { id } = circle;
  const part = named || (tabsOf(circle)[0] ?? TOPICS);
  const [limit, setLimit] = useState(FIRST_SHOWN);
  const given = { path: { id }, query: { limit } };
  const { value: found, problem } = useAnswer("GET /v1/circles/{id}/consensus", given, changesCircles);
  const Part: ComponentType<{ circle: CircleDocument; view?: string | undefined }> | undefined = PARTS.get(part)?.Part;
  const question = circle.state === "active" && circle.question;
  return (
    <>
      {question ? <Headline>{question}</Headline> : <News circle={circle} nodes={found?.items ?? null} />}
      <AboutCircle key={`about ${id}`} circle={circle} />
      <HealthLine circle={circle} />
      <CircleParts circle={circle} part={part} />
      <ErrorLine problem={problem} />
      {Part && <Part key={id} circle={circle} view={view} />}
      {!Part && found && question && <News circle={circle} nodes={found.items} Line={PlainLine} />}
      {!Part && !circle.question && (part === TOPICS ? <TopicList key={id} circle={circle} /> : <TopicPage key={part} circle={circle} of={part} />)}
      {(part === "for-you" || (part === TOPICS && !circle.question)) && <Mine circle={circle} />}
      {!Part && found && circle.question && (
        <Resonance
          circle={circle}
          nodes={found.items}
          chosen={part === TOPICS ? null : part}
          onMore={found.next === null ? null : () => setLimit(4 * limit)}
        />
      )}
      <FromScript>
        {"fractality consensus\nfractality vote KEY affirm\nfractality publish KEY\nfractality circle round\nfractality circle report > report.md\nfractality circle show"}
      </FromScript>
    </>
  );
}

function tabsOf(circle: CircleDocument, open?: string): string[] {
  const isVoting = circle.question || (circle.has_votes ?? true) || circle.has_guests || open === "round" || open === "report";
  return (circle.question ? TABS.withQuestion : TABS.without)
    .filter((each) => (each !== "round" && each !== "for-you") || circle.state === "active")
    .filter((each) => (each !== "round" && each !== "report") || isVoting)
    .filter((each) => each !== "guests" || (circle.has_guests && canModerate(circle)));
}

function CircleParts({ circle, part }: { circle: CircleDocument; part: string }) {
  const { id, name } = circle;
  const open = PARTS.has(part) ? part : TOPICS;
  const parts = tabsOf(circle, open).map((each) =>
    each === MAP
      ? { title: texts.mindMap.mindMap, href: addressTo("consensus", id), isOpen: false }
      : { title: PARTS.get(each)?.title(circle) ?? texts.circles.resonance, href: addressTo("circles", id, each), isOpen: each === open },
  );
  return <Parts name={name} parts={parts} />;
}
