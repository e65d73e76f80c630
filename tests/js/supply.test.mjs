// The parts list: the same lock files give the same bytes, and each part says what it is.
import assert from "node:assert/strict";
import { test } from "node:test";
import { bom, licenceTable } from "../../supply/sbom.mjs";

const parts = [
  { name: "A", version: "1.0.0", purl: "pkg:nuget/A@1.0.0", sha512: "00", licence: "MIT", licenceUrl: null, needs: ["pkg:nuget/B@2.0.0"] },
  { name: "B", version: "2.0.0", purl: "pkg:nuget/B@2.0.0", sha512: "01", licence: "MIT OR Apache-2.0", licenceUrl: null, needs: [] },
  { name: "C", version: "3.0.0", purl: "pkg:npm/C@3.0.0", sha512: "02", licence: null, licenceUrl: "https://example.org/licence", needs: [] },
];

test("the application depends on what nothing else brings", () => {
  const { dependencies } = bom("0.1.0", parts);
  assert.deepEqual(dependencies[0], { ref: "pkg:generic/demoapp@0.1.0", dependsOn: ["pkg:nuget/A@1.0.0", "pkg:npm/C@3.0.0"] });
});

test("a licence is an id, an expression, or the address of its text", () => {
  const told = bom("0.1.0", parts).components.map((one) => one.licenses);
  assert.deepEqual(told, [[{ license: { id: "MIT" } }], [{ expression: "MIT OR Apache-2.0" }], [{ license: { name: "https://example.org/licence" } }]]);
  assert.match(licenceTable(parts), /\| C \| 3\.0\.0 \| https:\/\/example\.org\/licence \|/);
});

test("the same parts give the same bytes, others another number", () => {
  assert.equal(JSON.stringify(bom("0.1.0", parts)), JSON.stringify(bom("0.1.0", parts)));
  assert.notEqual(bom("0.1.0", parts).serialNumber, bom("0.2.0", parts).serialNumber);
  assert.match(bom("0.1.0", parts).serialNumber, /^urn:uuid:[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/);
});
