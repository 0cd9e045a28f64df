// What left this person for a circle, how to take it back, and how to tell more.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { CircleDocument, ContributionDocument, NodeDocument } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Finder } from "../shell/finder.tsx";
import { tell } from "../shell/notice.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { addressTo } from "../shell/route.ts";
import { ago, texts } from "../texts/texts.ts";
import { changesCircles } from "./changes.ts";
import { moderation } from "./moderation_texts.ts";
import { Tell } from "./tell.tsx";

const FIRST_SHOWN = 50;

export function Told({ circle }: { circle: CircleDocument }) {
  const [limit, setLimit] = useState(FIRST_SHOWN);
  const given = { path: { id: circle.id }, query: { limit } };
  const { value, problem, refresh } = useAnswer("GET /v1/circles/{id}/contributions", given, changesCircles);
  const items = value?.items ?? [];
  return (
    <div class="circle-told">
      <section>
        <h2 class="kind">{texts.circles.whatLeft}</h2>
        <p class="faint">{items.length > 0 ? texts.circles.onlyThis : texts.circles.nothingLeft}</p>
        <ErrorLine problem={problem} onRetry={refresh} />
        <ul class="circle-said-by">
          {items.map((each) => (
            <ToldThought key={each.id} circle={circle} told={each} onChange={refresh} />
          ))}
        </ul>
        {value?.next && <Button onClick={() => setLimit(4 * limit)}>{texts.circles.more}</Button>}
      </section>
      {circle.state === "active" && value && (
        <Offer circle={circle} told={new Set(items.map(({ node }) => node))} onChange={refresh} />
      )}
    </div>
  );
}

interface ToldThoughtProps {
  circle: CircleDocument;
  told: ContributionDocument;
  onChange: () => void;
}

function ToldThought({ circle, told: { text, node, since, consensus, label, hidden }, onChange }: ToldThoughtProps) {
  const takeBack = async (key: string) => {
    const path = { id: circle.id, key };
    await ask("DELETE /v1/circles/{id}/contributions/{key}", { path });
    onChange();
    tell(texts.circles.takenBack);
  };
  return (
    <li>
      <q dir="auto">{text}</q>
      <small>
        {texts.circles.since(ago(since))}{" "}
        {hidden && <strong class="opinion-divided">{moderation.ownHidden}</strong>}
        {consensus && (
          <a class="circle-resonates" href={addressTo("circles", circle.id, consensus)}>
            {texts.circles.resonates} {label !== text && <bdi>{label}</bdi>}
          </a>
        )}
      </small>
      {node === null ? (
        <small>{texts.circles.toldElsewhere}</small>
      ) : (
        circle.state === "active" && <Button onClick={() => takeBack(node)}>{texts.circles.takeBack}</Button>
      )}
    </li>
  );
}

interface OfferProps {
  circle: CircleDocument;
  /** Keys of the thoughts that the circle knows. */
  told: ReadonlySet<string | null>;
  onChange: () => void;
}

/** Finds a thought to tell the circle; nothing leaves before the person has seen it. */
function Offer({ circle, told, onChange }: OfferProps) {
  const [chosen, setChosen] = useState<NodeDocument | null>(null);
  const close = () => {
    setChosen(null);
    onChange();
  };
  return (
    <section>
      <h2 class="kind">{texts.circles.tellMore}</h2>
      <Finder
        name={texts.circles.findThought}
        canChoose={({ key, label, type }) => label !== "" && type !== "consensus" && !told.has(key)}
        onChoose={setChosen}
      />
      {chosen && <Tell node={chosen} circle={circle} onClose={close} />}
    </section>
  );
}
