// SPDX-License-Identifier: LGPL-2.1-or-later
// Arranges the lines that quctl gives for a job or a server. The simplest way comes first.

import { surroundings } from "../surroundings.js";
import { el } from "../ui/dom.js";
import { manualLink } from "../ui/manual.js";
import { callout } from "../ui/parts.js";
import { copyable } from "./clipboard.js";

/**
 * `named` puts this host's public name into a text, and `notes` say which hosts reach the URLs.
 * @typedef {(printed: NewToken, named: (text: string) => string, notes: Content) => Content} Lines
 */

/** @param {Content[]} content */
const remark = (...content) => el("p", { class: "small dim" }, content);
/** @param {NewToken} printed */
const isPlainHttp = printed => printed.url.startsWith("http:");

/** @param {string} title @param {Content[]} content */
export const folded = (title, ...content) =>
    el("details", {}, el("summary", {}, title), el("div", { class: "stack" }, content));

/** @param {NewToken} printed */
const missingPinNote = printed => isPlainHttp(printed) && !printed.pin &&
    callout("notice", "These lines have no pin, so the beats are not encrypted.");

/** @param {string} host that needs the script, such as "the server" */
function installation(host) {
    const commands = surroundings.beatScript;
    if (!commands) {
        return el("p", {}, el("b", {}, `1. On ${host}, install the package quptime-beat`), ", or ",
            manualLink("copy the script", "servers/without-the-package"), ".");
    }
    return [
        copyable(`1. Put the script quptime-beat on ${host}, as root`, `${commands.fetch}\n${commands.unpack}\n`),
        remark("Both lines are for the host that runs this container. For another host, copy the file of the first " +
            "line there with scp, and run the second line there. The script needs curl."),
    ];
}

/** @type {Lines} */
export const serverLines = (printed, named, notes) => [
    el("p", {}, "The server reports its failed services and full disks. ",
        manualLink("Containers", "servers/containers-raid-and-your-own-findings"), " are not watched by default."),
    installation("the server"),
    copyable("2. Paste this there as root", named(printed.server_commands)),
    missingPinNote(printed),
    notes,
];

/** @type {Lines} */
export function jobLines(printed, named, notes) {
    const job = /** @type {JobLines} */ (printed.job);
    const start = job.cron_times ? `${job.cron_times} ` : "";
    const zone = job.cron_zone && `, on a host with the time zone ${job.cron_zone}`;
    const place = start ? `crontab -e${zone}` : "the job's script";
    return [
        copyable("URL, for a program that takes only a URL", named(printed.url)),
        notes,
        copyable(`One line for ${place}`, start + named(job.curl_command)),
        el("p", { class: "small" }, "Replace PROGRAM with your job. The line reports both success and failure. ",
            "Other users of the job's host can see the URL in the process list."),
        missingPinNote(printed),
        folded("With the output of a failed job",
            installation("the job's host"),
            copyable("2. Paste this there as root", named(job.save_command) + job.script_test),
            remark(`If another user runs the job, run "chown USER ${job.path}". ` +
                "If the job already has a URL file, use its path instead."),
            copyable(`3. Start the job like this in ${place}`, start + job.run_command),
            folded("If the line has cd, && or |", copyable("Replace LINE with all of it", start + job.shell_command)),
            folded("If a systemd timer starts the job",
                copyable("For \"systemctl edit JOB.service\" (needs systemd 251)", job.drop_in),
                remark(job.timer_advice))),
    ];
}
