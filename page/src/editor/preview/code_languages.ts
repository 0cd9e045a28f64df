// The languages of code that gets colours. Each is loaded when a text has it.

import { LanguageDescription, LanguageSupport, ParseContext, StreamLanguage, type StreamParser } from "@codemirror/language";
import type { ParseWrapper, Parser } from "@lezer/common";
import { type MarkdownConfig, parseCode } from "@lezer/markdown";
import { tellNotLoaded } from "../../shell/notice.tsx";

const clike = () => import("@codemirror/legacy-modes/mode/clike");
const css = () => import("@codemirror/legacy-modes/mode/css");
const script = () => import("@codemirror/legacy-modes/mode/javascript");
const xml = () => import("@codemirror/legacy-modes/mode/xml");

/** By the names that may follow the three backticks. */
const MODES: Record<string, () => Promise<StreamParser<unknown>>> = {
  "c h": async () => (await clike()).c,
  "cpp c++": async () => (await clike()).cpp,
  "csharp cs c#": async () => (await clike()).csharp,
  java: async () => (await clike()).java,
  "kotlin kt": async () => (await clike()).kotlin,
  scala: async () => (await clike()).scala,
  dart: async () => (await clike()).dart,
  css: async () => (await css()).css,
  "scss less": async () => (await css()).sCSS,
  "javascript js jsx mjs dataviewjs": async () => (await script()).javascript,
  "typescript ts tsx": async () => (await script()).typescript,
  "json jsonc json5 jsonl": async () => (await script()).json,
  "html vue": async () => (await xml()).html,
  "xml svg": async () => (await xml()).xml,
  "clojure clj edn": async () => (await import("@codemirror/legacy-modes/mode/clojure")).clojure,
  "diff patch": async () => (await import("@codemirror/legacy-modes/mode/diff")).diff,
  "dockerfile docker": async () => (await import("@codemirror/legacy-modes/mode/dockerfile")).dockerFile,
  "go golang": async () => (await import("@codemirror/legacy-modes/mode/go")).go,
  "haskell hs": async () => (await import("@codemirror/legacy-modes/mode/haskell")).haskell,
  "ini properties conf": async () => (await import("@codemirror/legacy-modes/mode/properties")).properties,
  julia: async () => (await import("@codemirror/legacy-modes/mode/julia")).julia,
  "latex tex": async () => (await import("@codemirror/legacy-modes/mode/stex")).stex,
  lua: async () => (await import("@codemirror/legacy-modes/mode/lua")).lua,
  perl: async () => (await import("@codemirror/legacy-modes/mode/perl")).perl,
  "powershell ps1": async () => (await import("@codemirror/legacy-modes/mode/powershell")).powerShell,
  "python py": async () => (await import("@codemirror/legacy-modes/mode/python")).python,
  r: async () => (await import("@codemirror/legacy-modes/mode/r")).r,
  "ruby rb": async () => (await import("@codemirror/legacy-modes/mode/ruby")).ruby,
  "rust rs": async () => (await import("@codemirror/legacy-modes/mode/rust")).rust,
  "shell sh bash zsh console": async () => (await import("@codemirror/legacy-modes/mode/shell")).shell,
  sql: async () => (await import("@codemirror/legacy-modes/mode/sql")).standardSQL,
  swift: async () => (await import("@codemirror/legacy-modes/mode/swift")).swift,
  toml: async () => (await import("@codemirror/legacy-modes/mode/toml")).toml,
  "yaml yml": async () => (await import("@codemirror/legacy-modes/mode/yaml")).yaml,
};

/** For code whose language cannot be fetched, because the daemon is away. */
const PLAIN: StreamParser<unknown> = { token: (line) => (line.skipToEnd(), null) };

const LANGUAGES = Object.entries(MODES).map(([name, mode]) =>
  LanguageDescription.of({
    name,
    alias: name.split(" "),
    load: async () => new LanguageSupport(StreamLanguage.define((await mode().catch(tellNotLoaded)) ?? PLAIN)),
  }),
);

function languageOf(info: string): LanguageDescription | null {
  return LanguageDescription.matchLanguageName(LANGUAGES, /^[\w+#]*/.exec(info)?.[0] ?? "", false);
}

export async function loadLanguage(info: string): Promise<void> {
  await languageOf(info)?.load();
}

/** Returns the parser for what follows the three backticks, if it is loaded. */
export function loadedParser(info: string): Parser | undefined {
  return languageOf(info)?.support?.language.parser;
}

/**
 * Parses blocks of code. One whose language is not loaded yet is left out, and CodeMirror parses it when that arrives.
 * It forgets to do so if it has paused since it left the block out, so such a parse ends without a pause.
 */
export const code: ParseWrapper = (text, ...rest) => {
  let hasLeftOut = false;
  const codeParser = (info: string) => {
    const found = languageOf(info);
    hasLeftOut ||= found !== null && found.support === undefined;
    return found && (found.support?.language.parser ?? ParseContext.getSkippingParser(found.load()));
  };
  const { wrap } = parseCode({ codeParser }) as Required<MarkdownConfig>;
  const parse = wrap(text, ...rest);
  const step = parse.advance.bind(parse);
  parse.advance = () => {
    let tree = step();
    while (tree === null && hasLeftOut) {
      tree = step();
    }
    return tree;
  };
  return parse;
};
