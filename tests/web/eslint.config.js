import js from "@eslint/js";
import stylistic from "@stylistic/eslint-plugin";
import globals from "globals";

export default [
    js.configs.recommended,
    {
        plugins: { "@stylistic": stylistic },
        rules: {
            "@stylistic/max-len": ["error", 110],
            "@stylistic/semi": "error",
            "curly": "error",
            "eqeqeq": "error",
            "no-eval": "error",
            "no-implied-eval": "error",
            "no-new-func": "error",
            "no-restricted-properties": ["error", { property: "innerHTML" }, { property: "outerHTML" },
                { property: "insertAdjacentHTML" }],
            "no-shadow": "error",
            "no-var": "error",
            "prefer-const": "error",
        },
    },
    { files: ["resources/web/*.js"], languageOptions: { globals: globals.browser } },
    { files: ["tests/bench/*.js"], languageOptions: { globals: { ...globals.browser, ...globals.node } } },
];
