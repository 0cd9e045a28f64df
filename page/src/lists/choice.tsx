// Limits a list to a network or to a type of thoughts, once it has several.

import type { NodeDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { texts } from "../texts/texts.ts";
import { nameOfNetwork } from "./network.ts";
import { FIRST } from "./pages.ts";

export interface Filter {
  network?: string;
  type?: string;
}

interface ChoiceProps {
  space: SpaceId;
  /** The thoughts of the list without a filter, as far as they were read. */
  nodes: readonly NodeDocument[];
  filter: Filter;
  onChoose: (filter: Filter) => void;
}

export function Choice({ space, nodes, filter, onChoose }: ChoiceProps) {
  const allNetworks = useAnswer("GET /v1/networks", { space }).value?.items.map(({ name }) => name) ?? [];
  const allTypes = useAnswer("GET /v1/land/names", { space }).value?.types ?? [];
  const isWhole = nodes.length < FIRST;
  const networks = isWhole ? [...new Set(nodes.map((node) => node.network))].sort() : allNetworks;
  const minor = allTypes.filter((type) => type === "file");
  const types = isWhole ? [...new Set([...nodes.map((node) => node.type).sort(), ...minor])] : allTypes;
  const { network: _, ...noNetwork } = filter;
  const { type: __, ...noType } = filter;
  return (
    <div class="alive-choice">
      <Select
        name={texts.alive.allNetworks}
        values={networks}
        nameOf={nameOfNetwork}
        chosen={filter.network}
        onChoose={(network) => onChoose(network ? { ...filter, network } : noNetwork)}
      />
      <Select
        name={texts.alive.allTypes}
        values={types.filter((type) => type !== "placeholder" && type !== "tag")}
        nameOf={(type) => texts.thought.kind(type, "")}
        chosen={filter.type}
        onChoose={(type) => onChoose(type ? { ...filter, type } : noType)}
      />
    </div>
  );
}

interface SelectProps {
  /** What is chosen if nothing is left out. */
  name: string;
  values: readonly string[];
  nameOf: (value: string) => string;
  chosen: string | undefined;
  onChoose: (value: string) => void;
}

function Select({ name, values, nameOf, chosen = "", onChoose }: SelectProps) {
  return values.length < 2 ? null : (
    <select aria-label={name} value={chosen} onChange={({ currentTarget }) => onChoose(currentTarget.value)}>
      <option value="">{name}</option>
      {values.map((each) => (
        <option key={each} value={each}>
          {nameOf(each)}
        </option>
      ))}
    </select>
  );
}
