// Loads the parts of the web app that are not needed at its start.

import { Problem } from "../api/client.ts";
import { busyUntil } from "../api/idle.ts";
import { texts } from "../texts/texts.ts";

const GONE = 410;

/** A browser remembers an import that has failed, so only a reload helps. */
export class PartNotLoaded extends Problem {
  constructor(cause?: unknown) {
    super(texts.shell.notLoaded, GONE);
    this.cause = cause;
  }
}

/** Imports a module after what it `needs`. Throws `PartNotLoaded`. */
export async function loadPart<Part>(
  load: () => Promise<Part>,
  needs?: () => Promise<void>,
): Promise<Part> {
  try {
    await (needs && busyUntil(needs()));
    return await busyUntil(load());
  } catch (error) {
    throw new PartNotLoaded(error);
  }
}
