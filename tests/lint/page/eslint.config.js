// SPDX-License-Identifier: LGPL-2.1-or-later
import js from "@eslint/js";
import stylistic from "@stylistic/eslint-plugin";
import globals from "globals";

export default [
    js.configs.recommended,
    {
        // Browsers load the page as it is, and a syntax that one of them lacks would break all of it.
        languageOptions: { ecmaVersion: 2022, globals: { ...globals.browser, cockpit: "readonly" } },
        linterOptions: { reportUnusedDisableDirectives: "error" },
        plugins: { "@stylistic": stylistic },
        rules: {
            "@stylistic/max-len": ["error", 120],
            "@stylistic/no-extra-semi": "error",
            "@stylistic/no-mixed-spaces-and-tabs": "error",
            "@stylistic/semi": "error",
            "complexity": ["error", 15],
            "eqeqeq": "error",
            "no-eval": "error",
            "no-restricted-properties": [
                "error",
                { property: "innerHTML" },
                { property: "outerHTML" },
                { property: "insertAdjacentHTML" },
            ],
            "no-shadow": "error",
            "no-var": "error",
            "prefer-const": "error",
        },
    },
];
