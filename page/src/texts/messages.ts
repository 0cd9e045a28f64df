// Shows the daemon's messages in the language of the page, once `loadMessages` has finished.

import { signal } from "@preact/signals";
import { placesOf, withoutCommands } from "./places.ts";
import { language } from "./tables.ts";
import { texts } from "./texts.ts";
import { type CodedMessage, type MessageTable, translate } from "./translate.ts";
import { wholeSentence } from "./words.ts";

/** An answer whose texts have codes. */
interface WithMessages {
  messages?: Record<string, CodedMessage>;
}

/** The fields of a problem document that say what happened. */
interface ProblemText {
  detail?: string;
  code?: string;
  values?: CodedMessage["values"];
}

/** The daemon's advice names this command, for which the app has a form. */
const ADD_RELAY = /'fractality (?:--space \w+ )?relay add(?: \w+#CODE)?'/;

const table = signal<MessageTable>({});

/** Loads the table, which is large. If it is gone after a new build, messages stay English. */
export async function loadMessages(): Promise<void> {
  const loaded = await language.messages?.().catch(() => null);
  if (loaded) {
    table.value = loaded.default;
  }
}

/** Returns a text field of an answer, translated; an empty text if the field is null. */
export function messageOf<Field extends string>(
  answer: WithMessages & Record<NoInfer<Field>, string | null>,
  field: Field,
): string {
  return translated(answer.messages?.[field], answer[field] ?? "");
}

/** Returns the entries of a field that maps names to texts, with the texts translated. */
export function entriesOf<Field extends string>(
  answer: WithMessages & Record<NoInfer<Field>, Record<string, string>>,
  field: Field,
): [name: string, text: string][] {
  const entries: Record<string, string> = answer[field];
  return Object.entries(entries).map(([name, text]) => [
    name,
    translated(answer.messages?.[`${field}/${name}`], text),
  ]);
}

/** Returns some text fields of an answer, such as a cause and its fix, as sentences without commands. */
export function sentencesOf<Field extends string>(
  answer: WithMessages & Record<NoInfer<Field>, string | null>,
  ...fields: Field[]
): string {
  const sentences = fields.map((field) => wholeSentence(withoutCommands(messageOf(answer, field))));
  return sentences.filter((each) => each !== "").join(" ");
}

/** Returns what a problem document says, as a sentence. */
export function problemText({ detail = "", code = "", values = {} }: ProblemText): string {
  return wholeSentence(translated({ code, values, text: detail }, detail));
}

function translated(message: CodedMessage | undefined, english: string): string {
  if (message === undefined) {
    return english;
  }
  const text = withSpaceOf(english, translate(message, table.value, texts.language));
  return withPlaces(text.replace(ADD_RELAY, () => texts.sidebar.relayPlace));
}

/** Adds where the app does the same as the commands in a text. */
function withPlaces(text: string): string {
  const places = placesOf(text).map((each) => texts.common.places[each]);
  const end = /[.?!]$/.test(text) ? "" : ".";
  return places.length === 0 ? text : `${text}${end} ${texts.common.inApp} ${places.join("; ")}.`;
}

/** Names a shared space in the commands of a translation in which the daemon has named it. */
function withSpaceOf(english: string, text: string): string {
  const named = [...english.matchAll(/\bfractality --space \w+ ([a-z-]+)/g)];
  return text.replace(
    /\bfractality ([a-z][a-z-]*)/g,
    (whole, command: string) => named.find((each) => each[1] === command)?.[0] ?? whole,
  );
}
