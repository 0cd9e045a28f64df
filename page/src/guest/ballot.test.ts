import assert from "node:assert/strict";
import { test } from "node:test";
import { Ballot } from "./ballot.ts";
import { RoundStorage } from "./storage.ts";

const BUS = { id: "01", text: "More buses" };
const TREES = { id: "02", text: "More trees" };

/** As in a browser, the entries are the object's own keys. */
function browserStorage(): Storage {
  return Object.create({
    getItem(name: string) {
      return this[name] ?? null;
    },
    setItem(name: string, value: string) {
      this[name] = value;
    },
  });
}

function tab(browser: Storage, round = "aa"): Ballot {
  return new Ballot(new RoundStorage(round, () => browser));
}

const states = (ballot: Ballot) => ballot.votes().map(({ stance, isSaved }) => [stance, isSaved]);

test("tabs share one key for each round", () => {
  const browser = browserStorage();
  assert.equal(tab(browser).secret(), tab(browser).secret());
  assert.notEqual(tab(browser).secret(), tab(browser, "bb").secret());
});

test("a receipt in one tab does not save a newer vote of another", () => {
  const browser = browserStorage();
  const [one, other] = [tab(browser), tab(browser)];
  one.cast([BUS, TREES], "affirm", 5000);
  const sent = one.votes();
  other.cast([BUS], "dissent", 1000); // the clock was set back
  one.acknowledge(sent, []);

  assert.deepEqual(states(one), [
    ["dissent", false],
    ["affirm", true],
  ]);
  assert.equal(one.votes()[0]?.sequence, 5002);
});

test("a storage that fills up loses nothing while the tab is open", () => {
  const browser = browserStorage();
  const storage = new RoundStorage("aa", () => browser);
  const ballot = new Ballot(storage);
  const secret = ballot.secret();
  ballot.cast([BUS], "affirm", 1);
  Object.getPrototypeOf(browser).setItem = () => assert.fail("full");
  ballot.cast([BUS, TREES], "pass", 2);

  assert.ok(storage.isRefused);
  assert.equal(ballot.secret(), secret);
  assert.deepEqual(states(ballot), [
    ["pass", false],
    ["pass", false],
  ]);
});
