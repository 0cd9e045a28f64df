// What the browser keeps of one round: in `localStorage`, or in memory where that is refused.

export class RoundStorage {
  /** Whether something could not be stored, and so lasts only as long as the tab. */
  isRefused = false;
  /** What could not be stored; null for what could not be removed. */
  private readonly unstored = new Map<string, string | null>();
  private readonly prefix: string;

  /** `browser` is a function because even to name `localStorage` can throw. */
  constructor(
    round: string,
    private readonly browser: () => Storage,
  ) {
    this.prefix = `fractality.guest.${round}.`;
  }

  get<Value>(name: string): Value | null {
    try {
      const unstored = this.unstored.get(name);
      const stored = unstored === undefined ? this.browser().getItem(this.prefix + name) : unstored;
      return JSON.parse(stored ?? "null");
    } catch {
      return null;
    }
  }

  /** Null removes it. */
  set(name: string, value: unknown): void {
    const encoded = value === null ? null : JSON.stringify(value);
    try {
      if (encoded === null) {
        this.browser().removeItem(this.prefix + name);
      } else {
        this.browser().setItem(this.prefix + name, encoded);
      }
      this.unstored.delete(name);
    } catch {
      this.unstored.set(name, encoded);
      this.isRefused = true;
    }
  }

  /** Returns the values of all names that begin with `start`. */
  all<Value>(start: string): Value[] {
    const names = new Set([...this.storedNames(), ...this.unstored.keys()]);
    return [...names].flatMap((name) => (name.startsWith(start) && this.get<Value>(name)) || []);
  }

  private storedNames(): string[] {
    try {
      return Object.keys(this.browser())
        .filter((name) => name.startsWith(this.prefix))
        .map((name) => name.slice(this.prefix.length));
    } catch {
      return [];
    }
  }
}
