import { strict as assert } from "node:assert";
import { test } from "node:test";
import type { DeviceDocument } from "../api/schema.ts";
import { de } from "../texts/de.ts";
import { en } from "../texts/en.ts";
import { newsOf, standingOf, wayOf } from "./standing.ts";

const NONE = { missing: 0, skipped: 0, unconfirmed: 0, incoming: 0, only_there: 0 };

function device(name: string, more: Partial<DeviceDocument> = {}): DeviceDocument {
  return {
    id: name,
    name,
    role: "admin",
    is_this: false,
    is_removed: false,
    version: null,
    through: null,
    unknown_to: [],
    keeps_confirmations: null,
    online: true,
    link: "webrtc",
    pending_out: 0,
    pending_in: 0,
    last_ack: "2026-12-23T12:00:00Z",
    safe: true,
    digest_equal: true,
    cause: null,
    fix: null,
    attachments: NONE,
    ...more,
  };
}

const here = device("laptop", { is_this: true });
const phone = device("Phone");
const studio = device("Studio PC", { safe: false, pending_out: 14, online: false });

test("the headline speaks of private notes if other members have the shared ones", () => {
  assert.equal(newsOf([here], en, [], true).main, "Your private notes are only on this device.");
  assert.equal(newsOf([here, phone], en, [], true).main, "Everything is synced to two devices.");
});

test("the headline says where everything is safe, and who lacks what", () => {
  const news = (...others: DeviceDocument[]) => {
    const { main, more } = newsOf([here, ...others], en);
    return [main, more];
  };
  assert.deepEqual(news(phone), ["Everything is synced to two devices.", null]);
  assert.deepEqual(news(phone, studio), ["Everything is synced to two devices.", "Studio PC is missing 14 changes."]);
  assert.deepEqual(news(studio), ["Your latest changes are only on this device.", "Studio PC is missing 14 changes."]);
  assert.deepEqual(news(device("r", { role: "relay" })), ["Everything is on this device and the relay.", null]);
  assert.deepEqual(news(phone, device("r", { role: "relay" })), ["Everything is synced to two devices.", null]);
  assert.deepEqual(news(device("gone", { is_removed: true }))[0], "Everything is only on this device.");
  assert.equal(news(device("Phone", { pending_in: 3 }))[1], "This device is still missing 3 changes.");
});

test("nothing is called complete that was not acknowledged", () => {
  const told = (more: Partial<DeviceDocument>) => standingOf(device("Phone", more), en).text;
  assert.equal(told({}), "Up to date");
  assert.equal(told({ safe: false }), "Sync status unknown");
  assert.equal(told({ safe: false, pending_out: 1 }), "Syncing one change");
  assert.equal(told({ safe: false, pending_out: 2, online: false }), "Missing 2 changes");
  assert.equal(told({ digest_equal: false }), "Out of sync");
});

test("what comes by itself is no trouble", () => {
  const connecting = { cause: "about to connect", online: false };
  const joined = { last_ack: null, safe: false, pending_out: 81 };
  const told = (more: Partial<DeviceDocument>) => Object.values(standingOf(device("Phone", more), en));
  assert.deepEqual(told(joined), ["Syncing for the first time", false]);
  assert.deepEqual(told({ safe: false, pending_out: 2 }), ["Syncing 2 changes", false]);
  assert.deepEqual(told({ ...joined, ...connecting, fix: "Start it." }), ["Not synced with this computer yet", false]);
  assert.deepEqual(told({ safe: false, pending_out: 2, ...connecting }), ["Missing 2 changes", true]);
  const { main, more } = newsOf([here, device("Phone", joined)], en);
  assert.deepEqual([main, more], ["Everything is only on this device.", "Phone is syncing for the first time."]);
});

test("the way to a device is told in plain words", () => {
  const told = (more: Partial<DeviceDocument>, texts = en) => wayOf(device("Phone", more), texts);
  assert.equal(told({ link: "tcp" }), "Connected directly (TCP)");
  assert.equal(told({ link: "relay" }, de), "Über das Relay verbunden, das nicht mitlesen kann");
  assert.equal(told({ link: "relay", role: "relay" }), null);
  assert.equal(told({ link: null, through: "relay.example:7375" }), "Up to date, through relay.example:7375");
  assert.equal(told({ link: null }), null);
});

test("nothing is called synced or up to date while an attachment is elsewhere", () => {
  const told = (own: Partial<typeof NONE>, counts: Partial<typeof NONE>, more: Partial<DeviceDocument>) => {
    const other = device("PC", { attachments: { ...NONE, ...counts }, ...more });
    const news = newsOf([{ ...here, attachments: { ...NONE, ...own } }, other], en);
    return [news.main, news.more, ...Object.values(standingOf(other, en))];
  };
  const notes = "Your notes are synced to two devices.";
  const off = { safe: false, online: false };
  assert.deepEqual(told({}, { missing: 20 }, off), [
    notes,
    "PC is missing 20 attachments.",
    "Missing 20 attachments",
    true,
  ]);
  assert.deepEqual(told({ missing: 1 }, { incoming: 1 }, {}), [
    notes,
    "This device is missing one attachment.",
    "Has one attachment that this device is missing",
    false,
  ]);
  assert.deepEqual(told({}, { skipped: 2 }, off).slice(2), ["Has all notes, but does not keep 2 attachments", false]);
  assert.deepEqual(told({ only_there: 2 }, { skipped: 2 }, { role: "relay" }).slice(0, 2), [
    "Your notes are on this device and the relay.",
    "This device has the only known copy of 2 attachments.",
  ]);
});
