// One field that says a new thought and finds what was said before.

import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { CircleDocument, NamedList, NearDocument, NodeDocument, SearchHit } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Tell } from "../circles/tell.tsx";
import { marked } from "../land/marked.ts";
import { useFinding } from "../shell/finding.ts";
import { takeTypedAhead } from "../shell/keys.ts";
import { ModelOffer } from "../shell/model_offer.tsx";
import { useAttempt } from "../shell/notice.tsx";
import { Button, FromScript, ThoughtLine } from "../shell/pieces.tsx";
import { nameOf, readable } from "../shell/reading.ts";
import { go } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";

const MOST = 6;
const LEAST_SHOWN = 3; // characters: with fewer nearly everything is found

interface Found {
  hits: readonly SearchHit[];
  near: NearDocument | null;
  /** What the text names; that is linked when it is kept. */
  named: NamedList | null;
}

const NOTHING: Found = { hits: [], near: null, named: null };
const NAMES = /#|\[\[/;

export function Say() {
  const field = useRef<HTMLTextAreaElement>(null);
  const [text, setText] = useState(takeTypedAhead);
  const [told, setTold] = useState<NodeDocument | null>(null);
  const { value: circles } = useAnswer("GET /v1/circles", {});
  const circle = circles?.items.find(({ state }) => state === "active") ?? null;
  const { hits, near, named } = useFound(text, circle);
  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.setSelectionRange(text.length, text.length);
  }, []);

  const keep = async () => (await ask("POST /v1/thoughts", { body: { text: text.trim() } })).node;
  const keepAndOpen = async () => go("thought", (await keep()).key);
  const [, keepOnce] = useAttempt(keepAndOpen); // somebody may press Enter again
  const isEmpty = text.trim() === "";
  const onKey = (event: KeyboardEvent) => {
    if (event.key === "Enter" && !event.shiftKey && !event.isComposing) {
      event.preventDefault();
      if (!isEmpty) {
        void keepOnce();
      }
    }
  };
  return (
    <section class="say" aria-label={texts.say.name}>
      <textarea
        ref={field}
        rows={1}
        dir="auto"
        placeholder={texts.say.name}
        aria-label={texts.say.name}
        value={text}
        onInput={({ currentTarget }) => setText(currentTarget.value)}
        onKeyDown={onKey}
      />
      <Named named={isEmpty ? null : named} />
      {hits.length > 0 && (
        <section aria-label={texts.say.before}>
          <h2 class="kind">{texts.say.before}</h2>
          <ul>
            {hits.map(({ node, passage }) => (
              <li key={node.key}>
                <ThoughtLine node={node}>{passage && <small dir="auto">{readable(passage.text)}</small>}</ThoughtLine>
              </li>
            ))}
          </ul>
        </section>
      )}
      {circle && near && near.others.length > 0 && (
        <section aria-label={texts.say.others(circle.name)}>
          <h2 class="kind kind-others">{texts.say.others(circle.name)}</h2>
          <ul>
            {near.others.map((other) => (
              <li key={other.id}>
                <q class="said" dir="auto">
                  {other.text}
                </q>
                <small>{other.alias}</small>
              </li>
            ))}
          </ul>
        </section>
      )}
      <div class="say-ways">
        <Button kind="main" disabled={isEmpty} onClick={keepAndOpen}>
          {texts.say.keep}
        </Button>
        {circle && (
          <Button kind="others" disabled={isEmpty} onClick={async () => setTold(await keep())}>
            {texts.say.tell(circle.name)}
          </Button>
        )}
      </div>
      <ModelOffer />
      <FromScript>{`fractality add "…"\nfractality search "…"`}</FromScript>
      {told && circle && <Tell node={told} circle={circle} onClose={() => go("thought", told.key)} />}
    </section>
  );
}

/** Tags and thoughts with which this one will be linked, and names that lead nowhere. */
function Named({ named }: { named: NamedList | null }) {
  const { items, unknown } = named ?? { items: [], unknown: [] };
  return (
    <p class="say-named" role="status">
      {items.length > 0 && <span class="faint">{texts.say.linked}</span>}
      {items.map(({ key, label }) => (
        <strong key={key} dir="auto">
          {nameOf({ label })}
        </strong>
      ))}
      {unknown.map((name) => (
        <span key={name} class="faint">
          {texts.say.unknown(name)}
        </span>
      ))}
    </p>
  );
}

/** Returns what was said before and what others said, while somebody writes. */
function useFound(text: string, circle: CircleDocument | null): Found {
  const id = circle?.id ?? null;
  const look = async (words: string, signal: AbortSignal): Promise<Found> => {
    if (words.length < LEAST_SHOWN) {
      return NOTHING;
    }
    const [{ items }, near, named] = await Promise.all([
      ask("GET /v1/search", { query: { q: words, limit: MOST }, signal }),
      ask("POST /v1/near", { body: { text: words, circle: id, limit: MOST }, signal }),
      NAMES.test(words) ? ask("POST /v1/named", { body: words, signal }) : null,
    ]);
    return { hits: items, near, named };
  };
  const found = useFinding(text, look, id ?? "") ?? NOTHING;
  useEffect(() => {
    marked.value = found.near?.place ?? null;
    return () => {
      marked.value = null;
    };
  }, [found]);
  return found;
}
