// The script of the frame that `diagrams.ts` starts.

import mermaid from "mermaid";
import type { DiagramAnswer, DiagramRequest } from "./diagrams.ts";

async function draw({ source, isDark }: DiagramRequest): Promise<DiagramAnswer> {
  mermaid.initialize({
    startOnLoad: false,
    securityLevel: "strict",
    suppressErrorRendering: true,
    theme: isDark ? "dark" : "default",
    fontFamily: "Helvetica, Arial, sans-serif", // a picture has only the system's fonts
  });
  // Mermaid writes HTML, and a picture must be XML.
  const { svg: html } = await mermaid.render("diagram", source);
  const svg = new DOMParser().parseFromString(html, "text/html").body.firstElementChild as Element;
  const labels = [...svg.querySelectorAll("title, desc, text, foreignObject")];
  return {
    svg: new XMLSerializer().serializeToString(svg),
    description: labels.flatMap((each) => each.textContent?.trim() || []).join(", "),
  };
}

// A static host sends no `sandbox` header, so another site could open this file with the app's origin.
if (origin === "null") {
  addEventListener("message", async ({ data, source, ports: [port] }) => {
    if (source === parent && port !== undefined) {
      port.postMessage(await draw(data).catch((error) => ({ error: `${error.message ?? error}` })));
    }
  });
  parent.postMessage("ready", "*");
}
