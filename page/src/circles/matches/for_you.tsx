// What a circle has for this person: replies, new posts, topics without their notes, and matches.

import type { ComponentChildren } from "preact";
import { askToPost } from "../../actions/asking.ts";
import { ask } from "../../api/client.ts";
import type { CircleDocument, MatchedNoteDocument } from "../../api/schema.ts";
import { useAnswer, useLast } from "../../api/use_answer.ts";
import { Button, ErrorLine } from "../../shell/pieces.tsx";
import { nameOf } from "../../shell/reading.ts";
import { addressIn } from "../../shell/route.ts";
import { messageOf } from "../../texts/messages.ts";
import { texts } from "../../texts/texts.ts";
import { NewPosts } from "../reading/new_posts.tsx";
import { NewReplies } from "../replies/new_replies.tsx";
import { changesTopics } from "../topics/changes.ts";
import { Posts } from "../topics/posts.tsx";
import { words } from "../topics/texts.ts";
import { ListedTopic, MOST_LISTED, TopicList, useLimit } from "../topics/topic_list.tsx";

const FIRST_SHOWN = 3;

export function ForYou({ circle }: { circle: CircleDocument }) {
  const { id, counts } = circle;
  const [limit, showMore] = useLimit(FIRST_SHOWN);
  const given = { path: { id }, query: { gaps: true, limit } };
  const asked = useAnswer("GET /v1/circles/{id}/topics", given, changesTopics);
  const gaps = useLast(asked.value);
  const [unposted, posted] = [useMatchedNotes(id, false), useMatchedNotes(id, true)];
  const offer = (keys: string[]) => askToPost({ circle: id, notes: { keys } });
  const offerAll = async () => {
    const query = { posted: false, limit: MOST_LISTED };
    const { items } = await ask("GET /v1/circles/{id}/matches", { path: { id }, query });
    offer(items.map(({ key }) => key));
  };
  const problem = <ErrorLine problem={asked.problem ?? unposted.problem ?? posted.problem} />;
  if (gaps === null || unposted.list === null || posted.list === null) {
    return problem;
  }
  const isEmpty = gaps.total + unposted.list.total + posted.list.total === 0;
  const remark = () => {
    if (counts.contributions <= counts.mine) {
      return words.noPosts;
    } else if (gaps.cause) {
      return `${words.notCompared} ${messageOf(gaps, "cause")}`;
    }
    return gaps.pending > 0 ? words.comparing(gaps.pending) : isEmpty && words.nothingForYou;
  };
  return (
    <>
      {problem}
      {Boolean(circle.new_replies) && <NewReplies circle={circle} />}
      {Boolean(circle.new_posts) && <NewPosts circle={id} />}
      <p class="topic-remark">{remark()}</p>
      <Section {...words.gaps} list={gaps} onMore={showMore}>
        {gaps.items.map((topic) => (
          <ListedTopic key={topic.key} circle={id} topic={topic} />
        ))}
      </Section>
      <Section {...words.unposted} list={unposted.list} onMore={unposted.showMore}>
        {unposted.list.items.map((note) => (
          <MatchedNote key={note.key} note={note}>
            <Button kind="others" onClick={() => offer([note.key])}>
              {words.post}
            </Button>
          </MatchedNote>
        ))}
        {unposted.list.total > 1 && (
          <Button kind="others" onClick={offerAll}>
            {words.postAll}
          </Button>
        )}
      </Section>
      <Section {...words.posted} list={posted.list} onMore={posted.showMore}>
        {posted.list.items.map((note) => (
          <MatchedNote key={note.key} note={note} />
        ))}
      </Section>
      {isEmpty && <TopicList circle={circle} />}
    </>
  );
}

function useMatchedNotes(id: string, posted: boolean) {
  const [limit, showMore] = useLimit(FIRST_SHOWN);
  const given = { path: { id }, query: { posted, limit } };
  const { value, problem } = useAnswer("GET /v1/circles/{id}/matches", given, changesTopics);
  return { list: useLast(value), problem, showMore };
}

interface SectionProps {
  title: string;
  about: string;
  list: { total: number; next: string | null };
  onMore: () => void;
  children: ComponentChildren;
}

function Section({ title, about, list: { total, next }, onMore, children }: SectionProps) {
  return total === 0 ? null : (
    <section class="topic-section" aria-label={title}>
      <h2 class="kind kind-others">{`${title} (${total})`}</h2>
      <p class="faint">{about}</p>
      {children}
      {next && <Button onClick={onMore}>{texts.circles.more}</Button>}
    </section>
  );
}

interface MatchedNoteProps {
  note: MatchedNoteDocument;
  children?: ComponentChildren;
}

function MatchedNote({ note, children }: MatchedNoteProps) {
  return (
    <article class="topic-entry">
      <div class="topic-head">
        <h3 dir="auto">
          <a href={addressIn(null, "thought", note.key)}>{nameOf(note)}</a>
        </h3>
        {children && <div class="topic-own">{children}</div>}
      </div>
      <Posts posts={note.matches.map(({ post }) => post)} subject={note.label} />
    </article>
  );
}
