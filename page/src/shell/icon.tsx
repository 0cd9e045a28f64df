// The icons of the sidebar and the tabs.

const PATHS = {
  sidebar: "M3 4h14v12H3zM8 4v12",
  notes: "M3 5h5l2 2h7v9H3z",
  search: "M9 3.5a5.5 5.5 0 1 0 .01 0M13 13l4 4",
  new: "M10 4v12M4 10h12",
  today: "M4 5h12v11H4zM4 9h12M7 3v3M13 3v3",
  graph:
    "M5 12a2 2 0 1 0 .01 0M9 3a2 2 0 1 0 .01 0M15 10a2 2 0 1 0 .01 0M6 12l2-5M10 7l4 3M7 14l6-1",
  circles: "M8 4a5 5 0 1 0 .01 0M12 6a5 5 0 1 0 .01 0",
  activity: "M2 11h4l2-6 4 11 2-5h4",
  changes: "M3 11l2-7h10l2 7v5H3zM3 11h4l1 2h4l1-2h4",
  trash: "M4 6h12M8 6V4h4v2M5 6l1 11h8l1-11",
  help: "M7 7a3 3 0 1 1 4.5 2.6Q10 10.5 10 12M10 16h.01",
  settings: "M3 6h8M15 6h2M3 14h2M9 14h8M13 4a2 2 0 1 0 .01 0M7 12a2 2 0 1 0 .01 0",
};

export type IconName = keyof typeof PATHS;

export function Icon({ name }: { name: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 20 20" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}
