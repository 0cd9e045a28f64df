// The leanings of a report: a picture, and the posts that set each apart.

import type { OpinionGroup, TextResult } from "../api/schema.ts";
import { groupPoints, type OwnVotes, ownShares } from "./group_layout.ts";
import { groupName, type ReportWords } from "./report_parts.tsx";

// Two of the smallest circles still overlap at the largest distance: real votes show no camps.
const SCALE = 130;
const RADIUS = 105;
const LEAST_RADIUS = 75;

interface GroupsProps {
  groups: readonly OpinionGroup[];
  texts: readonly TextResult[];
  /** Absent on paper and in a saved file, which others read. */
  own: OwnVotes | undefined;
  words: ReportWords;
}

export function OpinionGroups({ groups, texts, own, words }: GroupsProps) {
  const sizes = groups.map(({ people }) => people);
  const shares = own ? ownShares(sizes, texts, own) : null;
  return (
    <section>
      <h2 class="kind">{words.groups}</h2>
      <p class="faint">{words.groupsMean(groups.length)}</p>
      <Picture sizes={sizes} texts={texts} shares={shares} words={words} />
      {own && (
        <p class="opinion-own">
          {shares
            ? words.ownGroup(groupName(shares.indexOf(Math.max(...shares))))
            : words.noOwnGroup}
        </p>
      )}
      <div class="opinion-lists">
        {groups.map(({ people, distinctive }, at) => (
          <div key={at}>
            <h3>{words.groupOf(groupName(at), people)}</h3>
            <ul class="circle-said-by">
              {distinctive.map((id) => {
                const row = texts.find((each) => each.id === id);
                const votes = row?.groups[at];
                return (
                  votes && (
                    <li key={id}>
                      <q dir="auto">{row.text}</q>
                      <small>
                        <strong class="opinion-divided">
                          {votes.affirm > votes.dissent ? words.agrees : words.disagrees}
                        </strong>{" "}
                        {words.votes(votes)}
                      </small>
                    </li>
                  )
                );
              })}
            </ul>
          </div>
        ))}
      </div>
    </section>
  );
}

interface PictureProps extends Pick<GroupsProps, "texts" | "words"> {
  sizes: number[];
  shares: number[] | null;
}

function Picture({ sizes, texts, shares, words }: PictureProps) {
  const circles = groupPoints(sizes.length, texts).map(({ x, y }, at) => ({
    x: x * SCALE,
    y: y * SCALE,
    r: Math.max(LEAST_RADIUS, RADIUS * Math.sqrt((sizes[at] ?? 0) / Math.max(...sizes))),
  }));
  const range = (axis: "x" | "y") => {
    const start = Math.min(...circles.map((each) => each[axis])) - RADIUS - 4;
    return [start, Math.max(...circles.map((each) => each[axis])) + RADIUS + 4 - start];
  };
  const [[left, width], [top, height]] = [range("x"), range("y")];
  const mean = (axis: "x" | "y") =>
    circles.reduce((sum, each, at) => sum + each[axis] * (shares?.[at] ?? 0), 0);
  return (
    <svg
      class="opinion-picture"
      viewBox={`${left} ${top} ${width} ${height}`}
      role="img"
      aria-label={words.groups}
    >
      {circles.map(({ x, y, r }, at) => (
        <g key={at} transform={`translate(${x} ${y})`}>
          <circle r={r} />
          <text y={4}>{`${groupName(at)}: ${sizes[at]}`}</text>
        </g>
      ))}
      {shares && (
        <g class="opinion-own" transform={`translate(${mean("x")} ${mean("y") + 16})`}>
          <circle r={5} />
          <text y={20}>{words.you}</text>
        </g>
      )}
    </svg>
  );
}
