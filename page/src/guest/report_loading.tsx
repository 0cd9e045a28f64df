// Fetches the public report, and the code that shows it.

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { GuestReport } from "../api/schema.ts";
import type { Guest } from "./guest.ts";
import { Button, reasonOf } from "./pieces.tsx";
import { askRelay, RelayProblem } from "./relay.ts";
import { words } from "./words.ts";

export function LaterReport({ guest }: { guest: Guest }) {
  const [shown, setShown] = useState<VNode>(<p class="faint">{words.loading}</p>);
  useEffect(() => {
    void loadReport(guest).then(setShown);
  }, [guest]);
  return shown;
}

async function loadReport(guest: Guest): Promise<VNode> {
  try {
    const [{ GuestReportView }, report] = await Promise.all([
      import("../opinions/guest_report.tsx"),
      askRelay<GuestReport>("/report"),
    ]);
    const own = Object.fromEntries(guest.votes().map(({ id, stance }) => [id, stance]));
    return <GuestReportView report={report} own={own} words={words.report} />;
  } catch (error) {
    // A browser remembers an import that has failed, so only a reload helps.
    return (
      <p class="error-line" role="alert">
        {reasonOf(error instanceof RelayProblem ? error.code : "offline")}{" "}
        <Button onClick={() => location.reload()}>{words.again}</Button>
      </p>
    );
  }
}
