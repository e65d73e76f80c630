// @ts-check
// Gives the talk at its real pace, and draws the manual's pictures in each theme.
import { setTimeout as sleep } from "node:timers/promises";
import sharp from "sharp";
import { withConsole } from "./browser.mjs";
import { endedRun, repositoryPath } from "./lab.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** A picture is taken this long after a change, so that the bands and the attendees show it too. */
const SETTLE_MS = 4000;
/** @type {Map<string, Buffer>} */
const pictures = new Map();

/** @param {Page} page @param {string} name */
async function capturePage(page, name) {
  for (const colorScheme of /** @type {const} */ (["dark", "light"])) {
    await page.emulateMedia({ colorScheme });
    pictures.set(`${name}-${colorScheme}`, await page.screenshot());
  }
}

/** @param {Page} stage @param {string} name @param {string[]} themes The themes to keep. */
async function captureStage(stage, name, themes = ["dark", "light"]) {
  for (const theme of ["dark", "contrast", "light"]) {
    await stage.keyboard.press("t");
    if (themes.includes(theme)) pictures.set(`${name}-${theme}`, await stage.screenshot());
  }
}

await withConsole({ viewport: { width: 1440, height: 900 } }, async (page, lab) => {
  /** @param {string} path @param {number} width @param {number} height */
  async function open(path, width, height) {
    const other = await page.context().newPage();
    await other.setViewportSize({ width, height });
    await other.goto(lab.address + path);
    return other;
  }

  /** Skips the slides. @param {string} outcome */
  async function startNextAct(outcome) {
    await page.getByText("Press forward").waitFor();
    await page.getByRole("button", { name: "Next act" }).click();
    await page.getByText(outcome).first().waitFor();
    await sleep(SETTLE_MS);
  }

  await capturePage(page, "1-start-console");
  await page.getByRole("button", { name: "Start the talk" }).click();
  const stage = await open("/stage", 1920, 1080), phone = await open("/", 390, 844);
  await phone.getByRole("button", { name: "Add Majority Mug" }).click();

  await startNextAct("lost all 3 Redis pods");
  await capturePage(page, "2-break-console");
  await capturePage(phone, "2-break-attendee");
  await page.getByText("to show the library").waitFor();
  await captureStage(stage, "3-watch-stage", ["dark", "contrast", "light"]);
  const narrow = await open("/admin", 683, 640);
  await narrow.getByText("to show the library").waitFor();
  await sleep(SETTLE_MS);
  await capturePage(narrow, "3-watch-narrow");
  await narrow.close();
  await startNextAct("to show the kept connections");
  await captureStage(stage, "4-federate-stage");
  await capturePage(phone, "4-federate-attendee");
  await startNextAct("for the takeaways");
  await page.keyboard.press("PageDown");
  await page.getByText("to start Lose one pod").waitFor();
  await endedRun(lab);
  await sleep(SETTLE_MS);
  await capturePage(page, "6-ending-console");
  await captureStage(stage, "6-closing-stage");

  await capturePage(await open(`/report/${await endedRun(lab)}`, 1440, 900), "7-report");
  const replay = await open("/replay", 1440, 900);
  await replay.getByText("200 OK").first().waitFor();
  await replay.keyboard.press("PageDown");
  await replay.keyboard.press("PageDown");
  await captureStage(replay, "7-replay");
});

for (const [name, image] of pictures) {
  await sharp(image).png({ palette: true, colours: 128, dither: 0 }).toFile(repositoryPath(`docs/pictures/${name}.png`));
}
