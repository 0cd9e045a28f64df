// Makes one-time codes, and prints them as slips.

import { signal } from "@preact/signals";
import { useState } from "preact/hooks";
import { ask } from "../../api/client.ts";
import type { CircleDocument, GuestCode } from "../../api/schema.ts";
import { download } from "../../shell/download.ts";
import { Button } from "../../shell/pieces.tsx";
import { usePrinter } from "./printing.ts";
import { QrCode } from "./qr_code.tsx";
import { words } from "./texts.ts";

const MOST_AT_ONCE = 1000; // a hundred pages of slips

/** By circle. The daemon keeps only their hashes, so they outlast a visit to another screen. */
const newCodes = signal<Record<string, readonly GuestCode[]>>({});

interface CodesProps {
  circle: CircleDocument;
  /** How many were ever made. */
  made: number;
  /** Gets why the relay does not know them yet, if it does not. */
  onMade: (pending: string | null) => void;
}

export function Codes({ circle, made, onMade }: CodesProps) {
  const { id } = circle;
  const [typed, setTyped] = useState("20");
  const count = Number(typed);
  const isValid = Number.isInteger(count) && count >= 1 && count <= MOST_AT_ONCE;
  const codes = newCodes.value[id] ?? [];
  const keep = (kept: readonly GuestCode[]) => {
    newCodes.value = { ...newCodes.value, [id]: kept };
  };
  const make = async () => {
    const given = { path: { id }, body: { count } };
    const { items, pending } = await ask("POST /v1/circles/{id}/guests/codes", given);
    keep(items);
    onMade(pending);
  };
  return (
    <section>
      <h2 class="kind">{words.codes}</h2>
      <p class="faint">{words.codesMade(made)}</p>
      {codes.length > 0 ? (
        <NewCodes circle={circle} codes={codes} onDone={() => keep([])} />
      ) : (
        <div class="circle-invite-ways">
          <label>
            {words.howMany(MOST_AT_ONCE)}{" "}
            <input
              class="guests-count"
              type="number"
              min={1}
              max={MOST_AT_ONCE}
              value={typed}
              onInput={({ currentTarget }) => setTyped(currentTarget.value)}
            />
          </label>
          <Button kind="others" disabled={!isValid} onClick={make}>
            {words.makeCodes}
          </Button>
        </div>
      )}
    </section>
  );
}

interface SlipsProps {
  circle: CircleDocument;
  codes: readonly GuestCode[];
}

function NewCodes({ circle, codes, onDone }: SlipsProps & { onDone: () => void }) {
  const printSheet = usePrinter();
  const save = () => {
    const lines = codes.map(({ code, url }) => `${code}\t${url}\n`);
    download(new Blob(lines, { type: "text/plain" }), "codes.txt");
  };
  return (
    <>
      <p role="status">{words.shownOnce}</p>
      <textarea
        class="circle-ticket"
        readOnly
        rows={4}
        aria-label={words.newCodes}
        value={codes.map(({ code }) => code).join("\n")}
      />
      <div class="circle-invite-ways">
        <Button kind="others" onClick={() => printSheet(<Slips circle={circle} codes={codes} />)}>
          {words.printSlips}
        </Button>
        <Button onClick={save}>{words.saveCodes}</Button>
        <Button kind="text" onClick={onDone}>
          {words.forgetCodes}
        </Button>
      </div>
    </>
  );
}

function Slips({ circle: { name, question }, codes }: SlipsProps) {
  return (
    <ul class="guests-slips">
      {codes.map(({ code, url }) => (
        <li key={code}>
          <QrCode text={url} name={words.qrCode} />
          <div>
            <h2 dir="auto">{question || name}</h2>
            <p>{words.slip}</p>
            <code>{code}</code>
          </div>
          <p class="guests-url">{url.split("#")[0]}</p>
        </li>
      ))}
    </ul>
  );
}
