// The parts list: the same lock files give the same bytes, and each part says what it is.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { test } from "node:test";
import { bom, licenceTable } from "../../supply/sbom.mjs";

const PROJECTS = ["DemoApp", "DemoApp.Lab", "DemoApp.Lab.KubeApi", "DemoApp.Lab.Database"];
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

test("the image's restore has every file of ours that a project file imports", () => {
  const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
  const restored = read("Dockerfile").split("RUN dotnet restore")[0];
  const imports = PROJECTS.flatMap((project) =>
    [...read(`src/${project}/${project}.csproj`).matchAll(/<Import Project="([^"]+)"(?! Sdk=)/g)].map(([, file]) => posix.join("src", project, file)));
  assert.ok(imports.length > 1);
  assert.deepEqual(imports.filter((file) => !restored.includes(file)), []);
});

test("the image has the versions that are tested", () => {
  const locked = (path) => JSON.parse(readFileSync(new URL(`../../${path}`, import.meta.url), "utf8")).dependencies;
  for (const project of PROJECTS) {
    const tested = locked(`src/${project}/packages.lock.json`)["net10.0"];
    for (const machine of ["linux-x64", "linux-arm64"]) {
      const packages = Object.values(locked(`supply/locks/${project}.${machine}.json`)).flatMap((part) => Object.entries(part));
      assert.ok(packages.length >= Object.keys(tested).length);
      const others = packages.filter(([name, { resolved }]) => tested[name] && tested[name].resolved !== resolved).map(([name]) => name);
      assert.deepEqual(others, [], `${project}.${machine}`);
    }
  }
});
