// A QR code, drawn in place: a browser does not wait for a picture when it prints.

import { encodeQR } from "qr";

export function QrCode({ text, name }: { text: string; name: string }) {
  const rows = encodeQR(text, "raw", { ecc: "medium", border: 4 });
  const runs = rows.flatMap((row, y) => {
    const line = row.map(Number).join("");
    return [...line.matchAll(/1+/g)].map(
      ({ 0: run, index }) => `M${index} ${y}h${run.length}v1H${index}z`,
    );
  });
  return (
    <svg
      class="guests-qr"
      viewBox={`0 0 ${rows.length} ${rows.length}`}
      role="img"
      aria-label={name}
    >
      <rect width="100%" height="100%" fill="#fff" />
      <path d={runs.join("")} shape-rendering="crispEdges" />
    </svg>
  );
}
