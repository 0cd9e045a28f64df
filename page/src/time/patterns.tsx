// What rises and falls, in plain words, and how sure that is; also in the circles.

import type { DaemonEvent } from "../api/event_stream.ts";
import type { ConsensusMovement, PatternDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { changesNodes, useAnswer } from "../api/use_answer.ts";
import { changesCircles } from "../opinions/changes.ts";
import { ErrorLine, ThoughtLine } from "../shell/pieces.tsx";
import { addressTo } from "../shell/route.ts";
import { clock, dayName, texts } from "../texts/texts.ts";

const KINDS = ["rising", "burst", "falling"] as const;
const MOST = 5; // of each kind: those that are least by chance
const MOST_ASKED = 100;

/** With `hasPulses` somebody came back to thoughts, so that it says something if none of them moves. */
export function Patterns({ space, hasPulses }: { space: SpaceId; hasPulses: boolean }) {
  const concerns = (event: DaemonEvent) => changesNodes()(event) || changesCircles(event);
  const { value, problem } = useAnswer("GET /v1/patterns", { space, query: { limit: MOST_ASKED } }, concerns);
  const items = value?.items ?? [];
  return (
    <aside class="patterns">
      <ErrorLine problem={problem} />
      {KINDS.map((kind) => {
        const found = items.filter(({ pattern }) => pattern === kind).slice(0, MOST);
        return (
          found.length > 0 && (
            <section key={kind} aria-label={texts.time[kind]}>
              <h2 class="kind">{texts.time[kind]}</h2>
              <ul>
                {found.map((each) => (
                  <li key={each.node.key}>
                    <ThoughtLine space={space} node={each.node}>
                      <small>{said(each)}</small>
                    </ThoughtLine>
                  </li>
                ))}
              </ul>
            </section>
          )
        );
      })}
      {value && hasPulses && (
        <p class="patterns-chance">{items.length > 0 ? texts.time.chance : texts.time.steady}</p>
      )}
      {value && value.consensus.length > 0 && <Moved nodes={value.consensus.slice(0, MOST)} />}
    </aside>
  );
}

/** What more or fewer people say than a week ago. */
function Moved({ nodes }: { nodes: readonly ConsensusMovement[] }) {
  return (
    <section aria-label={texts.time.inCircles}>
      <h2 class="kind kind-others">{texts.time.inCircles}</h2>
      <ul>
        {nodes.map(({ circle, key, label, ...movement }) => (
          <li key={`${circle} ${key}`}>
            <a class="thought-echo" href={addressTo("circles", circle, key)}>
              <q dir="auto">{label}</q>
              <small>{movedHow(movement)}</small>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}

type Movement = Pick<ConsensusMovement, "pattern" | "contributors_before" | "contributors">;

function movedHow({ pattern, contributors_before: before, contributors: now }: Movement): string {
  return before === now ? texts.time.alike(pattern !== "falling") : texts.time.people(before, now);
}

function said({ pattern, count, expected, since }: PatternDocument): string {
  const usual = Math.round(expected);
  if (pattern === "burst") {
    return texts.time.inMinutes(`${dayName(since)}, ${clock(since)}`, count);
  }
  return pattern === "rising" ? texts.time.moreHours(count, usual) : texts.time.fewerHours(count, usual);
}
