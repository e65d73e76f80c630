// For the browser's modules, and for tests and tools that run in Node.js.
import js from "@eslint/js";
import globals from "globals";
import browsers from "./browsers.config.mjs";

const SCRIPTS = ["**/*.js", "**/*.mjs"];

export default [
  { ignores: ["**/node_modules/", "**/bin/", "**/obj/", "test-output/"] },
  { ...js.configs.recommended, files: SCRIPTS },
  { files: ["wwwroot/**/*.js"], languageOptions: { globals: { ...globals.browser, ...globals.serviceworker } } },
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
  ...browsers,
];
