// A graph as a Yjs document, and the LevelDB store of a device.

import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { LeveldbPersistence } from "y-leveldb";
import * as Y from "yjs";

export const NAME = "graph";

// Carry out commands of `POST /v1/batch` in one transaction. The fields of a node merge on
// their own, as ours do.
export function write(document, commands) {
  const nodes = document.getMap("nodes");
  const edges = document.getMap("edges");
  document.transact(() => {
    for (const { op, key, label, metadata, from, to, type = "child" } of commands) {
      if (op === "put_edge") edges.set(`${from} ${type} ${to}`, { weight: 1, ...metadata });
      else if (op === "patch_node") nodes.get(key).set("label", label);
      else nodes.set(key, new Y.Map(Object.entries({ label, ...metadata })));
    }
  });
}

// A document whose changes are stored; `stored` resolves when the last one is.
export class StoredGraph {
  constructor(folder, options) {
    this.document = new Y.Doc();
    this.store = new LeveldbPersistence(folder, options);
    this.document.on("update", (update) => {
      this.stored = this.store.storeUpdate(NAME, update);
    });
  }

  async write(commands) {
    write(this.document, commands);
    await this.stored;
  }

  close() {
    return this.store.destroy();
  }
}

// Remove from a closed store all that is not needed; return its size in MiB.
export async function compactedSize(folder) {
  const store = new LeveldbPersistence(folder);
  await store.flushDocument(NAME);
  await store._transact((level) => level.compactRange(["v1"], ["v1_sw"]));
  await store.destroy();
  const sizes = readdirSync(folder).map((name) => statSync(join(folder, name)).size);
  return sizes.reduce((sum, size) => sum + size, 0) / 2 ** 20;
}

export async function seconds(work) {
  const begun = performance.now();
  await work();
  return (performance.now() - begun) / 1000;
}
