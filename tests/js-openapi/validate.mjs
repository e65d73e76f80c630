// @ts-check
// Validates a running DemoApp's responses and feed against its OpenAPI document with ajv, which applies "nullable" as OpenAPI 3.0.3
// defines it. OpenApiDocumentTests.cs runs it. Usage: node tests/js-openapi/validate.mjs URL PASSCODE
import assert from "node:assert/strict";
import { Ajv } from "ajv";

const document = await get("/swagger/v1/swagger.json");
// The document has keywords and formats that only OpenAPI knows.
const ajv = new Ajv({ strict: false, validateFormats: false, inlineRefs: false }).addSchema({ components: document.components }, "api");
/** @type {string[]} */
const errors = [];
const checked = { responses: 0, nullableFields: 0 };

for (const [path, calls] of Object.entries(document.paths)) {
  const schema = calls.get?.responses[200]?.content?.["application/json"]?.schema;
  // The calls with an id return the same schemas as the lists. Only a team's lab has a progress.
  if (!schema || path.includes("{id}") || path === "/api/v1/progress") continue;
  check(path, schema, await get(path.replace(/\{\w+\}/, "demo-clustera"), calls.get.security ? process.argv[3] : undefined));
  checked.responses++;
}

for (const [name, schema] of Object.entries(document.components.schemas)) {
  for (const [field, property] of Object.entries(schema.properties ?? {})) {
    if (!property.nullable) continue;
    check(`${name}.${field}: null`, property, null);
    checked.nullableFields++;
  }
}

const stream = document.paths["/api/v1/live/stream"].get.responses[200].content["text/event-stream"].schema;
const events = await (await fetch(new URL("/api/v1/live/stream?limit=2", process.argv[2]))).text();
const messages = events.split("\n").filter((line) => line.startsWith("data:")).map((line) => JSON.parse(line.slice("data:".length)));
assert.equal(messages.length, 2);
for (const message of messages) check(`the stream's ${message.kind}`, stream, message);

const request = { $ref: "#/components/schemas/OperationRequest" };
for (const duration of [120, "2m", null]) {
  check(`a request with the duration ${duration}`, request, { kind: "story", pause: duration, timeLimit: duration });
}

assert.deepEqual(errors, []);
assert.ok(checked.responses > 0 && checked.nullableFields > 0, JSON.stringify(checked));

/**
 * @param {string} place
 * @param {object} schema A part of the document.
 * @param {unknown} value
 */
function check(place, schema, value) {
  const standalone = JSON.parse(JSON.stringify(schema).replaceAll('"#/components/', '"api#/components/'));
  if (!ajv.validate(standalone, value)) errors.push(`${place}: ${ajv.errorsText()}`);
}

/**
 * @param {string} path
 * @param {string} [passcode]
 * @returns {Promise<any>}
 */
async function get(path, passcode) {
  const response = await fetch(new URL(path, process.argv[2]), { headers: passcode ? { Authorization: `Bearer ${passcode}` } : {} });
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}
