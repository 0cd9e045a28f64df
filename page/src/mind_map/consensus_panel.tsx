// Beside the map of a circle: the excerpts of the selected topic, and why it stands where it does.

import type { CircleMapDocument } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { changesTopics } from "../circles/topics/changes.ts";
import { OwnNotes } from "../circles/topics/own_notes.tsx";
import { words } from "../circles/topics/texts.ts";
import { TopicPosts } from "../circles/topics/topic_page.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { consensusKey, treeKey } from "./consensus_tree.ts";
import { useSettled } from "./suggestions.tsx";
import { words as mapWords } from "./texts.ts";
import { topicOf } from "./tree.ts";
import type { View } from "./view.ts";
import { focusTree } from "./viewer.tsx";

interface ConsensusPanelProps {
  circle: string;
  map: CircleMapDocument;
  view: View;
}

export function ConsensusPanel({ circle, map, view }: ConsensusPanelProps) {
  const { tree, selected } = view;
  const topic = map.topics.find(({ key }) => key === consensusKey([selected.key]));
  const settled = useSettled(topic?.key ?? null);
  const labelOf = (key: string) => topicOf(tree, treeKey(key)).label;
  const links = map.links.flatMap(({ ends, people }) => {
    const other = ends.find((each) => each !== topic?.key);
    return topic && other && ends.includes(topic.key) ? { other, people } : [];
  });
  const follow = (key: string) => () => {
    focusTree();
    view.select(treeKey(key));
  };
  return (
    <>
      <h2 dir="auto">{selected.label}</h2>
      <p class="soft">
        {topic?.parent && (topic.reason === "parent" || topic.reason === "link")
          ? words.reasons[topic.reason](labelOf(topic.parent), topic.agreeing)
          : selected.key === tree.root
            ? words.aboutMap
            : selected.detail}
      </p>
      {topic?.key === settled && <Excerpts key={settled} circle={circle} of={settled} />}
      {links.length > 0 && (
        <section aria-label={mapWords.crossLinks}>
          <h3 class="kind">{mapWords.crossLinks}</h3>
          <ul class="mind-map-links">
            {links.map(({ other, people }) => (
              <li key={other}>
                <Button onClick={follow(other)}>
                  <span dir="auto">{labelOf(other)}</span>
                  <small class="faint">{words.linkedBy(people)}</small>
                </Button>
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}

function Excerpts({ circle, of: key }: { circle: string; of: string }) {
  const given = { path: { id: circle, key } };
  const { value, problem } = useAnswer("GET /v1/circles/{id}/topics/{key}", given, changesTopics);
  return (
    <>
      <ErrorLine problem={problem} />
      {value && <TopicPosts topic={value} />}
      {value && <OwnNotes circle={circle} topic={value} />}
    </>
  );
}
