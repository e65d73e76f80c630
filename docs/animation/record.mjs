// @ts-check
// Breaks, fails over and repairs a cluster from the console, and records that as the README's animation.
import { writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import sharp from "sharp";
import { withConsole } from "./browser.mjs";
import { repositoryPath } from "./lab.mjs";

const OUTPUT = repositoryPath("docs/pictures/story.gif");
const MAX_BYTES = 1_000_000, MAX_FRAMES = 300;
/** A frame is taken every CAPTURE_MS and shown for FRAME_MS, so the animation runs faster than the lab. */
const CAPTURE_MS = 1000, FRAME_MS = 300;

await withConsole({ viewport: { width: 1440, height: 900 }, deviceScaleFactor: 0.75 }, async (page) => {
  /** @type {{ image: Buffer, delay: number }[]} */
  const frames = [];

  /** @param {number} delay */
  async function capture(delay) {
    if (frames.length >= MAX_FRAMES) throw new Error(`The outage is stuck at: ${await page.locator("#caption").innerText()}`);
    const due = sleep(CAPTURE_MS);
    frames.push({ image: await page.screenshot(), delay });
    await due;
  }

  /** Records until the console shows the words, and then holds a frame for reading. @param {string} words @param {number} seconds */
  async function until(words, seconds) {
    while (!(await page.getByText(words).first().isVisible())) await capture(FRAME_MS);
    for (let i = 0; i < 3; i++) await capture(FRAME_MS);
    await capture(seconds * 1000);
  }

  /** Shows which button is pressed, because a screenshot has no pointer. @param {string} name */
  async function press(name) {
    const button = page.locator(".guide-action").getByRole("button", { name });
    await button.focus();
    await page.keyboard.press("Shift");
    await capture(1200);
    await page.keyboard.press("Enter");
  }

  await page.frameLocator("iframe").getByRole("button", { name: "Add Majority Mug" }).press("Enter");
  await sleep(CAPTURE_MS);
  await capture(1500);
  await press("Break");
  await until("lost all 3 Redis pods", 2);
  await until("Try a plain client", 2.5);
  await press("Fail over");
  await until("The shop is back", 2.5);
  await press("Repair");
  await until("shop downtime", 4);

  const gif = await sharp(frames.map(({ image }) => image), { join: { animated: true } })
    .gif({ delay: frames.map(({ delay }) => delay), colours: 64, dither: 0, interFrameMaxError: 2, interPaletteMaxError: 0 }).toBuffer();
  if (gif.length > MAX_BYTES) throw new Error(`The animation has ${gif.length} bytes; the limit is ${MAX_BYTES}.`);
  await writeFile(OUTPUT, gif);
  console.log(`${OUTPUT}: ${frames.length} frames, ${gif.length} bytes`);
});
