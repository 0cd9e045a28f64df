// Tells the keys of an input method (IME) from those for the web app.

const HANDLED_BY_IME = 229;

/** Safari ends a composition before it reports the Enter that ended it. Only the key code tells then. */
export function isComposing(event: KeyboardEvent): boolean {
  return event.isComposing || (event.key === "Enter" && event.keyCode === HANDLED_BY_IME);
}
