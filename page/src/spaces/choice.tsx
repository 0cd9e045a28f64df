// Radio buttons, each with a line that explains it, and a checkbox.

import { useId } from "preact/hooks";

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
