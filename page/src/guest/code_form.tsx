// Asks for a one-time code.

import { useState } from "preact/hooks";
import { Labelled, PRIVATE } from "../shell/field.tsx";
import type { Guest } from "./guest.ts";
import { reasonOf } from "./pieces.tsx";
import { words } from "./words.ts";

export function CodeForm({ guest }: { guest: Guest }) {
  const [code, setCode] = useState(guest.offeredCode ?? "");
  const refusal = guest.codeRefusal;
  const submit = (event: Event) => {
    event.preventDefault();
    guest.enterCode(code.trim());
  };
  return (
    <form onSubmit={submit}>
      <Labelled name={words.code.name} hint={words.code.hint}>
        {(ids) => (
          <input
            {...ids}
            {...PRIVATE}
            class="guest-code"
            autoCapitalize="characters"
            placeholder="XXXX-XXXX-XXXX-XXXX"
            maxLength={40}
            value={code}
            onInput={({ currentTarget }) => setCode(currentTarget.value)}
          />
        )}
      </Labelled>
      <div role="alert">
        {refusal && (
          <p class="error-line">{reasonOf(refusal === "invalid" ? "wrong_code" : refusal)}</p>
        )}
      </div>
      <button type="submit" class="button button-main" disabled={code.trim() === ""}>
        {guest.hasUnsentCode ? words.code.checking : words.code.enter}
      </button>
    </form>
  );
}
