// Fetches the public report, and the code that shows it.

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { GuestReport } from "../api/schema.ts";
import { Button, reasonOf } from "./pieces.tsx";
import { askRelay, RelayProblem } from "./relay.ts";
import { words } from "./words.ts";

export function LaterReport() {
  const [shown, setShown] = useState<VNode>(<p class="faint">{words.loading}</p>);
  useEffect(() => {
    void loadReport().then(setShown);
  }, []);
  return shown;
}

async function loadReport(): Promise<VNode> {
  try {
    const [{ GuestReportView }, report] = await Promise.all([
      import("../opinions/guest_report.tsx"),
      askRelay<GuestReport>("/report"),
    ]);
    return <GuestReportView report={report} words={words.report} />;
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
