// The parts of a post that look the same before and after it is sent.

import { ask } from "../api/client.ts";
import type { NotePostDocument } from "../api/schema.ts";
import { PostText } from "../previews/post_text.tsx";
import { PRIVATE } from "../shell/field.tsx";
import "./styles.ts";
import { words } from "./texts.ts";

/** The text that members have of one of the person's posts. */
export function PostedText({ circle: id, post }: { circle: string; post: NotePostDocument }) {
  const loadWhole = () => ask("GET /v1/circles/{id}/posts/{post}", { path: { id, post: post.id } });
  return post.excerpt || post.whole ? (
    <PostText text={post.excerpt ?? ""} loadWhole={post.whole ? loadWhole : undefined} />
  ) : null;
}

export function Relatives({ parent, links }: Pick<NotePostDocument, "parent" | "links">) {
  return parent === null && links.length === 0 ? null : (
    <p class="posting-about">
      {parent && (
        <span>
          {words.parent} <bdi>{parent.title}</bdi>
        </span>
      )}
      {links.length > 0 && (
        <span>
          {words.links} <bdi>{links.map(({ title }) => title).join(" · ")}</bdi>
        </span>
      )}
    </p>
  );
}

/** Says in what a post differs from its note. */
export function Changes({ changes }: Pick<NotePostDocument, "changes">) {
  return changes.length === 0 ? null : (
    <span class="posting-changed">
      {words.changedIn(changes.map((each) => words.changes[each]).join(", "))}
    </span>
  );
}

interface OptionProps {
  name: string;
  /** Makes it a radio button of this group. */
  group?: string;
  isOn: boolean;
  onChange: (isOn: boolean) => void;
  children: string;
}

export function Option({ name, group, isOn, onChange, children }: OptionProps) {
  return (
    <label>
      <input
        type={group ? "radio" : "checkbox"}
        name={group}
        checked={isOn}
        onChange={({ currentTarget }) => onChange(currentTarget.checked)}
      />
      <span>
        {name} <small>{children}</small>
      </span>
    </label>
  );
}

export function Filter({ value, onText }: { value: string; onText: (text: string) => void }) {
  return (
    <input
      {...PRIVATE}
      type="search"
      class="posting-filter"
      aria-label={words.filter}
      placeholder={words.filter}
      value={value}
      onInput={(event) => onText(event.currentTarget.value)}
    />
  );
}
