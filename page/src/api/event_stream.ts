// Takes the events of the daemon out of a stream of bytes (server-sent events).

import { createParser, type EventSourceMessage } from "eventsource-parser";

/** An event. `lost` says that some are missing, so everything must be asked anew. */
export interface DaemonEvent {
  type: string;
  /** Missing or null for the personal space. */
  space?: string | null;
  /** The node, edge, device or consensus node; docs/reference/api.md lists all events. */
  key?: string;
  from?: string;
  to?: string;
  edge_type?: string;
  circle?: string;
  state?: string;
  cause?: string;
  done?: number;
  total?: number;
  origin?: string;
}

/** Yields each event of a stream as soon as it is complete. */
export async function* eventsOf(stream: ReadableStream<Uint8Array>): AsyncGenerator<DaemonEvent> {
  const reader = stream.getReader();
  const decoder = new TextDecoder();
  const complete: EventSourceMessage[] = [];
  const parser = createParser({ onEvent: (message) => complete.push(message) });
  for (;;) {
    const { done, value } = await reader.read();
    if (done) {
      return;
    }
    parser.feed(decoder.decode(value, { stream: true }));
    for (const { event = "message", data } of complete.splice(0)) {
      yield { ...JSON.parse(data), type: event };
    }
  }
}
