// The service worker of the app: it opens without a network, and takes what other apps share.
//
// A new version waits until the app is closed, so an open page always finds its own files.

import { DURABLE, database } from "./storage.ts";

/** The build writes these. */
declare const FILES: string[];
/** Large files that few notes need. They are kept from their first use on. */
declare const ON_DEMAND: string[];
declare const VERSION: string;
declare const clients: { claim(): Promise<void> };

interface WorkerEvent extends Event {
  request: Request;
  waitUntil(work: Promise<unknown>): void;
  respondWith(answer: Promise<Response>): void;
}

const HERE = new URL(".", location.href).href;
const CACHE = `${HERE} ${VERSION}`;
const on = (name: string, handle: (event: WorkerEvent) => void) => addEventListener(name, handle as EventListener);

on("install", (event) => {
  const requests = FILES.map((each) => new Request(each, { cache: "no-cache" }));
  event.waitUntil(caches.open(CACHE).then((cache) => cache.addAll(requests)));
});

on("activate", (event) => {
  const former = (names: string[]) => names.filter((each) => each.startsWith(`${HERE} `) && each !== CACHE);
  event.waitUntil(caches.keys().then((names) => Promise.all(former(names).map((each) => caches.delete(each)))));
  event.waitUntil(clients.claim()); // the page that has installed it may be the next to go offline
});

on("fetch", (event) => {
  const { request } = event;
  if (request.method === "POST" && request.url === `${HERE}share`) {
    event.respondWith(keepShare(request));
  } else if (request.url.startsWith(HERE)) {
    const options = { cacheName: CACHE, ignoreSearch: true, ignoreVary: true };
    event.respondWith(caches.match(request, options).then((kept) => kept ?? fetchAndKeep(event)));
  }
});

async function fetchAndKeep(event: WorkerEvent): Promise<Response> {
  const { request } = event;
  const response = await fetch(request);
  // Some hosts answer with their front page for a file that they lack.
  const isScript = response.ok && response.headers.get("Content-Type")?.includes("javascript");
  if (isScript && ON_DEMAND.includes(request.url.slice(HERE.length))) {
    const copy = response.clone();
    event.waitUntil(caches.open(CACHE).then((cache) => cache.put(request, copy)));
  }
  return response;
}

async function keepShare(request: Request): Promise<Response> {
  const form = await request.formData();
  const parts = ["title", "text", "url"].map((name) => String(form.get(name) ?? "").replaceAll("\r\n", "\n").trim());
  // Apps often give the same words twice.
  const text = [...new Set(parts)].filter((part, _, all) => !all.some((other) => other !== part && other.includes(part))).join("\n");
  const files = form.getAll("files").filter((each): each is File => each instanceof File && each.name !== "");
  if (text !== "" || files.length > 0) {
    const transaction = (await database()).transaction("shares", "readwrite", DURABLE);
    await Promise.all([transaction.store.add({ text, files }), transaction.done]);
  }
  return Response.redirect(HERE, 303);
}
