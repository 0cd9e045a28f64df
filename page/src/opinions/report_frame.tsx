// Prints a report, or saves it as one HTML file. Neither shows the reader's own place.

import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { download } from "../shell/download.ts";
import type { ReportWords } from "./report_parts.tsx";

const OF_REPORT = /\.opinion-|\.circle-said-by/;
const POLICY = "default-src 'none'; style-src 'unsafe-inline'";

interface ReportFrameProps {
  name: string;
  about: { question?: string; description?: string };
  words: ReportWords;
  children: ComponentChildren;
}

export function ReportFrame({ name, about, words, children }: ReportFrameProps) {
  const shown = useRef<HTMLDivElement>(null);
  const printed = useRef<HTMLElement | null>(null);
  const title = about.question || name;
  const sheet = () => {
    const copy = element("main", "");
    copy.className = "opinion-sheet";
    copy.append(element("h1", title), element("p", `${name}, ${new Date().toLocaleDateString()}`));
    copy.append(element("p", about.description ?? ""), shown.current?.cloneNode(true) ?? "");
    for (const each of copy.querySelectorAll(".opinion-own")) {
      each.remove();
    }
    for (const link of copy.querySelectorAll("a")) {
      link.removeAttribute("href");
    }
    return copy;
  };
  // It stays until the screen is left, because phones report the end of printing too early.
  useEffect(() => () => printed.current?.remove(), []);
  const printSheet = () => {
    document.querySelector(".printed")?.remove();
    printed.current = sheet();
    printed.current.classList.add("printed");
    document.body.append(printed.current);
    print();
  };
  const save = () =>
    download(new Blob([htmlOf(title, sheet())], { type: "text/html" }), "report.html");
  return (
    <>
      <p class="opinion-ways">
        <button type="button" class="button button-text" onClick={printSheet}>
          {words.print}
        </button>
        <button type="button" class="button button-text" onClick={save}>
          {words.save}
        </button>
      </p>
      <div class="opinion-report" ref={shown}>
        {children}
      </div>
    </>
  );
}

function element(tag: string, text: string): HTMLElement {
  return Object.assign(document.createElement(tag), { textContent: text });
}

function htmlOf(title: string, sheet: HTMLElement): string {
  const rules = [...document.styleSheets].flatMap((each) =>
    [...each.cssRules].map((rule) => rule.cssText),
  );
  return [
    `<!doctype html><html lang="${document.documentElement.lang}"><meta charset="utf-8">`,
    `<meta http-equiv="Content-Security-Policy" content="${POLICY}">`,
    '<meta name="viewport" content="width=device-width">',
    element("title", title).outerHTML,
    `<style>${rules.filter((each) => OF_REPORT.test(each)).join("\n")}</style>`,
    sheet.outerHTML,
  ].join("\n");
}
