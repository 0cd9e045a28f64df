// Writes `src/api/schema.ts`: the types of the API's routes.
//
// It reads the OpenAPI document from the standard input.
// openapi-typescript 7.13 cannot replace this: it needs the compiler API of TypeScript 5.

import { readFileSync, writeFileSync } from "node:fs";

/** @typedef {Record<string, any>} Json */

/** @type {Json} */
const api = JSON.parse(readFileSync(0, "utf8"));

/** Names of the schemas of what clients send. */
const sent = new Set(
  Object.values(api.paths).flatMap((operations) =>
    Object.values(operations).flatMap(({ requestBody }) =>
      [...JSON.stringify(requestBody ?? {}).matchAll(/schemas\/(\w+)/g)].map(([, name]) => name),
    ),
  ),
);

/**
 * Returns a JSON schema as a type.
 * @param {Json} schema
 * @returns {string}
 */
function typeOf(schema) {
  if (schema.$ref) {
    return schema.$ref.split("/").at(-1);
  }
  if (schema.enum) {
    return schema.enum.map((/** @type {unknown} */ each) => JSON.stringify(each)).join(" | ");
  }
  const choices = schema.anyOf ?? schema.oneOf;
  if (choices) {
    return choices.map(typeOf).join(" | ");
  }
  switch (schema.type) {
    case "array":
      return schema.items ? `(${typeOf(schema.items)})[]` : "unknown[]";
    case "object":
      return schema.properties
        ? fields(schema)
        : `Record<string, ${schema.additionalProperties ? typeOf(schema.additionalProperties) : "unknown"}>`;
    case "integer":
    case "number":
      return "number";
    case "string":
    case "boolean":
    case "null":
      return schema.type;
    default:
      return "unknown";
  }
}

/**
 * Returns an object type. In an answer a field with a default is always there.
 * @param {Json} schema
 */
function fields(schema) {
  const lines = Object.entries(schema.properties).map(([name, kind]) => {
    const isThere =
      schema.required?.includes(name) || ("default" in kind && schema.title && !sent.has(schema.title));
    return ` ${JSON.stringify(name)}${isThere ? "" : "?"}: ${typeOf(kind)};`;
  });
  return `{${lines.join("")} }`;
}

/**
 * Returns the type of what a request or an answer contains.
 * @param {Json | undefined} content
 */
function contentType(content) {
  const [[media, { schema }] = ["", {}]] = Object.entries(content ?? {});
  if (schema && schema.format !== "binary") {
    return typeOf(schema);
  }
  if (media === "") {
    return "undefined";
  }
  return media.startsWith("text/") ? "string" : "Blob";
}

/**
 * Returns a field with the parameters that stand in an operation's path or its query.
 * @param {Json} operation
 * @param {string} place
 */
function parameters(operation, place) {
  /** @type {Json[]} */
  const chosen = operation.parameters.filter((/** @type {Json} */ each) => each.in === place && each.name !== "space");
  const properties = Object.fromEntries(chosen.map(({ name, schema }) => [name, schema]));
  const required = chosen.filter((each) => each.required).map(({ name }) => name);
  return chosen.length === 0 ? "" : `${place}${required.length ? "" : "?"}: ${fields({ properties, required })}; `;
}

/**
 * Returns what a route takes and what it answers.
 * @param {string} name
 * @param {Json} operation
 */
function routeType(name, operation) {
  const content = operation.requestBody?.content;
  const body = content ? `body: ${contentType(content)}; ` : "";
  // Only the personal space has circles.
  const hasSpaces = operation["x-scope"] === "space" && !name.includes(" /v1/circles");
  const space = hasSpaces ? "space: string | null; " : "space?: never; ";
  const answers = Object.entries(operation.responses).filter(([status]) => status !== "default");
  const answer = new Set(answers.map(([, each]) => contentType(each.content)));
  return `  ${JSON.stringify(name)}: {
    given: { ${space}${parameters(operation, "path")}${parameters(operation, "query")}${body}};
    answer: ${[...answer].join(" | ")};
  };`;
}

const schemas = Object.entries(api.components.schemas);
const routes = Object.entries(api.paths).flatMap(([path, operations]) =>
  Object.entries(operations).map(([method, each]) => routeType(`${method.toUpperCase()} ${path}`, each)),
);
const text = `// Written by \`make types\` from the OpenAPI document of the daemon.

${schemas.map(([name, schema]) => `export type ${name} = ${typeOf(schema)};`).join("\n")}

export interface Routes {
${routes.join("\n")}
}
`;
writeFileSync(new URL("src/api/schema.ts", import.meta.url), text);
