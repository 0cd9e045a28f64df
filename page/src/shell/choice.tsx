// Radio buttons with explanations, a checkbox, and the choice of a space.

import { useId } from "preact/hooks";
import type { SpaceId } from "../api/space.ts";
import { vaultSpaces } from "../api/spaces.ts";
import { texts } from "../texts/texts.ts";
import { spaceName } from "./space_names.ts";

interface ChoiceProps<Value extends string> {
  name: string;
  options: readonly { value: Value; name: string; means: string }[];
  chosen: Value | undefined;
  onChoose: (value: Value) => void;
}

export function Choice<Value extends string>(props: ChoiceProps<Value>) {
  const group = useId();
  return (
    <fieldset class="space-choice">
      <legend>{props.name}</legend>
      {props.options.map(({ value, name, means }) => (
        <label key={value}>
          <input
            type="radio"
            name={group}
            checked={value === props.chosen}
            onChange={() => props.onChoose(value)}
          />
          <strong dir="auto">{name}</strong>
          <small>{means}</small>
        </label>
      ))}
    </fieldset>
  );
}

export function Checkbox(props: {
  name: string;
  isOn: boolean;
  onChange: (isOn: boolean) => void;
}) {
  return (
    <label class="space-check">
      <input
        type="checkbox"
        checked={props.isOn}
        onChange={({ currentTarget }) => props.onChange(currentTarget.checked)}
      />
      {props.name}
    </label>
  );
}

interface SpaceChoiceProps {
  chosen: SpaceId;
  onChoose: (space: SpaceId) => void;
  /** By default, all open spaces. */
  among?: readonly SpaceId[];
  /** Whether null stands for all spaces, as in a list. */
  offersAll?: boolean;
}

/** Shows nothing while there is only the personal space. */
export function SpaceChoice({
  chosen,
  onChoose,
  among = vaultSpaces.value,
  offersAll,
}: SpaceChoiceProps) {
  return among.length < 2 ? null : (
    <select
      class={chosen === null ? "space-select" : "space-select is-shared"}
      aria-label={texts.access.space}
      value={chosen ?? ""}
      onChange={({ currentTarget }) => onChoose(currentTarget.value || null)}
    >
      {among.map((each) => (
        <option key={each} value={each ?? ""}>
          {each === null && offersAll ? texts.spaces.all : spaceName(each)}
        </option>
      ))}
    </select>
  );
}
