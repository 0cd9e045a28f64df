// Asks the daemon. The types of all routes come from its OpenAPI document.

import { signal } from "@preact/signals";
import { abilities } from "./abilities.ts";
import { askForPhrase } from "./phrase_request.ts";
import { loadMessages, problemText } from "../texts/messages.ts";
import { phone } from "./companion.ts";
import { busyUntil } from "./idle.ts";
import { shownText, withShownTexts } from "./published_text.ts";
import type { Routes } from "./schema.ts";
import { forgetSession, session } from "./session.ts";
import type { SpaceId } from "./space.ts";

export type Route = keyof Routes;
export type Answer<R extends Route> = Routes[R]["answer"];

/** What a route takes: its space, the names in its path, its query and its body. */
export type Given<R extends Route> = Routes[R]["given"] & Sending;

interface Sending {
  headers?: Record<string, string>;
  signal?: AbortSignal | undefined;
}

interface AnyGiven extends Sending {
  space?: SpaceId;
  path?: Record<string, string>;
  query?: Record<string, unknown>;
  body?: unknown;
}

/** The sources to which a folder or file may belong, and the name that keeps it apart from them. */
export interface SourceChoice {
  sources: string[];
  new_source: string;
}

/** An answer that is an error. The message says what happened and what to do. */
export class Problem extends Error {
  constructor(
    message: string,
    /** The HTTP status, or 0 if the daemon did not answer. */
    readonly status: number,
    /** The name of the wrong field, if one is wrong. */
    readonly field: string | null = null,
    /** What the person can choose from, if the source of a folder is not clear. */
    readonly choice: SourceChoice | null = null,
    /** The stable name of what the message says. */
    readonly code: string = "",
  ) {
    super(message);
  }
}

/** Whether the daemon answered the last request. On a phone: whether there is a link. */
export const isReachable = signal(true);

/** Whether the daemon waits for its passphrase. */
export const isLocked = signal(false);

/** Notes whether an answer came. A phone has answers without a link, too. */
export function noteAnswer(hasCome: boolean): void {
  if (!abilities.canWorkOffline) {
    isReachable.value = hasCome;
  }
}

/** Asks a route, and returns its answer as its type says; throws a `Problem`. */
export async function ask<R extends Route>(route: R, given: Given<R>): Promise<Answer<R>> {
  const response = await send(route, given);
  const type = response.headers.get("Content-Type") ?? "";
  const answer = type.startsWith("application/json")
    ? response.json().then((content) => withShownTexts(route, content))
    : type.startsWith("text/")
      ? response.text()
      : response.status === 204
        ? Promise.resolve()
        : response.blob();
  return (await busyUntil<unknown>(answer).catch(whenBroken(given.signal))) as Answer<R>;
}

/** Asks a route, and returns the response itself, for its headers or as a stream. */
export async function send<R extends Route>(route: R, given: Given<R>): Promise<Response> {
  const { path = {}, query = {}, body, headers, signal, space = null } = given as AnyGiven;
  const [method = "GET", pattern = ""] = route.split(" ");
  const request: RequestInit = {
    method,
    cache: "no-store", // an erased picture would stay in the browser's cache
    headers: { ...headers, Authorization: `Bearer ${session.value?.token ?? ""}` },
    ...(body === undefined ? {} : { body: encoded(body) }),
    ...(signal === undefined ? {} : { signal }),
  };
  const sent = (phone?.fetch ?? fetch)(addressOf(pattern, path, query, space), request);
  // The event stream and long polls wait for something to happen, so the app is idle meanwhile.
  const isWaiting = route === "GET /v1/events" || ("after" in query && "wait" in query);
  const response = await (isWaiting ? sent : busyUntil(sent)).catch(whenBroken(signal));
  // The daemon never sends these: a reverse proxy says that it is away.
  const isAway = !phone && (response.status === 502 || response.status === 504);
  noteAnswer(!isAway);
  if (isAway) {
    throw new Problem("", 0);
  }
  if (!response.ok) {
    const problem = await busyUntil(problemOf(response));
    isLocked.value ||= problem.code === "setup.locked";
    if (problem.code === "phrase.unconfirmed" && (await askForPhrase())) {
      return send(route, given);
    }
    throw problem;
  }
  isLocked.value &&= route === "GET /v1/setup"; // that is answered while it is locked, too
  return response;
}

/** Returns the address of a route with its names, its query and its space, percent-encoded. */
export function addressOf(
  pattern: string,
  path: Record<string, string>,
  query: Record<string, unknown>,
  space: SpaceId,
): string {
  const filled = pattern.replace(/\{(\w+)\}/g, (_, name) => encodeURIComponent(path[name] ?? ""));
  const given = Object.entries({ ...query, space }).filter(([, value]) => value !== undefined && value !== null);
  const search = new URLSearchParams(given.map(([name, value]) => [name, String(value)]));
  return given.length === 0 ? filled : `${filled}?${search}`;
}

/** Makes a `Problem` of a connection that failed or broke, unless the page has ended it. */
export function whenBroken(signal: AbortSignal | undefined): (error: unknown) => never {
  return (error) => {
    if (signal?.aborted || !(error instanceof TypeError)) {
      throw error;
    }
    noteAnswer(false);
    throw new Problem(phone?.words.away ?? "", 0);
  };
}

function encoded(body: unknown): BodyInit {
  return typeof body === "string" || body instanceof Blob ? body : JSON.stringify(body);
}

async function problemOf(response: Response): Promise<Problem> {
  if (response.status === 401) {
    forgetSession();
  }
  const { field = null, sources, new_source, ...problem } = await response.json().catch(() => ({}));
  await loadMessages();
  const message = shownText(problemText(problem)) || `HTTP ${response.status} ${response.statusText}`;
  return new Problem(message, response.status, field, sources ? { sources, new_source } : null, problem.code);
}
