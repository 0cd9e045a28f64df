import assert from "node:assert/strict";
import { test } from "node:test";
import { type Entry, madeNode, type Note } from "./storage.ts";
import {
  BATCH,
  edgeOf,
  mapOf,
  neighboursAfter,
  requested,
  typedIn,
  withoutUndone,
  withTopics,
} from "./stored_graph.ts";

function note(key: string, children: string[] = [], text = ""): [string, Note] {
  const edges = children.map((each) => edgeOf(key, "child", each, { attached: each === "Bill" }));
  return [key, { node: madeNode(key, key, ""), edges, text, rank: 0 }];
}

const NOTES = new Map([
  note("Hut", ["Roof", "Door", "Uncached"], "Small\n"),
  note("Roof", ["Tin", "Bill"]),
  note("Door"),
  note("Tin"),
  note("Bill", ["Sum"], "Paid"),
  note("Sum"),
]);
const entry = (given: Partial<Entry>): Entry => ({
  ...{ kind: "request", number: 1, time: 0, key: "Hut", label: "Hut" },
  ...given,
});
const editing = (...edits: object[]) =>
  entry({ request: "POST /v1/mind-maps/Hut/edits", body: JSON.stringify({ edits }) });
const batch = (...lines: object[]) =>
  entry({ request: BATCH, body: lines.map((each) => JSON.stringify(each)).join("\n") });
const after = (request: Entry) =>
  new Map([...NOTES, ...requested(NOTES, request).map((each) => [each.node.key, each] as const)]);
const outline = (request: Entry) =>
  mapOf(after(request), "Hut")
    ?.topics.map(({ parent, label }) => `${parent ?? ""}>${label}`)
    .join(" ");

test("a map shows its edits in the places that the daemon gives them", () => {
  const edits = editing(
    { op: "add", key: "a", label: "Porch", parent: "Hut", after: "Roof" },
    { op: "move", key: "Door", from: "Hut", parent: "Hut", after: null },
    { op: "move", key: "Tin", from: "Roof", parent: "a", after: "gone" },
    { op: "rename", key: "Roof", label: "Top" },
    { op: "delete", key: "Bill", from: "Roof" },
    { op: "link", key: "a", to: "Door" },
  );
  assert.equal(outline(edits), ">Hut Hut>Door Hut>Top Hut>Porch a>Tin");
  assert.equal(mapOf(after(edits), "Hut")?.links.length, 1);
  assert.deepEqual(typedIn(edits), ["Porch", "Top"]);
});

test("a branch goes to the trash without its notes, and a cycle ends", () => {
  assert.deepEqual(withTopics(NOTES, "Roof"), ["Roof", "Tin"]);
  const cycle = batch({ op: "put_edge", from: "Tin", to: "Hut", type: "child" });
  assert.equal(outline(cycle), outline(editing()));
});

test("a merged note has the text that the daemon gives it, and both notes' tags", () => {
  const notes = after(
    batch(
      { op: "put_edge", from: "Bill", to: "tag:tax", type: "tagged" },
      { op: "merge_node", key: "Bill", into: "Hut" },
    ),
  );
  assert.equal(notes.get("Hut")?.text, "Small\n\nBill\n\nPaid");
  assert.deepEqual(notes.get("Hut")?.tags, ["tag:tax"]);
  assert.equal(notes.get("Bill")?.isDeleted, true);
});

test("an edge has the id that the daemon gives it, and is removed by that", () => {
  assert.equal(edgeOf("hütte", "child", "Roof").id, "d9IFOhnp3783DbdyH499_vXC");
  const edge = edgeOf("Hut", "child", "Door");
  const moving = batch(
    { op: "put_edge", from: "Tin", to: "Door", type: "child" },
    { op: "delete_edge", id: edge.id },
  );
  const listed = [{ node: madeNode("Hut", "Hut", ""), distance: 1, edges: [edge] }];
  const neighbours = neighboursAfter(after(moving), "Door", listed, [moving]);
  assert.deepEqual(
    neighbours.map(({ node }) => node.key),
    ["Tin"],
  );
});

test("an undo hides its entry until it is undone itself", () => {
  const entries = [{}, {}, { undoes: 2 }, { undoes: 1 }, { undoes: 4 }].map((each, at) =>
    entry({ ...each, number: at + 1 }),
  );
  assert.deepEqual(
    withoutUndone(entries).map(({ number }) => number),
    [1, 3, 5],
  );
});
