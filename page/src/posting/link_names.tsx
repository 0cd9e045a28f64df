// The names in links to unposted notes, and the choice to send them as plain words.

import { shownText } from "../api/published_text.ts";
import type { NotePreview } from "../api/schema.ts";
import { Option } from "./post_parts.tsx";
import { words } from "./texts.ts";

/** What the person has changed in this preview; the daemon remembers the rest. */
export interface NameChoice {
  send: boolean | null;
  names: Record<string, boolean>;
}

/** Returns the choice with which a preview's texts were made, to be sent with them. */
export function choiceOf({ link_names, sends_link_names }: NotePreview): NameChoice {
  const names = Object.fromEntries(link_names.map(({ name, ticked }) => [name, ticked]));
  return { send: sends_link_names, names };
}

interface LinkNamesProps {
  preview: NotePreview;
  choice: NameChoice;
  onChange: (choice: NameChoice) => void;
}

export function LinkNames({ preview, choice, onChange }: LinkNamesProps) {
  const isOn = choice.send ?? preview.sends_link_names;
  const names = preview.link_names;
  const ticks = new Map(Object.entries(choice.names));
  const tick = (name: string, isTicked: boolean) =>
    onChange({ ...choice, names: { ...choice.names, [name]: isTicked } });
  return names.length === 0 ? null : (
    <section class="posting-names" aria-label={words.names.title}>
      <div class="posting-options">
        <Option
          name={words.names.send(names.length)}
          isOn={isOn}
          onChange={(send) => onChange({ ...choice, send })}
        >
          {isOn ? words.names.areSent : words.names.areHidden}
        </Option>
      </div>
      <ul>
        {names.map(({ name, ticked, new: isNew }) => (
          <li key={name}>
            <label class="posting-name">
              <input
                type="checkbox"
                checked={isOn && (ticks.get(name) ?? ticked)}
                disabled={!isOn}
                onChange={({ currentTarget }) => tick(name, currentTarget.checked)}
              />
              <bdi>{shownText(name)}</bdi>
            </label>
            {isOn && isNew && choice.send === null && (
              <small class="posting-changed">{words.names.isNew}</small>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
