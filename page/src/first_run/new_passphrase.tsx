// A new passphrase, which is typed twice.

import { Field } from "../shell/field.tsx";
import { texts } from "../texts/texts.ts";

export interface Typed {
  first: string;
  again: string;
}

export const NOTHING_TYPED: Typed = { first: "", again: "" };

export function differs({ first, again }: Typed): boolean {
  return first !== "" && first !== again;
}

interface NewPassphraseProps {
  name?: string;
  hint?: string;
  typed: Typed;
  onTyped: (typed: Typed) => void;
}

export function NewPassphrase({
  name = texts.lifecycle.newPassphrase,
  hint = texts.firstRun.lockedBy.passphrase,
  typed,
  onTyped,
}: NewPassphraseProps) {
  return (
    <>
      <Field
        name={name}
        hint={hint}
        isSecret
        value={typed.first}
        onText={(first) => onTyped({ ...typed, first })}
      />
      {typed.first !== "" && (
        <Field
          name={texts.lifecycle.again}
          hint={differs(typed) ? texts.lifecycle.mustMatch : ""}
          isSecret
          value={typed.again}
          onText={(again) => onTyped({ ...typed, again })}
        />
      )}
    </>
  );
}
