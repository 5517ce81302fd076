// SPDX-License-Identifier: LGPL-2.1-or-later
// The URL of a beat check. quctl generates the token and knows the address, and the page shows both once.

import { needsRoot } from "../access.js";
import { run } from "../host.js";
import { el } from "../ui/dom.js";
import { button, callout } from "../ui/parts.js";
import { openForm } from "./form.js";

/** @param {string} title @param {string} text */
function copyable(title, text) {
    const code = el("pre", {}, text);
    const copyButton = button("Copy", async () => {
        getSelection()?.selectAllChildren(code);
        await navigator.clipboard.writeText(text);
        copyButton.replaceChildren("Copied");
    }, "quiet");
    return [el("div", { class: "spread" }, el("b", {}, title), isSecureContext && copyButton), code];
}

/**
 * Returns when the user has closed the dialog.
 * @param {string} id
 * @param {string} name
 */
export async function showNewBeatUrl(id, name) {
    const argv = ["quctl", "--system", "--json=short", "check", "edit", "--new-token", "--", id];
    const output = await run(argv, { asRoot: needsRoot("configure") });
    const { url, command, advice } = JSON.parse(output);
    const { dialog } = openForm({
        title: `The URL of ${name}`,
        verb: "Done",
        intro: [
            el("p", {}, "The job requests this URL after each run. Copy it now, because it is not shown again."),
            copyable("URL", url),
            copyable("For cron, with your times and job", `0 2 * * * your-job && ${command}`),
            advice && callout("notice", advice),
        ],
    });
    await new Promise(resolve => dialog.addEventListener("close", resolve));
}

/** @param {Check} check */
export function replaceBeatUrl(check) {
    openForm({
        title: `Replace the URL of ${check.name}?`,
        intro: "The present URL stops working.",
        verb: "Replace",
        isDangerous: true,
        submit: () => showNewBeatUrl(check.id, check.name),
    });
}
