// Fills the template of a daily note, as Obsidian does: {{title}}, {{date}}, {{time}}, {{date:dddd, D MMMM}}.

const PLACE = /\{\{\s*(title|date|time)\s*(?::([^{}]*))?\}\}/gi;
const TOKEN = /\[([^\]]*)\]|YYYY|YY|gggg|GGGG|Q|MMMM|MMM|MM|M|ww?|WW?|dddd|ddd|dd|Do|DD|D|HH|H|hh|h|mm|ss|A/g;
const DAY_MS = 86_400_000;
const ORDINALS: Record<string, string> = { one: "st", two: "nd", few: "rd" };

/** Returns the day on which a time lies here: `2026-12-26`. */
export function dayOf(time: Date): string {
  return formatted("YYYY-MM-DD", time, "en");
}

export function filled(template: string, time: Date, language: string, title = dayOf(time)): string {
  return template.replace(PLACE, (_, name: string, form: string | undefined) =>
    name.toLowerCase() === "title" ? title : formatted(form?.trim() || (name.toLowerCase() === "time" ? "HH:mm" : "YYYY-MM-DD"), time, language),
  );
}

/** Does the same for all texts in the properties of a template. */
export function filledProperties<T>(properties: T, time: Date, language: string, title = dayOf(time)): T {
  return JSON.parse(JSON.stringify(properties), (_, value) => (typeof value === "string" ? filled(value, time, language, title) : value));
}

/** Returns the year and number of a week: by ISO 8601, or as in the USA, where the first one has 1 January. */
function weekOf(time: Date, isIso: boolean): [year: number, week: number] {
  const toDeciding = isIso ? 4 - (time.getDay() || 7) : 6 - time.getDay(); // Thursday or Saturday
  const deciding = new Date(Date.UTC(time.getFullYear(), time.getMonth(), time.getDate() + toDeciding));
  const year = deciding.getUTCFullYear();
  return [year, Math.floor((deciding.getTime() - Date.UTC(year, 0, 1)) / DAY_MS / 7) + 1];
}

/** Returns a time in a format of Moment.js. */
export function formatted(form: string, time: Date, language: string): string {
  const hours = time.getHours();
  const isEnglish = language.startsWith("en");
  const [[G, W], [g, w]] = [weekOf(time, true), weekOf(time, !isEnglish)];
  const numbers: Record<string, number> = {
    ...{ G, W, g, w },
    Q: Math.floor(time.getMonth() / 3) + 1,
    Y: time.getFullYear(),
    M: time.getMonth() + 1,
    D: time.getDate(),
    H: hours,
    h: hours % 12 || 12,
    m: time.getMinutes(),
    s: time.getSeconds(),
  };
  return form.replace(TOKEN, (token, literal: string | undefined) => {
    if (literal !== undefined || token === "A") {
      return literal ?? (hours < 12 ? "AM" : "PM");
    }
    if (token === "Do") {
      const rule = new Intl.PluralRules("en", { type: "ordinal" }).select(time.getDate());
      return time.getDate() + (isEnglish ? (ORDINALS[rule] ?? "th") : ".");
    }
    if (token === "dd") {
      return time.toLocaleDateString(language, { weekday: "short" }).slice(0, 2);
    }
    if (/^(?:MMM|ddd)/.test(token)) {
      const length = token.length === 4 ? "long" : "short";
      return time.toLocaleDateString(language, token.startsWith("M") ? { month: length } : { weekday: length });
    }
    const digits = String(numbers[token.charAt(0)]).padStart(token.length, "0");
    return token === "YY" ? digits.slice(-2) : digits;
  });
}
