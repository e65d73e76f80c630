// Holds wwwroot to the oldest browsers of docs/limits.md. The plugins for browser APIs and for CSS use MDN's compatibility data.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { posix } from "node:path";
import css from "@eslint/css";
import compat from "eslint-plugin-compat";
import es from "eslint-plugin-es-x";

const mdn = createRequire(import.meta.url)("@mdn/browser-compat-data");

const ATTENDEE_ENTRIES = ["js/shop/shop.js", "js/shop/failure.js", "js/shop/away-page.js", "js/shared/live-worker.js", "service-worker.js"];
const ATTENDEE_SCRIPTS = [...withImports(ATTENDEE_ENTRIES.map((path) => `wwwroot/${path}`))];
const ATTENDEE_STYLES = ["tokens", "base", "shop", "failure", "away", "room-card"].map((name) => `wwwroot/css/${name}.css`);

/** A shared module counts as the attendees' as soon as one of their pages imports it. */
function withImports(paths, found = new Set()) {
  for (const path of paths.filter((candidate) => !found.has(candidate))) {
    found.add(path);
    const imports = readFileSync(new URL(`../../${path}`, import.meta.url), "utf8").matchAll(/^import [^;]*?["'](\.[^"']+)["'];/gm);
    withImports(Array.from(imports, ([, name]) => posix.join(path, "..", name)), found);
  }
  return found;
}

/** eslint-plugin-compat misses static methods, such as AbortSignal.timeout. */
function newerStatics(browsers) {
  const lacks = (support, browser) => {
    const [name, version] = browser.replace("ios_saf", "safari_ios").split(" ");
    return ![support[name]].flat().some(({ version_added: added, flags }) => !flags && parseFloat(added) <= parseFloat(version));
  };
  return Object.entries(mdn.api).flatMap(([object, members]) => Object.entries(members)
    .filter(([name, member]) => name.endsWith("_static") && browsers.some((browser) => lacks(member.__compat.support, browser)))
    .map(([name]) => ({ object, property: name.replace("_static", ""), message: `It is not in all of ${browsers.join(", ")}.` })));
}

function scripts(files, browsers, edition, rules = {}) {
  // Without types, "aggressive" takes every use of a name such as findLast for the standard method. These names are too common for that.
  const isAmbiguous = (rule) => /no-iterator-prototype-|-prototype-at$/.test(rule);
  const editionRules = Object.entries(es.configs[`flat/restrict-to-${edition}`].rules).filter(([rule]) => !isAmbiguous(rule));
  return {
    files,
    plugins: { compat, "es-x": es },
    // The code tests for the "polyfills" before it uses them.
    settings: { browsers, lintAllEsApis: true, polyfills: ["trustedTypes", "SharedWorker"], "es-x": { aggressive: true } },
    rules: {
      "compat/compat": "error",
      "no-restricted-properties": ["error", ...newerStatics(browsers)],
      ...Object.fromEntries(editionRules),
      ...rules,
    },
  };
}

function styles(files, available) {
  return { files, language: "css/css", plugins: { css }, rules: { "css/use-baseline": ["error", { available, ...ALLOWED_CSS }] } };
}

/** Baseline knows only years. The oldest browsers either have these features, or show a usable page without them. */
const ALLOWED_CSS = {
  allowAtRules: ["page"],
  allowFunctions: ["color-mix"],
  allowProperties: [
    "accent-color", "color-scheme", "forced-color-adjust", "inset", "margin-inline", "outline", "overflow-anchor", "padding-block",
    "padding-inline", "paint-order", "print-color-adjust", "scroll-behavior", "scroll-margin-top", "scroll-padding-bottom",
    "scroll-padding-top", "scrollbar-width", "text-size-adjust", "text-wrap",
  ],
  allowPropertyValues: {
    "align-content": ["safe"], "align-self": ["start"], "break-after": ["avoid"], height: ["fit-content"], "overflow-wrap": ["anywhere"],
  },
  allowSelectors: ["backdrop", "focus-visible", "is", "popover-open"],
  allowUnits: ["dvh"],
};

export default [
  scripts(["wwwroot/**/*.js"], ["chrome 120", "firefox 128", "safari 17.4"], "es2023"),
  scripts(ATTENDEE_SCRIPTS, ["chrome 90", "ios_saf 15"], "es2021", {
    "es-x/no-regexp-lookbehind-assertions": "error",
    "no-restricted-syntax": ["error", { selector: "CallExpression[callee.property.name='at']", message: "at() needs iOS 15.4." }],
  }),
  styles(["wwwroot/css/*.css"], 2023),
  styles(ATTENDEE_STYLES, 2020),
];
