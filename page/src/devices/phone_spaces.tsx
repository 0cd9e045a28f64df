// Which shared spaces a phone may use.

import { useLayoutEffect, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { type Space, spaces } from "../api/spaces.ts";
import { attempt } from "../shell/notice.tsx";
import { words } from "./add_phone.tsx";

interface PhoneSpacesProps {
  phone: string;
  allowed: readonly string[];
  /** Reads `allowed` anew. */
  onChange: () => void;
}

export function PhoneSpaces(props: PhoneSpacesProps) {
  const shared = spaces.value?.filter(({ personal }) => !personal) ?? [];
  return (
    <>
      {shared.map((each) => (
        <PhoneSpace key={each.id} space={each} {...props} />
      ))}
    </>
  );
}

function PhoneSpace({ space, phone, allowed, onChange }: PhoneSpacesProps & { space: Space }) {
  const [isChecked, setChecked] = useState(allowed.includes(space.id));
  useLayoutEffect(() => setChecked(allowed.includes(space.id)), [allowed, space.id]);
  const allow = async (isAllowed: boolean) => {
    setChecked(isAllowed);
    const path = { id: phone, space_id: space.id };
    await attempt(() =>
      ask(`${isAllowed ? "PUT" : "DELETE"} /v1/phones/{id}/spaces/{space_id}`, { path }),
    );
    onChange();
  };
  return (
    <label class="notes-choice">
      <input
        type="checkbox"
        checked={isChecked}
        onChange={({ currentTarget }) => allow(currentTarget.checked)}
      />
      {words.mayUse(space.name)}
    </label>
  );
}
