// SPDX-License-Identifier: LGPL-2.1-or-later
// The imported checks that still wait to be enabled.

import { isAdministrator, may } from "../access.js";
import { readSummary } from "../checks.js";
import { replaceBeatUrl, showBeatUrls } from "../forms/beat-url.js";
import { enableImported, isImportTag, keepDisabled } from "../forms/imported.js";
import { el } from "../ui/dom.js";
import { button, card, icon, item } from "../ui/parts.js";
import { countText, namesText } from "../ui/words.js";

const JOBS_UNFOLDED_MAX = 5;

/** @param {string} key @param {string} title @param {string} text @param {Content[]} buttons */
function row(key, title, text, ...buttons) {
    const content = [el("b", {}, title), el("p", { class: "small dim" }, text)];
    return item(key, icon("dim"), content, may("configure") && buttons);
}

/** @param {Check} job */
function jobRow(job) {
    return row(job.id, job.name, "Give this job its new URL first, or it will be reported as down.",
        isAdministrator() ? button("Show URLs", () => showBeatUrls(job), "quiet")
            : button("New URL", () => replaceBeatUrl(job), "quiet"),
        button("Enable", () => enableImported([job])));
}

/** @param {Cluster} cluster */
export async function importedCard({ summary, summaries }) {
    const answers = await Promise.all(summary.counts.tags.filter(isImportTag).map(tag =>
        readSummary(summaries, [`--search=tag:${tag}`, "--group=disabled", "--sort=name"])));
    const waiting = answers.flatMap(answer => answer.checks);
    const probes = waiting.filter(check => check.type !== "beat");
    const jobs = waiting.filter(check => check.type === "beat").map(jobRow);

    return waiting.length > 0 && card("Imported, but not monitored yet",
        may("configure") && button("Keep disabled", () => keepDisabled(waiting), "quiet"),
        probes.length > 0 && row("probes", countText(probes.length, "probe"), namesText(probes, 5),
            button("Enable", () => enableImported(probes), "primary")),
        jobs.length <= JOBS_UNFOLDED_MAX ? jobs
            : el("details", {}, el("summary", {}, countText(jobs.length, "job")), el("div", { class: "stack" }, jobs)));
}
