// SPDX-License-Identifier: LGPL-2.1-or-later
// The URL of a beat check. quctl generates or reads the token, and knows the addresses and the pin.

import { needsRoot } from "../access.js";
import { list, QUCTL, run } from "../host.js";
import { currentCluster } from "../live.js";
import { el, update } from "../ui/dom.js";
import { button, callout } from "../ui/parts.js";
import { openForm } from "./form.js";
import { rowWithId } from "./object.js";
import { EXPOSURE, offerServing, reachNote, readServing, serve } from "./serving.js";

/** @param {string} title @param {string} text */
export function copyable(title, text) {
    const code = el("pre", {}, text);
    const copyButton = button("Copy", async () => {
        getSelection()?.selectAllChildren(code);
        await navigator.clipboard.writeText(text);
        copyButton.replaceChildren("Copied");
    }, "quiet");
    return [el("div", { class: "spread" }, el("b", {}, title), isSecureContext && copyButton), code];
}

/**
 * Returns the offer to take beats, why other hosts may not reach the URLs, and a function that puts this host's
 * public name into a text.
 * @param {string[]} urls
 * @param {() => unknown} onServed
 * @returns {Promise<[Content, Content, (text: string) => string]>}
 */
export async function describeServing(urls, onServed) {
    const isChosen = Boolean(currentCluster()?.node.BeatUrl); // by the administrator, for a web server
    const serving = await readServing();
    const isServedHere = !isChosen && Boolean(serving.origin); // now or later, so that the lines stay valid
    const { origin } = new URL(urls[0]);
    const offer = !isChosen && [
        offerServing(serving, `This host takes no beats yet. ${EXPOSURE}`, () => serve().then(onServed)),
        isServedHere && reachNote(serving),
    ];
    const notes = [
        !isChosen && serving.state === "local" &&
            callout("notice", "This URL works only on this host. Other hosts need the address of your web server."),
        urls.length > 1 && el("p", { class: "small dim" }, "Each of the other nodes must be set up to take beats too."),
    ];
    return [offer, notes, text => isServedHere ? text.replaceAll(`${origin}/`, `${serving.origin}/`) : text];
}

/** @param {NewToken} printed @param {(text: string) => string} named */
function jobLines(printed, named) {
    const job = /** @type {JobLines} */ (printed.job);
    const { cron_times: times, cron_zone: zone } = job;
    const start = times ? `${times} ` : "";
    const title = times ? `For crontab -e${zone && `, on a host with the time zone ${zone}`}` : "For one program";
    return [
        ...copyable("On the job's host, install the package quptime-beat, and paste this as root",
            named(job.save_command)),
        el("p", { class: "small dim" }, `If another user calls quptime-beat, run "chown USER ${job.path}". ` +
            "If the job already has a URL file, use its path instead."),
        ...copyable(title, start + job.run_command),
        ...copyable("For a line with cd, && or |", start + job.shell_command),
        ...copyable("For a systemd timer, in \"systemctl edit JOB.service\" (needs systemd 251)", job.drop_in),
        el("p", {}, job.timer_advice),
        ...copyable("With curl alone, which does not use a pin",
            `${start}your-job; ${named(printed.terminal_command)}`),
    ];
}

/**
 * Returns when the user has closed the dialog.
 * @param {string} id
 * @param {string[]} verb of quctl
 * @param {{asRoot: boolean, isNewServer: boolean}} options
 */
async function showPrinted(id, verb, { asRoot, isNewServer }) {
    const check = rowWithId(await list("FindChecks", id), id);
    const isServer = isNewServer || check.beat_source === "server";
    const argv = [...QUCTL, "--json=short", "check", ...verb, "--", id];
    /** @type {NewToken} */
    const printed = JSON.parse(await run(argv, { asRoot }));
    const inClear = !printed.pin && printed.urls[0].startsWith("http:") &&
        callout("notice", "These lines have no pin, so the beats are not encrypted.");
    const details = el("div", { class: "stack" });

    async function describe() {
        const [offer, notes, named] = await describeServing(printed.urls, describe);
        const forServer = copyable("On the server, install the package quptime-beat, and paste this as root",
            named(printed.server_commands));
        const forJob = [
            jobLines(printed, named),
            !check.beat_source && // only the first beat shows what the check is for
                el("details", {}, el("summary", {}, "For the disks and services of a server"), forServer),
        ];
        update(details, [offer, isServer ? forServer : forJob, inClear, notes]);
    }

    await describe();
    const purpose = isServer
        ? "The server then reports its failed services and full disks. Containers are not watched by default."
        : "The job reports to one of these URLs after each run.";
    const { dialog } = openForm({
        title: isServer ? `Watch ${check.name}` : `The URL of ${check.name}`,
        verb: "Done",
        intro: [el("p", {}, `${purpose} Only an administrator can show these lines again.`), details],
    });
    await new Promise(resolve => dialog.addEventListener("close", resolve));
}

/** @param {string} id @param {boolean} isNewServer the check is for a server, and not for a job */
export const showNewBeatUrl = (id, isNewServer = false) =>
    showPrinted(id, ["edit", "--new-token"], { asRoot: needsRoot("configure"), isNewServer });

/** @param {Check} check */
export const showBeatUrls = check => showPrinted(check.id, ["urls"], { asRoot: true, isNewServer: false });

/** @param {Check} check */
export function replaceBeatUrl(check) {
    openForm({
        title: `Replace the URL of ${check.name}?`,
        intro: "The present URL stops working.",
        verb: "Replace",
        isDangerous: true,
        submit: () => showNewBeatUrl(check.id),
    });
}
