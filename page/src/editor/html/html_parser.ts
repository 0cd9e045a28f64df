// The HTML parser, which is loaded when a text has a block of HTML.

export { parseFragment } from "parse5";
