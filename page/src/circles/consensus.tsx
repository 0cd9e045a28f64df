// One consensus node: what was said, by whom, and what the circle thinks of it.

import { useEffect, useRef, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { CircleDocument, ConsensusDetail, MemberText } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Facets } from "../opinions/facets.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { addressTo, go } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { changesCircles } from "./changes.ts";
import { countsOf } from "./minds.ts";

const FIRST_SHOWN = 8;

interface ConsensusProps {
  circle: CircleDocument;
  /** Its key. */
  of: string;
  /** Whether the person has chosen it; then it comes into view on a narrow screen. */
  isWanted: boolean;
}

export function Consensus({ circle, of: key, isWanted }: ConsensusProps) {
  const path = { id: circle.id, key };
  const { value: node, problem } = useAnswer("GET /v1/circles/{id}/consensus/{key}", { path }, changesCircles);
  const heading = useRef<HTMLHeadingElement>(null);
  const isThere = node !== null;
  useEffect(() => {
    if (isThere && isWanted) {
      heading.current?.focus({ preventScroll: true });
      heading.current?.scrollIntoView({ block: "nearest" });
    }
  }, [isThere]);
  if (node === null) {
    return problem?.status === 404 ? <p class="faint">{texts.circles.faded}</p> : <ErrorLine problem={problem} />;
  }
  return (
    <aside class="circle-consensus">
      <p class="kind kind-others">{texts.circles.speak(node.contributor_count)}</p>
      <h2 ref={heading} tabIndex={-1} dir="auto">
        {node.label}
      </h2>
      <ErrorLine problem={problem} />
      <Texts members={node.members} />
      {node.counted_authors < node.contributor_count && (
        <p class="faint">{texts.circles.counted(node.counted_authors)}</p>
      )}
      <p>{texts.circles.ofMembers} {texts.circles.votes(countsOf(node))}</p>
      {circle.state === "active" && <Vote circle={circle} node={node} />}
      <Own circle={circle} node={node} />
      <Facets circle={circle} node={node} />
    </aside>
  );
}

function Texts({ members }: { members: readonly MemberText[] }) {
  const [isWhole, setWhole] = useState(false);
  const shown = isWhole ? members : members.slice(0, FIRST_SHOWN);
  return (
    <>
      <ul class="circle-said-by">
        {shown.map(({ id, text, alias, mine }) => (
          <li key={id}>
            <q dir="auto">{text}</q>
            <small dir="auto">{mine ? texts.circles.you : alias}</small>
          </li>
        ))}
      </ul>
      {shown.length < members.length && (
        <Button onClick={() => setWhole(true)}>{texts.circles.moreTexts(members.length - shown.length)}</Button>
      )}
    </>
  );
}

/** Resonance is closeness of meaning. Only this says whether people hold the same view. */
function Vote({ circle, node }: { circle: CircleDocument; node: ConsensusDetail }) {
  const path = { id: circle.id, key: node.key };
  const vote = (vote: ConsensusDetail["vote"]) => () =>
    ask("POST /v1/circles/{id}/consensus/{key}/vote", { path, body: { vote } });
  return (
    <div class="circle-vote">
      <Button kind="others" isPressed={node.vote === "affirm"} onClick={vote("affirm")}>
        {texts.circles.agree}
      </Button>
      <Button isPressed={node.vote === "dissent"} onClick={vote("dissent")}>
        {texts.circles.disagree}
      </Button>
      {node.vote && <Button onClick={vote(null)}>{texts.circles.takeBack}</Button>}
    </div>
  );
}

/** The way to the person's own land. */
function Own({ circle, node: { key, linked } }: { circle: CircleDocument; node: ConsensusDetail }) {
  const [mine] = linked;
  const keep = async () => {
    const path = { id: circle.id, key };
    const { node } = await ask("POST /v1/circles/{id}/consensus/{key}/integrate", { path, body: {} });
    go("thought", node.key);
  };
  return (
    <p class="circle-consensus-own">
      {mine !== undefined && <a href={addressTo("thought", mine)}>{texts.circles.onLand}</a>}
      <Button kind="text" onClick={keep}>
        {texts.circles.keep}
      </Button>
    </p>
  );
}
