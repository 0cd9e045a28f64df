// The notes that had the most energy on the day that the slider has chosen.

import { ask } from "../api/client.ts";
import { MINOR_TYPES } from "../api/columns.ts";
import type { SpaceId } from "../api/space.ts";
import { useReading } from "../api/use_answer.ts";
import { ErrorLine, ThoughtLine } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { momentName } from "./moment.ts";

const MOST = 9;

export function ActiveThen({ space, at }: { space: SpaceId; at: string }) {
  const { value: nodes, problem } = useReading(at, async (signal) => {
    const energies = await ask("GET /v1/energy", { space, query: { at, limit: MOST }, signal });
    const atps = new Map(energies.items.map(({ number, atp }) => [number, atp]));
    const body = { numbers: [...atps.keys()] };
    return (await ask("POST /v1/nodes/read", { space, body, signal })).items
      .filter(({ type }) => !MINOR_TYPES.includes(type))
      .map((node) => ({ ...node, energy: { atp: atps.get(node.number) ?? 0 } }));
  });
  const title = texts.lists.aliveThen(momentName());
  return (
    <section class="patterns" aria-label={title}>
      <h2 class="kind">{title}</h2>
      <ErrorLine problem={problem} />
      <ul>
        {nodes?.map((node) => (
          <li key={node.key}>
            <ThoughtLine space={space} node={node} />
          </li>
        ))}
      </ul>
    </section>
  );
}
