// What esbuild makes of imports that are no scripts.

/** With `{ type: "text" }` a style sheet is a text, for a shadow root. */
declare module "*.css" {
  const text: string;
  export default text;
}

/** The address of a script for `ownWorker`. */
declare module "worker:*" {
  const address: string;
  export default address;
}

/** The address of a document for a sandboxed frame, which runs this script. */
declare module "sandbox:*" {
  const address: string;
  export default address;
}

/** The files of a folder of PDF.js in Base64, by their names. */
declare module "pdf:*" {
  const files: Record<string, string>;
  export default files;
}

declare module "pdfjs-dist/legacy/build/pdf.worker.mjs";

/** The tables in `texts/`, by their language. Each function loads one export of a table. */
declare module "languages:" {
  export interface Language {
    texts(): Promise<{ default: import("./texts/en.ts").Texts }>;
    /** English has none: it is what the daemon sends. */
    messages?(): Promise<{ default: import("./texts/translate.ts").MessageTable }>;
  }
  const languages: Partial<Record<string, Language>> & { en: Language };
  export default languages;
}

/** For each language, a function that loads the texts of the guest page. */
declare module "languages:guest" {
  type Load = () => Promise<{ default: import("./texts/en.ts").GuestTexts }>;
  const languages: Partial<Record<string, Load>> & { en: Load };
  export default languages;
}

/** The texts of the phone app, in each language. */
declare module "languages:phone" {
  type Table = import("./texts/en.ts").PhoneTexts;
  const languages: Partial<Record<string, Table>> & { en: Table };
  export default languages;
}
