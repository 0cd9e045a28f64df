// Says what the lines and dots of a map mean, on the screen and in an exported picture.

import { DETAIL } from "./sizes.ts";
import type { LegendEntry } from "./tree.ts";

export const LINK_DASHES = "4 4";
export const LEGEND_LINE = 20;
const SAMPLE_WIDTH = 26;

export function Legend({ entries }: { entries: readonly LegendEntry[] }) {
  return (
    <ul class="mind-map-legend" aria-hidden="true">
      {entries.map(({ sample, text }) => (
        <li key={sample} data-sample={sample}>
          <svg viewBox={`0 -6 ${SAMPLE_WIDTH} 12`} aria-hidden="true">
            <Sample sample={sample} />
          </svg>
          {text}
        </li>
      ))}
    </ul>
  );
}

/** One entry in each line, from the origin downwards. */
export function DrawnLegend({ entries }: { entries: readonly LegendEntry[] }) {
  return entries.map(({ sample, text }, at) => (
    <g key={sample} transform={`translate(0 ${at * LEGEND_LINE})`}>
      <Sample sample={sample} />
      <text class="mind-map-detail is-legend" x={SAMPLE_WIDTH + 8} y={4} font-size={DETAIL.size}>
        {text}
      </text>
    </g>
  ));
}

function Sample({ sample }: Pick<LegendEntry, "sample">) {
  const line = `M1 0H${SAMPLE_WIDTH - 1}`;
  switch (sample) {
    case "link":
      return (
        <g class="mind-map-link is-mutual">
          <path d={line} stroke-dasharray={LINK_DASHES} />
        </g>
      );
    case "filled":
      return <circle class="mind-map-light" cx={SAMPLE_WIDTH - 6} r={4} />;
    case "hollow":
      return <circle class="mind-map-light is-hollow" cx={SAMPLE_WIDTH - 6} r={4} />;
  }
}
