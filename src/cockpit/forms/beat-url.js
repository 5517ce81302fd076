// SPDX-License-Identifier: LGPL-2.1-or-later
// The URL of a beat check. quctl generates the token and knows the address, and the page shows both once.

import { needsRoot } from "../access.js";
import { run } from "../host.js";
import { currentCluster } from "../live.js";
import { EXPOSURE, offerServing, readServing, serve } from "../serving.js";
import { el, update } from "../ui/dom.js";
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
 * Shows the URL for other hosts, and why they may not reach it.
 * @param {string} url
 * @param {string} command with that URL
 * @param {() => unknown} onServed
 * @returns {Promise<Content>}
 */
async function describeUrl(url, command, onServed) {
    const isChosen = Boolean(currentCluster()?.node.BeatUrl); // by the administrator, for a web server
    const serving = await readServing();
    const isServedHere = !isChosen && serving.state === "on";
    const shown = isServedHere ? serving.origin + new URL(url).pathname : url;
    const { hostname: host, origin } = new URL(shown);
    return [
        copyable("URL", shown),
        copyable("For cron, with your times and job",
            `0 2 * * * your-job; ${command.replace(new URL(url).origin, origin)}`),
        !isChosen && offerServing(serving, `This host takes no beats yet. ${EXPOSURE}`, () => serve().then(onServed)),
        !isChosen && serving.state === "local" &&
            callout("notice", "This URL works only on this host. Other hosts need the address of your web server."),
        isServedHere && el("p", { class: "small dim" }, `A job on another host must be able to reach ${host}.`),
    ];
}

/**
 * Returns when the user has closed the dialog.
 * @param {string} id
 * @param {string} name
 */
export async function showNewBeatUrl(id, name) {
    const argv = ["quctl", "--system", "--json=short", "check", "edit", "--new-token", "--", id];
    const output = await run(argv, { asRoot: needsRoot("configure") });
    const { url, terminal_command: command } = JSON.parse(output);
    const details = el("div", { class: "stack" });
    /** @returns {Promise<void>} */
    const describe = async () => update(details, await describeUrl(url, command, describe));
    await describe();
    const { dialog } = openForm({
        title: `The URL of ${name}`,
        verb: "Done",
        intro: [
            el("p", {}, "The job requests this URL after each run. Copy it now, because it is not shown again."),
            details,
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
