// @ts-check
// Records the story that /replay plays for somebody who has had no outage. It needs no npm package.
import { mkdir, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { endedRun, repositoryPath, withLab } from "./lab.mjs";

const OUTPUT = repositoryPath("wwwroot/recordings/story.json");

await withLab(async (lab) => {
  const headers = { Authorization: `Bearer ${lab.passcode}`, "Content-Type": "application/json" };
  const response = await fetch(`${lab.address}/api/v1/operations`, { method: "POST", headers, body: JSON.stringify({ kind: "story" }) });
  if (!response.ok) throw new Error(`The story was refused: ${await response.text()}`);
  const report = await fetch(`${lab.address}/api/v1/reports/${await endedRun(lab)}?format=json`);
  await mkdir(dirname(OUTPUT), { recursive: true });
  await writeFile(OUTPUT, `${await report.text()}\n`);
  console.log(OUTPUT);
});
