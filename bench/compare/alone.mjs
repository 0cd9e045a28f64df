// Measures a single device: import, awaited writes, start time and disk use.

import { execFileSync } from "node:child_process";
import { Level } from "level";
import { compactedSize, seconds, StoredGraph } from "./graph.mjs";

const SINGLE_WRITES = 500;

// LevelDB flushes nothing to the disk unless it is asked to.
class FlushingLevel extends Level {
  put(key, value) {
    return super.put(key, value, { sync: true });
  }
}

// Measure in `folder`, and leave the graph there.
export async function measureAlone(folder, commands) {
  const nodes = commands.filter(({ op }) => op === "put_node");
  const graph = new StoredGraph(folder);
  const importing = await seconds(() => graph.write(commands));
  await graph.close();
  const disk = await compactedSize(folder);
  let started;
  const starting = await seconds(() => {
    started = execFileSync("node", ["read.mjs", folder, nodes[0].key]);
  });
  return {
    import: [nodes.length / importing],
    disk: [disk],
    start: [starting],
    memory: [JSON.parse(started)[1]],
    write: [await singleWrites(`${folder}-written`, commands, nodes)],
    flushed: [await singleWrites(`${folder}-flushed`, commands, nodes, FlushingLevel)],
  };
}

// How many writes a second: a node with two edges, each stored before the next one.
async function singleWrites(folder, commands, nodes, level = Level) {
  const graph = new StoredGraph(folder, { Level: level });
  await graph.write(commands);
  const taken = await seconds(async () => {
    for (let number = 0; number < SINGLE_WRITES; number++) {
      const from = `single-${number}`;
      const [one, other] = [1, 7].map((step) => nodes[(number * step) % nodes.length]);
      const metadata = { rank: number % 100 };
      await graph.write([
        { ...one, key: from },
        { op: "put_edge", from, to: one.key, metadata },
        { op: "put_edge", from, to: other.key, type: "related", metadata },
      ]);
    }
  });
  await graph.close();
  return SINGLE_WRITES / taken;
}
