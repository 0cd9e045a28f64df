// What is alive now and what fades: the same facts as on the land, as lists.

import type { ComponentChildren } from "preact";
import { ask } from "../api/client.ts";
import { changesNodes, useAnswer, useReading } from "../api/use_answer.ts";
import { ErrorLine, type ShortNode, ThoughtLine } from "../shell/pieces.tsx";
import { ago, texts } from "../texts/texts.ts";
import { moment, momentName } from "../time/moment.ts";
import { fadesBefore } from "./fading.ts";
import { networkOf } from "./network.ts";

const ALIVE = 9;
const FADING = 4;

/** The lists beside the land. They show the same moment as the land. */
export function Lists() {
  return (
    <div class="lists">
      {moment.value === null ? <Now /> : <Then at={new Date(moment.value).toISOString()} />}
    </div>
  );
}

function Now() {
  const alive = useAnswer("GET /v1/nodes", { query: { order: "energy", written: true, limit: ALIVE } }, changesNodes());
  const until = fadesBefore(Date.now());
  const fading = useAnswer("GET /v1/nodes", { query: { order: "updated", written: true, subtopics: false, until, limit: FADING } }, changesNodes());
  return (
    <>
      <ErrorLine problem={alive.problem ?? fading.problem} />
      <List title={texts.alive.kinds.now.name} nodes={alive.value?.items ?? []} note={networkOf}>
        {alive.value?.items.length === 0 ? (
          <p class="faint">{texts.lists.none}</p>
        ) : (
          <p class="lists-why">{texts.lists.whyAlive}</p>
        )}
      </List>
      {fading.value && fading.value.items.length > 0 && (
        <List
          title={texts.lists.fading}
          nodes={fading.value.items}
          note={(node) => texts.lists.lastTouched(ago(node.updated_at))}
        />
      )}
    </>
  );
}

/** What was alive at an earlier time. */
function Then({ at }: { at: string }) {
  const { value: nodes, problem } = useReading(at, async (signal): Promise<ShortNode[]> => {
    const { items: energies } = await ask("GET /v1/energy", { query: { at, limit: ALIVE }, signal });
    const numbers = energies.map(({ number }) => number);
    const { items } = await ask("POST /v1/nodes/read", { body: { numbers }, signal });
    const atps = new Map(energies.map(({ number, atp }) => [number, atp]));
    return items.map(({ key, label, number }) => ({ key, label, energy: { atp: atps.get(number) ?? 0 } }));
  });
  return (
    <>
      <ErrorLine problem={problem} />
      <List title={texts.lists.aliveThen(momentName())} nodes={nodes ?? []} note={() => ""} />
    </>
  );
}

interface ListProps<T extends ShortNode> {
  title: string;
  nodes: readonly T[];
  /** Returns the small line below a thought, or an empty text. */
  note: (node: T) => string;
  children?: ComponentChildren;
}

function List<T extends ShortNode>({ title, nodes, note, children }: ListProps<T>) {
  return (
    <section aria-label={title}>
      <h2 class="kind">{title}</h2>
      {children}
      <ul>
        {nodes.map((node) => (
          <li key={node.key}>
            <ThoughtLine node={node}>{note(node) && <small>{note(node)}</small>}</ThoughtLine>
          </li>
        ))}
      </ul>
    </section>
  );
}
