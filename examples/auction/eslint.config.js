// @ts-check
// ESLint checks all scripts of the page. tsc checks those that begin with "// @ts-check".

import js from "@eslint/js";
import globals from "globals";

export default [
  { ignores: ["target"] },
  js.configs.recommended,
  { languageOptions: { globals: globals.browser }, rules: { "no-unused-vars": ["error", { argsIgnorePattern: "^_" }] } },
];
