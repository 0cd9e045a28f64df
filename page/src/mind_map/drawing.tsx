// Draws a laid-out tree as SVG, for the screen and for export.

import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import type { Box } from "../land/view.ts";
import { branchPath, crossLink, FOLD_OFFSET, LONGEST_LINK_LABEL, round } from "./curves.ts";
import { type Layout, overlaps, type Placed } from "./layout.ts";
import { LINK_DASHES } from "./legend.tsx";
import { SegmentShape } from "./rich_label.tsx";
import { DETAIL, PADDING, SIGN_WIDTH } from "./sizes.ts";
import type { CrossLink, Row, Tree } from "./tree.ts";
import type { Line } from "./wrapping.ts";

const MOST_COUNTED = 99;
/** So many are in `labels.css`. */
const COLOURS = 7;

interface DrawingProps {
  layout: Layout;
  tree: Tree;
  /** What lies outside is left out. */
  within: Box;
  /** `far` draws bars in place of labels that are too small to read. */
  mode: "near" | "far" | "export";
  selected?: string;
  attributesOf?: (row: Row) => object;
}

export function Drawing({ layout, tree, within, mode, selected, attributesOf }: DrawingProps) {
  const shown: Placed[] = [];
  const { links, isColoured } = tree;
  const colourOf = ({ parent, branch }: Placed) =>
    isColoured && parent ? `mind-map-coloured mind-map-colour-${branch % COLOURS}` : "";
  const branches: Record<string, string> = {};
  for (const each of layout.topics.values()) {
    if (overlaps(each, within) || each.row.topic.key === selected) {
      shown.push(each);
    }
    if (each.parent !== null && crosses(each, each.parent, within)) {
      const path = branchPath(each.parent, each);
      branches[colourOf(each)] = (branches[colourOf(each)] ?? "") + path;
    }
  }
  const isDetailed = ({ row }: Placed) =>
    mode !== "far" || row.depth === 0 || row.topic.key === selected;
  return (
    <>
      {Object.entries(branches).map(([colour, path]) => (
        <g key={colour} class={colour}>
          <path class="mind-map-branches" d={path} />
        </g>
      ))}
      <CrossLinks layout={layout} links={links} within={within} selected={selected} />
      {mode === "far" && <path class="mind-map-bars" d={shown.map(barPath).join("")} />}
      {shown.filter(isDetailed).map((each) => (
        <g
          key={each.row.topic.key}
          class={`mind-map-topic ${colourOf(each)}`}
          transform={`translate(${round(each.left)} ${round(each.top)})`}
          {...attributesOf?.(each.row)}
        >
          <TopicShape placed={each} isExport={mode === "export"} />
        </g>
      ))}
    </>
  );
}

/** Returns where the label of a topic begins, from its left edge. */
export function labelStart({ side, size, row }: Placed): number {
  const sign = row.topic.hasText ? SIGN_WIDTH : 0;
  return size.padding + (side === "right" ? PADDING.inner : PADDING.outer + sign);
}

/** A new layout moves most topics, and changes few. */
function TopicShape({ placed, isExport }: { placed: Placed; isExport: boolean }) {
  const { row, size, side } = placed;
  return useMemo(() => shapeOf(placed, isExport), [row.topic, row.isFolded, size, side, isExport]);
}

function shapeOf(placed: Placed, isExport: boolean) {
  const { row, size, side } = placed;
  const { light, hasText, isHollow, children } = row.topic;
  const { width, height, padding, lines, lineHeight } = size;
  const fromInner = (x: number) => (side === "right" ? x : width - x);
  const top = padding + PADDING.vertical;
  const text = (line: Line, middle: number, className: string, fontSize: number) => (
    // Centred, because the start of a right-to-left line is at its other end.
    <text
      key={middle}
      class={className}
      x={round(fromInner(padding + PADDING.inner + line.width / 2))}
      y={round(middle + 0.26 * fontSize)}
      font-size={fontSize}
      // The program that opens a file may lack our fonts.
      {...(isExport && { textLength: round(line.width), lengthAdjust: "spacingAndGlyphs" })}
    >
      {line.text}
    </text>
  );
  const [lightX, middle] = [fromInner(padding + PADDING.inner / 2), height / 2];
  const signX = fromInner(width - padding - PADDING.outer - 4) - 4.5;
  let detailsTop = top;
  const label = lines.map((line) => {
    const { height = lineHeight, segments } = line;
    const left = fromInner(padding + PADDING.inner + line.width / 2) - line.width / 2;
    const place = { left, middle: detailsTop + height / 2, fontSize: size.fontSize, isExport };
    detailsTop += height;
    return (
      segments?.map((each) => <SegmentShape key={each.x} segment={each} {...place} />) ??
      text(line, place.middle, "mind-map-label", size.fontSize)
    );
  });
  return (
    <>
      <rect
        class={row.depth === 0 ? "mind-map-box mind-map-root" : "mind-map-box"}
        data-side={side}
        width={width}
        height={height}
        rx={row.depth === 0 ? 14 : 7}
      />
      {!isHollow && (
        <circle class="mind-map-halo" cx={lightX} cy={middle} r={round(3 + 8 * light)} />
      )}
      <circle
        class={isHollow ? "mind-map-light is-hollow" : "mind-map-light"}
        cx={lightX}
        cy={middle}
        r={round(1.8 + 3.2 * light)}
        fill-opacity={round(Math.min(0.45 + 1.5 * light, 1))}
      />
      <g fill-opacity={round(Math.min(0.78 + light, 1))}>{label}</g>
      <Unspoken>
        {size.details.map((line, at) =>
          text(line, detailsTop + (at + 0.4) * DETAIL.line, "mind-map-detail", DETAIL.size),
        )}
        {hasText && <path class="mind-map-sign" d={`M${signX} ${middle - 4}h9m-9 4h9m-9 4h6`} />}
        {!isExport && row.depth > 0 && children.length > 0 && (
          <FoldButton x={fromInner(width + FOLD_OFFSET)} y={middle} row={row} />
        )}
      </Unspoken>
    </>
  );
}

function FoldButton({ x, y, row: { isFolded, topic } }: { x: number; y: number; row: Row }) {
  const count = topic.children.length;
  return (
    <g class="mind-map-fold" data-fold transform={`translate(${x} ${y})`}>
      <circle class="mind-map-reach" r={14} />
      <circle r={isFolded ? 9 : 3.5} />
      {isFolded && <text y={3.5}>{count > MOST_COUNTED ? "+" : count}</text>}
    </g>
  );
}

/** Whether the line between two topics may pass through a box, by their heights. */
function crosses(one: Box, other: Box, { top, bottom }: Box): boolean {
  return Math.min(one.top, other.top) < bottom && Math.max(one.bottom, other.bottom) > top;
}

function barPath({ left, top, size }: Placed): string {
  return `M${round(left)} ${round(top + 6)}h${size.width}v${size.height - 12}h${-size.width}z`;
}

type CrossLinksProps = Pick<DrawingProps, "layout" | "within"> & {
  links: readonly CrossLink[];
  selected: string | undefined;
};

/** A link is drawn if neither end is folded away, and one of them is near. */
function CrossLinks({ layout, links, within, selected }: CrossLinksProps) {
  const drawn = links.flatMap(({ from, to, label, isMutual }, index) => {
    const [start, end] = [layout.topics.get(from), layout.topics.get(to)];
    if (!start || !end || start === end || !(overlaps(start, within) || overlaps(end, within))) {
      return [];
    }
    const { path, head, x, y } = crossLink(layout, start, end);
    const isSelected = from === selected || to === selected;
    const classes = ["mind-map-link", isMutual && "is-mutual", isSelected && "is-selected"];
    return (
      <g key={index} class={classes.filter(Boolean).join(" ")}>
        <path d={path} stroke-dasharray={LINK_DASHES} />
        {!isMutual && <path d={head} />}
        {label && (
          <text class="mind-map-detail" x={x} y={y + 4} font-size={DETAIL.size}>
            {[...label.replace(/\p{Cc}/gu, " ")].slice(0, LONGEST_LINK_LABEL).join("")}
          </text>
        )}
      </g>
    );
  });
  return <Unspoken>{drawn}</Unspoken>;
}

/** Screen readers get the same from an item's attributes, or from the panel. */
function Unspoken({ children }: { children: ComponentChildren }) {
  // biome-ignore lint/a11y/noAriaHiddenOnFocusable: a group in SVG takes no focus
  return <g aria-hidden="true">{children}</g>;
}
