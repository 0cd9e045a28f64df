// Writes a whole tree as an SVG file that needs nothing else.

import { render } from "preact";
import { extentOf } from "./curves.ts";
import { Drawing } from "./drawing.tsx";
import labelStyles from "./labels.css" with { type: "text" };
import { layOut } from "./layout.ts";
import { DrawnLegend, LEGEND_LINE } from "./legend.tsx";
import { DETAIL_FONT, LABEL_FONT, topicSizes } from "./sizes.ts";
import { type Folded, rowsOf, type Tree, topicOf } from "./tree.ts";

const MARGIN = 48;
const PAPER = "#fbf8f0";
/** The light colours of `colours.css`. Drawing programs know no variables. */
const STYLE = `
text { text-anchor: middle; unicode-bidi: plaintext }
path { fill: none; stroke: #8d8676; stroke-width: 1.3; stroke-linecap: round }
.mind-map-box { fill: none }
.mind-map-root { fill: #fffdf7; stroke: #8d8676 }
.mind-map-halo { fill: #a8470a; opacity: 0.16 }
.mind-map-light { fill: #a8470a }
.mind-map-label { fill: #25211b; font-family: ${LABEL_FONT} }
.mind-map-detail { fill: #574f42; font-family: ${DETAIL_FONT} }
.mind-map-formula { color: #25211b }
.is-hollow { fill: none; stroke: #a8470a; stroke-width: 1.3 }
.is-mutual path { stroke: #a8470a; opacity: 0.45 }
.is-legend { text-anchor: start }
${labelStyles}
`;
const NOT_IN_XML = /(?![\t\n\r])[\p{Cc}\p{Cs}\ufffe\uffff]/gu;

/** Returns the file's text. No label is shortened. */
export function svgOf(tree: Tree, folded?: Folded): string {
  const layout = layOut(rowsOf(tree, folded), topicSizes(Number.POSITIVE_INFINITY), true);
  const { left, top, right, bottom } = extentOf(layout, tree.links);
  const [x, y] = [Math.floor(left - MARGIN), Math.floor(top - MARGIN)];
  const { legend = [] } = tree;
  const width = Math.ceil(right + MARGIN - x);
  const height = Math.ceil(bottom + MARGIN - y) + legend.length * LEGEND_LINE;
  // It is never attached, so the content policy does not apply to its style element.
  const host = document.createElement("div");
  render(
    <svg
      class="mind-map-tree"
      viewBox={`${x} ${y} ${width} ${height}`}
      width={width}
      height={height}
    >
      <title>{topicOf(tree, tree.root).label}</title>
      <style>{STYLE}</style>
      <rect x={x} y={y} width={width} height={height} fill={PAPER} />
      <Drawing layout={layout} tree={tree} within={layout.bounds} mode="export" />
      {legend.length > 0 && (
        <g transform={`translate(${x + MARGIN} ${Math.ceil(bottom + MARGIN / 2)})`}>
          <DrawnLegend entries={legend} />
        </g>
      )}
    </svg>,
    host,
  );
  const svg = new XMLSerializer().serializeToString(host.firstChild as Node);
  render(null, host);
  return `<?xml version="1.0" encoding="UTF-8"?>\n${svg.replace(NOT_IN_XML, "\ufffd")}\n`;
}
