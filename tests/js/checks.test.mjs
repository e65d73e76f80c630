// Each check of tests/checks/run.sh must fail when its tool does.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import test from "node:test";

const script = join(import.meta.dirname, "..", "checks", "run.sh");
const skip = process.platform === "win32" && "The checks need Bash.";
const tools = ["dotnet", "node", "npm", "ruff", "mypy", "shellcheck"];

/** Runs a check with stand-ins for all tools, of which one may crash. */
function run(check, crashing) {
  const folder = mkdtempSync(join(tmpdir(), "demoapp-checks-"));
  const bin = join(folder, "bin");
  mkdirSync(bin);
  for (const tool of tools) {
    writeFileSync(join(bin, tool), `#!/bin/sh\nexit ${tool === crashing ? 134 : 0}\n`, { mode: 0o755 });
  }
  const env = { ...process.env, PATH: `${bin}${delimiter}${process.env.PATH}`, DEMOAPP_TOOLS: folder };
  const { status } = spawnSync("bash", [script, check], { env });
  rmSync(folder, { recursive: true });
  return status;
}

for (const [check, tool] of [
  ["csharp", "dotnet"], ["javascript", "node"], ["types", "node"], ["python", "ruff"], ["python", "mypy"], ["scripts", "shellcheck"],
]) {
  test(`the check ${check} fails if ${tool} crashes`, { skip }, () => {
    assert.deepEqual([run(check, null), run(check, tool)], [0, 1]);
  });
}
