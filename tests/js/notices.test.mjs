// The licences in a release archive: every part has a text, and every package is the locked one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { licenceIndex, publishedPackages } from "../../supply/notices.mjs";

const libraries = { "DemoApp/0.3.0": { type: "project" }, "A/1.0.0": { type: "package" }, "runtimepack.Runtime/10.0.1": { type: "runtimepack" } };
const withText = { name: "A", version: "1.0.0", licence: "MIT", copyright: "Ann", files: ["LICENSE"] };
const withoutText = { name: "B", version: "2.0.0", licence: "MIT", copyright: "Bob", files: ["THIRD-PARTY-NOTICES.TXT"] };

test("the parts are the runtime and the packages, without DemoApp's own projects", () => {
  const parts = publishedPackages(libraries, [{ name: "A", version: "1.0.0" }]);
  assert.deepEqual(parts, [{ name: "Runtime", version: "10.0.1" }, { name: "A", version: "1.0.0" }]);
});

test("a package in another version than the locked one stops the release", () => {
  assert.throws(() => publishedPackages(libraries, [{ name: "A", version: "1.0.1" }]), /A 1\.0\.0 was published/);
});

test("a part without a licence file keeps its copyright and refers to the same terms", () => {
  const rows = licenceIndex([withText, withoutText]).trimEnd().split("\n").slice(-2);
  assert.deepEqual(rows, ["| A | 1.0.0 | MIT | Ann | A/LICENSE |", "| B | 2.0.0 | MIT | Bob | the terms of A/LICENSE, B/THIRD-PARTY-NOTICES.TXT |"]);
});

test("a part whose licence has no text stops the release", () => {
  assert.throws(() => licenceIndex([withText, { ...withoutText, licence: "Apache-2.0" }]), /B has no licence file/);
  assert.throws(() => licenceIndex([{ ...withText, licence: null }, { ...withoutText, licence: null }]), /B has no licence file/);
});
