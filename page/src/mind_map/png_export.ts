// Draws an SVG file as a PNG.

/** What Safari on a phone can draw. */
const MOST_PIXELS = 16_000_000;
const LONGEST_SIDE = 16_000;
const SCALES = { best: 2, legible: 0.6 };

/** Returns null if it is too large to stay legible. */
export async function pngOf(svg: string): Promise<Blob | null> {
  // From a `blob:` address, a picture with a formula could not be read back.
  const picture = Object.assign(new Image(), {
    src: `data:image/svg+xml,${encodeURIComponent(svg)}`,
  });
  await picture.decode();
  const { width, height } = picture;
  const scale = Math.min(
    SCALES.best,
    Math.sqrt(MOST_PIXELS / (width * height)),
    LONGEST_SIDE / Math.max(width, height),
  );
  if (scale < SCALES.legible) {
    return null;
  }
  const canvas = Object.assign(document.createElement("canvas"), {
    width: scale * width,
    height: scale * height,
  });
  canvas.getContext("2d")?.drawImage(picture, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve) => canvas.toBlob(resolve));
}
