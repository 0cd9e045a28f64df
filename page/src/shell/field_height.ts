// Lets a text area grow with its text where CSS cannot: Safari before 26.2 has no `field-sizing`.

export function fitHeight(area: HTMLTextAreaElement | null): void {
  if (area !== null && !CSS.supports("field-sizing", "content")) {
    area.style.height = "auto";
    area.style.height = `${area.scrollHeight}px`;
  }
}
