import assert from "node:assert/strict";
import { test } from "node:test";
import { messages } from "./de.ts";
import { entriesOf, messageOf, problemText, sentencesOf } from "./messages.ts";
import { translate } from "./translate.ts";

type Values = Parameters<typeof translate>[0]["values"];

const message = (code: string, values: Values = {}) => ({ code, values, text: "English" });
const german = (code: string, values?: Values) => translate(message(code, values), messages, "de");

test("a message is translated by its code, and so are the messages in it", () => {
  assert.equal(german("sync.paused_there"), "dort pausiert");
  const reason = message("connection.no_route", {
    addresses: message("connection.addresses", { count: 2 }),
  });
  assert.equal(
    german("connection.retry_later", {
      reason,
      duration: message("duration.minutes", { count: 5 }),
    }),
    "nicht erreichbar: 2 Adressen versucht, nächster Versuch in 5 min",
  );
});

test("counts are grouped as the language does it, and ports are not", () => {
  assert.match(german("sync.mass_deletion", { count: 5000, total: 6100 }), /5\.000 von 6\.100/);
  assert.match(german("address.invalid_port", { limit: 65535 }), /65535/);
});

test("a name stays as it is, whatever it looks like", () => {
  for (const key of ["revoked", "sync.paused_there", "{key} $&"]) {
    assert.equal(german("node.not_found", { key }), `Es gibt keine Notiz „${key}“.`);
  }
});

test("what another version of the daemon says stays English", () => {
  assert.equal(german("moon.full"), "English");
  assert.equal(german("constructor"), "English");
  assert.equal(german("node.not_found", { id: "mill" }), "English");
  assert.equal(german("sync.stalled", { reason: message("moon.full") }), "es stockt: English");
});

test("an answer without codes shows its English", () => {
  const answer = { cause: "paused there", fix: null, left_out: { "a.md": "it is too large" } };
  assert.equal(messageOf(answer, "cause"), "paused there");
  assert.equal(sentencesOf(answer, "cause", "fix"), "Paused there.");
  assert.deepEqual(entriesOf(answer, "left_out"), [["a.md", "it is too large"]]);
  assert.equal(problemText({ detail: "must not be empty" }), "Must not be empty.");
});

test("a command keeps the shared space that the daemon has named in it", () => {
  const text = "Run 'fractality sync --resume', or 'fractality run'.";
  const fix = text.replace("fractality", "fractality --space abc");
  assert.equal(
    messageOf({ fix, messages: { fix: { code: "any", values: {}, text } } }, "fix"),
    `${fix} Without a terminal: Settings → Sharing → Space settings.`,
  );
});

test("advice to add a relay names the app's form, not the command", () => {
  const fix = "Add a relay on both: 'fractality relay add ADDRESS#CODE'.";
  assert.equal(
    messageOf({ fix, messages: { fix: { code: "any", values: {}, text: fix } } }, "fix"),
    "Add a relay on both: Settings → Away from home → Relays.",
  );
});

test("a command gets a place in the app only if the app does the same there", () => {
  const daily = "For daily ones: fractality backup --schedule FOLDER";
  assert.equal(problemText({ detail: daily }), `${daily}. Without a terminal: Settings → Backup.`);
  const sharing = "Use 'fractality folder add FOLDER --share-existing'.";
  assert.equal(problemText({ detail: sharing }), sharing);
});

test("an entry ends before the sentence with a command", () => {
  for (const [fix, shown] of [
    ["It is closed. To open it: fractality folder add /a. b/c", "It is closed."],
    [
      "Switch it on. Or delete them; 'fractality files' lists them.",
      "Switch it on. Or delete them.",
    ],
    ["To list it: fractality erasures", ""],
    [
      "/home/fractality notes is full. Update Fractality there.",
      "/home/fractality notes is full. Update Fractality there.",
    ],
  ]) {
    assert.equal(sentencesOf({ fix }, "fix"), shown);
  }
});
