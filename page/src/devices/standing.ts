// What the status of devices means, in plain words.

import type { DeviceDocument } from "../api/schema.ts";
import type { Texts } from "../texts/en.ts";
import { lackedFiles } from "../api/standing_files.ts";

/** The news in large type, and what is to be added to it. */
export interface News {
  main: string;
  more: string | null;
}

/** What is said of one device. */
export interface Standing {
  text: string;
  /** Whether it will not be in step with this one by itself. */
  isTrouble: boolean;
}

/**
 * Returns the status of all devices and relays as a headline.
 *
 * `unsynced` names the shared spaces that are behind. With `isSharing`, other people have some of the notes.
 */
export function newsOf(devices: readonly DeviceDocument[], { devices: texts }: Texts, unsynced: readonly string[] = [], isSharing = false): News {
  const here = devices.find((each) => each.is_this);
  const others = devices.filter((each) => !each.is_this && !each.is_removed);
  if (here?.is_removed) {
    return { main: texts.wasRemoved, more: texts.wasRemovedMore };
  }
  const onlyHere = isSharing ? texts.privateOnlyHere : texts.onlyHere;
  if (others.length === 0) {
    return { main: onlyHere, more: texts.onlyHereMore };
  }
  const ofFiles = fileNews(here, others, texts);
  if (ofFiles !== null) {
    return ofFiles;
  }
  const behind = others.filter((each) => !each.safe);
  // Devices sign what they hold. A relay only says it.
  const count = others.filter((each) => each.safe && !isRelay(each)).length + 1;
  if (unsynced.length > 0 && behind.length < others.length) {
    return { main: count === 1 ? texts.privateAtRelay : texts.privateOn(count), more: texts.notSynced(unsynced.join(", ")) };
  }
  const alone = behind.every(isNew) ? onlyHere : texts.newestOnlyHere;
  const unsafe = behind.length < others.length ? texts.hereAndRelay : alone;
  const main = count === 1 ? unsafe : texts.safeOn(count);
  const [first] = behind;
  if (first === undefined) {
    const arriving = Math.max(...others.map((each) => each.pending_in));
    return { main, more: arriving > 0 ? texts.thisLacks(arriving) : null };
  }
  if (behind.length > 1) {
    return { main, more: behind.every(isMoving) ? texts.severalGet(behind.length) : texts.severalLack(behind.length) };
  }
  const { name, pending_out: pending } = first;
  if (pending === 0) {
    return { main, more: null };
  }
  if (isNew(first)) {
    return { main, more: isMoving(first) ? texts.getsAll(name) : texts.awaitsAll(name) };
  }
  return { main, more: isMoving(first) ? texts.isGetting(name, pending) : texts.lacks(name, pending) };
}

/** Returns the headline if the notes have reached another device or a relay, but some attachments have not. */
function fileNews(
  here: DeviceDocument | undefined,
  others: readonly DeviceDocument[],
  texts: Texts["devices"],
): News | null {
  const withNotes = others.filter((each) => each.pending_out === 0 && !isNew(each));
  const devices = withNotes.filter((each) => !isRelay(each));
  const lacking = [here, ...devices].find(lackedFiles);
  const lacked = lackedFiles(lacking);
  const name = lacking === undefined || lacking.is_this ? texts.holdsThis : lacking.name;
  const more = lacked && texts.files[lacked.kind](name, lacked.count);
  if (devices.length > 0) {
    return more === null ? null : { main: texts.files.notesOn(devices.length + 1), more };
  }
  const onlyHere = here?.attachments.only_there;
  const atRelay = more ?? (onlyHere ? texts.files.onlyThere(name, onlyHere) : null);
  return withNotes.length > 0 && atRelay !== null ? { main: texts.files.notesAtRelay, more: atRelay } : null;
}

/** Returns what one other device or relay holds. */
export function standingOf(device: DeviceDocument, { devices: texts }: Texts): Standing {
  const { safe, pending_out: outgoing, pending_in: incoming } = device;
  if (outgoing > 0 && isNew(device)) {
    return { text: isMoving(device) ? texts.getsAllShort : texts.awaitsAllShort, isTrouble: false };
  }
  const isTrouble = !isMoving(device) && !isNew(device);
  if (outgoing > 0) {
    return { text: isTrouble ? texts.lacksShort(outgoing) : texts.gets(outgoing), isTrouble };
  }
  const lacked = lackedFiles(device);
  if (lacked?.kind === "missing") {
    return { text: texts.files.short[isTrouble ? "missing" : "moving"](lacked.count), isTrouble };
  }
  if (!safe && lacked === null) {
    return { text: texts.isSilent, isTrouble };
  }
  if (incoming > 0) {
    return { text: texts.bringsShort(incoming), isTrouble };
  }
  if (device.attachments.incoming > 0) {
    return { text: texts.files.short.incoming(device.attachments.incoming), isTrouble };
  }
  if (!device.digest_equal) {
    return { text: texts.differs, isTrouble: true };
  }
  return { text: lacked ? texts.files.short[lacked.kind](lacked.count) : texts.hasAll, isTrouble: false };
}

/** Returns by which way another device is linked, or known to be in step. */
export function wayOf(device: DeviceDocument, { devices: texts }: Texts): string | null {
  if (device.link !== null) {
    return isRelay(device) ? null : (texts.links[device.link] ?? null);
  }
  return device.through && device.safe && device.attachments.incoming === 0 ? texts.through(device.through) : null;
}

/** Whether it has not confirmed anything yet: it has just joined. */
export function isNew({ last_ack }: DeviceDocument): boolean {
  return last_ack === null;
}

/** Whether it is linked, and nobody has to do anything. */
function isMoving({ online, fix }: DeviceDocument): boolean {
  return online && fix === null;
}

/** Whether it only keeps sealed changes, and cannot read them. */
export function isRelay({ role }: DeviceDocument): boolean {
  return role === "relay";
}
