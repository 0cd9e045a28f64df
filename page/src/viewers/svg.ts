// Makes an SVG safe to show. As an image it runs no script and fetches nothing, but as a document it would.
//
// "Open image in new tab" makes it a document, and a `blob:` URL would give that the app's origin and token.
// So its address is a `data:` URL, of an outer SVG in which it is still only an image.

export const SVG = "image/svg+xml";

const PIXELS: Record<string, number> = { px: 1, pt: 4 / 3, mm: 3.78, cm: 37.8, in: 96, em: 16 };

export function dataUrlOf(content: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result as string);
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(content);
  });
}

/** Returns the size in pixels. Browsers disagree about one that has only a `viewBox`. */
export function sizeOfSvg(source: string): [width: number, height: number] {
  const [root = ""] = /<svg\s[^<>]*/.exec(source) ?? [];
  const attribute = (name: string) =>
    new RegExp(`\\s${name}\\s*=\\s*["']([^"']*)`).exec(root)?.[1]?.trim() ?? "";
  const [width, height] = ["width", "height"].map((name) => {
    const [, number, unit = "px"] = /^([\d.]+)([a-z]{2})?$/.exec(attribute(name)) ?? [];
    return Number(number) * (PIXELS[unit] ?? 0);
  });
  const [, , across = 0, down = 0] = attribute("viewBox")
    .split(/[\s,]+/)
    .map(Number);
  const [boxWidth, ratio] = across > 0 && down > 0 ? [across, across / down] : [300, 2];
  const shown = width || (height ? height * ratio : boxWidth);
  return [shown, height || shown / ratio];
}

/** Throws if it is no SVG. */
export async function addressOfSvg(content: Blob): Promise<string> {
  const src = await dataUrlOf(new Blob([content], { type: SVG }));
  await Object.assign(new Image(), { src }).decode();
  const [width, height] = sizeOfSvg(await content.text());
  const size = `width="${width}" height="${height}"`;
  const outer = `<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 ${width} ${height}"><image ${size} href="${src}"/></svg>`;
  return `data:${SVG},${encodeURIComponent(outer)}`;
}
