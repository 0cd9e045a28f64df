// Measures two devices that sync through a y-websocket server with a LevelDB store.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import WebSocket from "ws";
import { WebsocketProvider } from "y-websocket";
import * as Y from "yjs";
import { NAME, seconds, StoredGraph, write } from "./graph.mjs";

const LIVE_EDITS = 100;
const LIVE_EVERY_MS = 50;
const EDITS_APART = 1000;

// Measure with a server whose store `folder` has the graph of these commands.
export async function measureTogether(folder, commands) {
  const { server, url } = await startServer(folder);
  try {
    connect(new Y.Doc(), url); // so that the server never has to load the graph again
    const laptop = connect(new Y.Doc(), url);
    await until(laptop, () => size(laptop.doc) === commands.length);
    const device = new StoredGraph(`${folder}-phone`);
    let phone;
    const syncing = await seconds(async () => {
      phone = connect(device.document, url);
      await until(phone, () => size(phone.doc) === commands.length);
      await device.stored;
    });
    return {
      sync: [syncing],
      live: await liveEdits(laptop.doc, phone.doc),
      apart: [await editsApart(laptop, phone, device)],
    };
  } finally {
    server.kill();
  }
}

async function startServer(folder) {
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address();
  probe.close();
  await once(probe, "close");
  const server = spawn("node", ["node_modules/@y/websocket-server/src/server.js"], {
    env: { ...process.env, HOST: "127.0.0.1", PORT: port, YPERSISTENCE: folder },
    stdio: ["ignore", "pipe", "inherit"],
  });
  await new Promise((resolve) => {
    server.stdout.on("data", (said) => `${said}`.includes("running") && resolve());
  });
  return { server, url: `ws://127.0.0.1:${port}` };
}

function connect(document, url) {
  const options = { WebSocketPolyfill: WebSocket, disableBc: true };
  return new WebsocketProvider(url, NAME, document, options);
}

// Resolve once `holds` returns true; check again at each change of a document.
function until(provider, holds, ...others) {
  const documents = [provider, ...others].map(({ doc }) => doc);
  return new Promise((resolve) => {
    const look = () => {
      if (!holds()) return;
      for (const each of documents) each.off("update", look);
      resolve();
    };
    for (const each of documents) each.on("update", look);
    look();
  });
}

function size(document) {
  return document.getMap("nodes").size + document.getMap("edges").size;
}

// For each edit the milliseconds until the other device receives it.
async function liveEdits(here, there) {
  const begun = new Map();
  const taken = [];
  const keys = [...here.getMap("nodes").keys()];
  const all = new Promise((resolve) => {
    there.getMap("nodes").observeDeep((events) => {
      for (const [key] of events.map(({ path }) => path)) {
        if (begun.has(key)) taken.push(performance.now() - begun.get(key));
      }
      if (taken.length === LIVE_EDITS) resolve();
    });
  });
  for (let number = 0; number < LIVE_EDITS; number++) {
    const key = keys[number];
    begun.set(key, performance.now());
    write(here, [{ op: "patch_node", key, label: `An edit that is seen at once, number ${number}` }]);
    await new Promise((resolve) => setTimeout(resolve, LIVE_EVERY_MS));
  }
  await all;
  return taken;
}

// The seconds until both devices are equal and have stored their offline edits.
async function editsApart(laptop, phone, device) {
  for (const each of [laptop, phone]) {
    each.disconnect();
    for (let number = 0; number < EDITS_APART; number++) {
      const key = `apart-${Math.floor(Math.random() * EDITS_APART)}`;
      write(each.doc, [{ op: "put_node", key, label: `Written apart, ${number}` }]);
    }
  }
  await device.stored;
  return seconds(async () => {
    for (const each of [laptop, phone]) each.connect();
    await until(laptop, () => areEqual(laptop.doc, phone.doc), phone);
    await device.stored;
  });
}

function areEqual(one, other) {
  const states = [one, other].map((each) => Buffer.from(Y.encodeStateVector(each)));
  return states[0].equals(states[1]);
}
