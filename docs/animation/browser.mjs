// @ts-check
// Opens the console of a new lab, signed in, for the scripts that take pictures.
import { chromium } from "playwright-core";
import { withLab } from "./lab.mjs";

/**
 * @param {import("playwright-core").BrowserContextOptions} options
 * @param {(page: import("playwright-core").Page, lab: import("./lab.mjs").Lab) => Promise<void>} use
 */
export function withConsole(options, use) {
  return withLab(async (lab) => {
    const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
    try {
      const context = await browser.newContext({ reducedMotion: "reduce", ...options });
      context.setDefaultTimeout(90_000);
      const page = await context.newPage();
      await page.goto(`${lab.address}/admin`);
      await page.getByLabel("Passcode").fill(lab.passcode);
      await page.keyboard.press("Enter");
      await page.getByRole("button", { name: "Start the talk", disabled: false }).waitFor();
      await page.getByText("attendees see the shop").waitFor();
      await use(page, lab);
    } finally {
      await browser.close();
    }
  });
}
