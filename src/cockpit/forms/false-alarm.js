// SPDX-License-Identifier: LGPL-2.1-or-later
// Withdraws an outage, or lets it count again. A row of the history may have several, so the user chooses.

import { change } from "../access.js";
import { list } from "../host.js";
import { readIncidents } from "../past.js";
import { el, update } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { exactTimeText, namesText, secondsText } from "../ui/words.js";
import { openForm } from "./form.js";
import { readThreads } from "./note.js";

const WHOLE_ROW = "all";
const LATE_NOTE_MS = 30 * 60 * 1000; // as on pages
const LISTED_MAX = 5;

/** @type {Field} */
const REASON = { name: "reason", label: "Reason", input: "line", required: true, help: "It is not public" };

/** @param {IncidentRow} outage */
const nameOf = ({ start, down, withdrawn }) => `${exactTimeText(start)}, down for ${secondsText(down + withdrawn)}`;

/**
 * @param {IncidentRow} row
 * @param {string[]} checks none for all
 * @param {number} afterMs how long after the row they may begin
 * @returns {Promise<IncidentRow[]>} oldest first
 */
async function readOutagesDuring({ start, end }, checks, afterMs = 1000) {
    const to = new Date(Date.parse(end) + afterMs).toISOString();
    const { incidents } = await readIncidents({ checks, from: start, to, separate: true });
    return incidents.filter(({ kind, planned }) => kind === "outage" && !planned).reverse();
}

/** @param {IncidentRow} row @param {IncidentRow} outage */
const isInRow = (row, outage) => outage.check_id === row.check_id && outage.id === row.id &&
    outage.start >= row.start && Boolean(outage.end) && outage.end <= row.end;

/** @param {IncidentRow[]} outages of one row @returns {Field[]} no outage is chosen in advance */
function choiceOf(outages) {
    return outages.length < 2 ? [] : [{
        name: "outage", label: "Outage", input: "choice", required: true,
        choices: ["", ...outages.map(({ start }) => start), WHOLE_ROW],
        titles: ["Choose one", ...outages.map(outage => `${nameOf(outage)}: ${outage.cause}`),
            `All ${outages.length} outages`],
    }];
}

/**
 * @param {IncidentRow} row
 * @param {IncidentRow[]} outages
 * @param {string | undefined} choice
 * @returns {Partial<OutageRequest>}
 */
function requestOf(row, outages, choice) {
    if (outages.length > 1 && !choice)
        throw Object.assign(new Error("Choose the outage"), { field: "outage" });
    return choice === WHOLE_ROW ? { at: row.start, whole_row: true } : { at: choice ?? row.start };
}

/**
 * As on pages, a thread also takes the outages that begin while it is open. One that begins after the outage is about
 * it only until the check has its next incident.
 * @param {NoteInfo[]} thread newest first
 * @param {IncidentRow} outage
 * @param {IncidentRow[]} ofCheck its outages, until a note is too late for this one
 */
function isAbout(thread, outage, ofCheck) {
    const [last] = thread;
    const first = thread[thread.length - 1];
    const namesCheck = thread.some(({ impact, incidents, all, checks }) =>
        impact !== "none" && !incidents?.length && (all || checks.includes(outage.check_id)));
    const hadEnded = last.status === "resolved" && !last.leaves_open && Date.parse(last.at) < Date.parse(outage.start);
    const next = ofCheck.find(other => other.id !== outage.id && Date.parse(other.start) > Date.parse(outage.start));
    const isTooLate = Date.parse(first.at) > Date.parse(outage.end) + LATE_NOTE_MS ||
        (next && Date.parse(first.at) >= Date.parse(next.start));
    return thread.some(note => note.incidents?.some(({ id }) => id === outage.id)) ||
        (namesCheck && !hadEnded && !isTooLate);
}

/** @param {string[]} texts */
function shortList(texts) {
    const rest = texts.length - LISTED_MAX;
    return el("ul", { class: "lines" }, texts.slice(0, LISTED_MAX).map(text => el("li", {}, text)),
        rest > 0 && el("li", {}, `and ${rest} more`));
}

/**
 * @param {IncidentRow[]} chosen
 * @param {IncidentRow[]} shown all outages of that time that the pages show
 * @param {NoteInfo[][]} threads
 * @param {IncidentRow[]} ofCheck as for isAbout()
 */
function whatStays(chosen, shown, threads, ofCheck) {
    const others = shown.filter(outage => !chosen.includes(outage));
    const own = others.filter(outage => outage.check_id === chosen[0].check_id);
    const names = new Set(others.filter(outage => !own.includes(outage)).map(({ check }) => check));
    const notes = threads.filter(thread => chosen.some(outage => isAbout(thread, outage, ofCheck))).flat();
    if (others.length + notes.length === 0)
        return el("p", {}, "Nothing about it stays on the status pages.");
    const notesText = `The note "${notes[0]?.text}"${notes.length > 1 ? ` and ${notes.length - 1} more` : ""}`;
    return [
        el("p", {}, "This stays on the status pages:"),
        shortList([
            ...notes.length > 0 ? [`${notesText}, until you withdraw notes on the tab Status pages`] : [],
            ...names.size > 0 ? [`The outage of ${namesText([...names].map(name => ({ name })))} at that time`] : [],
            ...own.map(outage => `The outage of ${nameOf(outage)}`),
        ]),
    ];
}

/** @param {IncidentRow} row */
export async function withdrawOutage(row) {
    const [all, ofCheck, threads, publicChecks] = await Promise.all([readOutagesDuring(row, []),
        readOutagesDuring(row, [row.check_id], LATE_NOTE_MS), readThreads(), list("ListPublicChecks")]);
    const services = new Set(publicChecks.filter(check => check.services.includes(check.name)).map(({ id }) => id));
    const outages = all.filter(outage => isInRow(row, outage));
    const shown = all.filter(outage => services.has(outage.check_id) && !outage.withdrawn_by);
    const subject = outages.length > 1 ? "The outage that you choose" : `The outage of ${nameOf(row)},`;
    const form = openForm({
        title: outages.length > 1 ? `Which outage of ${row.check} was a false alarm?`
            : `Was this outage of ${row.check} a false alarm?`,
        intro: `${subject} will count as not observed.`,
        fields: [...choiceOf(outages), REASON],
        verb: "Withdraw",
        async submit({ outage, reason = "" }) {
            await change("configure", "WithdrawOutage", row.check_id, { ...requestOf(row, outages, outage), reason });
            showMessage(outage === WHOLE_ROW ? `Withdrew ${outages.length} outages.` : "Withdrew the outage.");
        },
    });
    const stays = el("div", { class: "stack", role: "status" });

    function showWhatStays() {
        const { outage: choice } = form.values();
        const chosen = outages.filter(({ start }) => outages.length === 1 || [WHOLE_ROW, start].includes(choice));
        update(stays, chosen.length > 0 && services.has(row.check_id) && whatStays(chosen, shown, threads, ofCheck));
    }

    form.fields.after(stays);
    form.dialog.addEventListener("input", showWhatStays);
    showWhatStays();
}

/** @param {IncidentRow} row */
export async function reinstateOutage(row) {
    const outages = row.outages > 1 ? (await readOutagesDuring(row, [row.check_id])).filter(each => isInRow(row, each))
        : [row];

    /** @param {Row} values */
    async function submit({ outage }) {
        await change("configure", "ReinstateOutage", row.check_id, requestOf(row, outages, outage));
        showMessage(outage === WHOLE_ROW ? "The outages count again." : "The outage counts again.");
    }

    const title = `Which outage of ${row.check} was real?`;
    return outages.length < 2 ? submit({}) : openForm({ title, fields: choiceOf(outages), verb: "Count it", submit });
}
