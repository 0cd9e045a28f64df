// Says how a thought belongs to the one that it is linked with: as others do, or in a new way.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { SpaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { texts } from "../texts/texts.ts";
import { ATTACHMENT } from "../editor/file.ts";
import { RELATED } from "../actions/linking.ts";

const OTHER = "";

interface RelationProps {
  /** The type of the link; perhaps empty while somebody writes a new one. */
  type: string;
  onType: (type: string) => void;
}

export function Relation({ space, type, onType }: RelationProps & { space: SpaceId }) {
  const [isNew, setNew] = useState(false);
  const used = useAnswer("GET /v1/land/names", { space }).value?.edge_types ?? [];
  const types = new Set([RELATED, ...used.filter((each) => each !== ATTACHMENT), type]);
  const choose = (chosen: string) => {
    onType(chosen);
    setNew(chosen === OTHER);
  };
  if (isNew) {
    return <NewRelation type={type} onType={onType} onCancel={() => choose(RELATED)} />;
  }
  return (
    <label class="small-field">
      {texts.thought.relation}
      <select value={type} onChange={({ currentTarget }) => choose(currentTarget.value)}>
        {[...types].map((each) => (
          <option key={each} value={each}>
            {texts.thought.outgoing(each)}
          </option>
        ))}
        <option value={OTHER}>{texts.thought.otherRelation}</option>
      </select>
    </label>
  );
}

function NewRelation({ type, onType, onCancel }: RelationProps & { onCancel: () => void }) {
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => field.current?.focus(), []);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "Escape") {
      event.preventDefault();
      onCancel();
    }
  };
  return (
    <label class="small-field">
      {texts.thought.ownRelation}
      <input
        ref={field}
        type="text"
        dir="auto"
        value={type}
        onInput={({ currentTarget }) => onType(currentTarget.value)}
        onKeyDown={onKeyDown}
      />
    </label>
  );
}
