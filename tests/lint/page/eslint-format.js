// SPDX-License-Identifier: LGPL-2.1-or-later
// Prints each finding of ESLint in one line, as the other linters do: FILE:LINE:COLUMN: TEXT [RULE]

export default function format(results) {
    return results.flatMap(({ filePath, messages }) => messages.map(({ line, column, message, ruleId }) =>
        `${filePath}:${line}:${column}: ${message}${ruleId ? ` [${ruleId}]` : ""}`)).join("\n");
}
