// Where the opinion groups and a voter stand in the picture. It needs only the report's counts.

import type { Stance, StanceCount, TextResult } from "../api/schema.ts";

export type OwnVotes = Readonly<Partial<Record<string, Stance | null>>>;
type Row = Pick<TextResult, "id" | "groups">;

export interface GroupPoint {
  x: number;
  y: number;
}

const LEAST_VOTES = 7;
const STEPS = 100;
const NEAREST = 0.55; // of the largest distance, so that labels do not hide each other

function chanceFor(
  { affirm, dissent }: StanceCount = { affirm: 0, dissent: 0, passed: 0 },
): number {
  return (affirm + 1) / (affirm + dissent + 2);
}

/** Returns points about 1 apart at most; groups that vote alike are near (stress majorization). */
export function groupPoints(count: number, texts: readonly Row[]): GroupPoint[] {
  const groups = [...Array(count).keys()];
  const distance = (one: number, other: number) =>
    Math.sqrt(
      texts.reduce(
        (sum, row) => sum + (chanceFor(row.groups[one]) - chanceFor(row.groups[other])) ** 2,
        0,
      ),
    );
  const distances = groups.map((one) => groups.map((other) => distance(one, other)));
  const largest = Math.max(...distances.flat()) || 1;
  let points = groups.map((at) => ({
    x: -Math.cos((2 * Math.PI * at) / count),
    y: Math.sin((2 * Math.PI * at) / count),
  }));
  for (let step = 0; step < STEPS; step++) {
    points = points.map((own, at, all) => {
      const moved = { x: 0, y: 0 };
      for (const [other, { x, y }] of all.entries()) {
        const wanted = Math.max(NEAREST, (distances[at]?.[other] ?? 0) / largest);
        const factor = wanted / (Math.hypot(own.x - x, own.y - y) || 1) / count;
        moved.x += factor * (own.x - x);
        moved.y += factor * (own.y - y);
      }
      return moved;
    });
  }
  return points;
}

/** Returns how likely a voter belongs to each group, or null if they have too few votes. */
export function ownShares(
  sizes: readonly number[],
  texts: readonly Row[],
  own: OwnVotes,
): number[] | null {
  const voted = texts.filter(({ id }) => own[id]);
  const decided = voted.filter(({ id }) => own[id] !== "pass");
  if (voted.length < LEAST_VOTES || decided.length === 0) {
    return null;
  }
  const fits = sizes.map((size, at) =>
    decided.reduce((sum, { id, groups }) => {
      const chance = chanceFor(groups[at]);
      return sum + Math.log(own[id] === "affirm" ? chance : 1 - chance);
    }, Math.log(size)),
  );
  const weights = fits.map((each) => Math.exp(each - Math.max(...fits)));
  const total = weights.reduce((sum, each) => sum + each);
  return weights.map((each) => each / total);
}
