// For the browser's modules, and for tests and tools that run in Node.js.
import { readdirSync, readFileSync } from "node:fs";
import js from "@eslint/js";
import globals from "globals";
import browsers from "./browsers.config.mjs";

const SCRIPTS = ["**/*.js", "**/*.mjs"];
const MODULES = new URL("../../wwwroot/js/", import.meta.url);
const TYPE_CHECKED = readdirSync(MODULES, { recursive: true })
  .filter((path) => path.endsWith(".js") && readFileSync(new URL(path, MODULES), "utf8").startsWith("// @ts-check"))
  .map((path) => `wwwroot/js/${path.replaceAll("\\", "/")}`);

export default [
  { ignores: ["**/node_modules/", "**/bin/", "**/obj/", "test-output/"] },
  { ...js.configs.recommended, files: SCRIPTS },
  { files: ["wwwroot/**/*.js"], languageOptions: { globals: { ...globals.browser, ...globals.serviceworker } } },
  { files: ["tests/DemoApp.EndToEnd/Scenes/*.js"], languageOptions: { globals: globals.browser } },
  { files: ["**/*.mjs", "bench/**", "supply/**"], languageOptions: { globals: globals.node } },
  {
    files: SCRIPTS,
    rules: {
      eqeqeq: "error",
      "no-var": "error",
      "prefer-const": ["error", { destructuring: "all" }],
      "no-unused-vars": ["error", { argsIgnorePattern: "^_" }],
    },
  },
  { files: TYPE_CHECKED, rules: { "no-nested-ternary": "error" } },
  ...browsers,
];
