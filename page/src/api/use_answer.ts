// Shows an answer of the daemon, and keeps it up to date by events.

import { createContext } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { type Answer, type Given, Problem, type Route, ask, isReachable } from "./client.ts";
import type { DaemonEvent } from "./event_stream.ts";
import { afterEvents } from "./events.ts";
import { type NodeRef, type VaultNode, referenceTo, located, type SpaceId } from "./space.ts";

export interface Live<T> {
  /** The newest answer, or null before the first one. */
  value: T | null;
  /** Why there is no newer answer, or null. */
  problem: Problem | null;
  /** Asks again now. */
  refresh: () => void;
}

/** Whether what is inside is hidden. Then it does not ask, but once when it is seen again. */
export const Resting = createContext(false);

/**
 * Asks a route when a component appears, and again after each event of its space that `concerns` it.
 *
 * The last value stays while the daemon is asked again, so nothing flickers.
 */
export function useAnswer<R extends Route>(
  route: R,
  given: Given<R>,
  concerns?: (event: DaemonEvent) => boolean,
): Live<Answer<R>> {
  const isConcerned = concerns && (given.space === undefined ? concerns : ofSpace(given.space, concerns));
  return useReading(JSON.stringify([route, given]), (signal) => ask(route, { ...given, signal }), isConcerned);
}

/** Reads a node, and again after its changes and the events that `concerns` it. */
export function useNode(of: NodeRef, concerns?: (event: DaemonEvent) => boolean): Live<VaultNode> {
  const isConcerned = (event: DaemonEvent) => changesNodes(of.key)(event) || !!concerns?.(event);
  return useReading(referenceTo(of), (signal) => readNode(of, signal), ofSpace(of.space, isConcerned));
}

export async function readNode(of: NodeRef, signal?: AbortSignal): Promise<VaultNode> {
  return { ...(await ask("GET /v1/nodes/{key}", { ...located(of), signal })), space: of.space };
}

/** Limits a test of events to those of one space. */
export function ofSpace(space: SpaceId, concerns: (event: DaemonEvent) => boolean): typeof concerns {
  return (event) => (event.space ?? null) === space && concerns(event);
}

/** Does the same for what needs several requests; `question` is another text for another value. */
export function useReading<T>(
  question: string,
  read: (signal: AbortSignal) => Promise<T>,
  concerns: (event: DaemonEvent) => boolean = () => false,
): Live<T> {
  const [held, setHeld] = useState<{ question: string; value: T } | null>(null);
  const [failed, setFailed] = useState<{ question: string; problem: Problem } | null>(null);
  const [count, setCount] = useState(0);
  const isResting = useContext(Resting);
  const refresh = () => setCount((before) => before + 1);
  const problem = failed?.question === question ? failed.problem : null;

  useEffect(() => {
    if (isResting) {
      return undefined;
    }
    const aborting = new AbortController();
    const { signal } = aborting;
    read(signal).then(
      (value) => {
        if (!signal.aborted) {
          setHeld({ question, value });
          setFailed(null);
        }
      },
      (error: unknown) => {
        if (signal.aborted) {
          return;
        }
        if (!(error instanceof Problem)) {
          throw error;
        }
        setFailed({ question, problem: error });
      },
    );
    return () => aborting.abort();
  }, [question, count, isResting]);
  useEffect(() => (isResting ? undefined : afterEvents(concerns, refresh)), [question, isResting]);
  useSecondTry(problem, refresh);

  return { value: held?.question === question ? held.value : null, problem, refresh };
}

/** Returns the last answer that was there, while the next one is on its way. */
export function useLast<T>(value: T | null): T | null {
  const last = useRef<T | null>(null);
  last.current = value ?? last.current;
  return last.current;
}

/** Does something again when the daemon is back, if `problem` is that it was away. */
export function useSecondTry(problem: Problem | null, again: () => void): void {
  const canReach = isReachable.value;
  useEffect(() => {
    if (canReach && problem?.status === 0) {
      again();
    }
  }, [canReach, problem]);
}

/** Whether an event changes a node or its energy; with a key, only that node. */
export function changesNodes(key?: string): (event: DaemonEvent) => boolean {
  return (event) =>
    /^(?:node\.|pulse$)/.test(event.type) && (key === undefined || event.key === key);
}

/** Whether an event tells of an erasure, or that this device has finished one. */
export function erases({ type }: DaemonEvent): boolean {
  return ["node.erased", "history.erased", "store.scrubbed"].includes(type);
}

/** Whether an app has asked for a token, or was answered. */
export function changesTokenRequests({ type }: DaemonEvent): boolean {
  return type === "token_request.changed";
}

/** Whether an event changes an edge of a node. */
export function changesEdges(key: string): (event: DaemonEvent) => boolean {
  return (event) => event.type.startsWith("edge.") && (event.from === key || event.to === key);
}
