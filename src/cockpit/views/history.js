// SPDX-License-Identifier: LGPL-2.1-or-later
// The incidents of all checks by day, and the report of a month.

import { addressOfCheck, option, setOptions } from "../address.js";
import { quctl, quctlText } from "../host.js";
import { cached, readIncidents } from "../past.js";
import { el } from "../ui/dom.js";
import { actions, alignedPercent, badge, button, card, chip, choice, emptyState, table } from "../ui/parts.js";
import { saveFile } from "../ui/save-file.js";
import { clockText, countText, dayText, millisecondsText, secondsText } from "../ui/words.js";
import { incidentRow, incompleteHistory } from "./incidents.js";

const MONTHS_OFFERED = 24;
const RECENT_DAYS = 30;
const ROWS_STEP = 100;
const MONTH_NAMES = new Intl.DateTimeFormat(undefined, { month: "long", year: "numeric" });

/** @param {string} now @returns {{name: string, title: string, from: string, to: string}[]} newest first */
function recentMonths(now) {
    const today = new Date(now);
    /** @param {number} back */
    const startOf = back => new Date(today.getFullYear(), today.getMonth() - back);
    return Array.from({ length: MONTHS_OFFERED }, (_, back) => ({
        name: `${startOf(back).getFullYear()}-${String(startOf(back).getMonth() + 1).padStart(2, "0")}`,
        title: MONTH_NAMES.format(startOf(back)),
        from: startOf(back).toISOString(),
        to: startOf(back - 1).toISOString(),
    }));
}

/** @param {string} now the incidents open with these days, so that yesterday is there on the first of a month too */
function recentDays(now) {
    const today = new Date(now);
    /** @param {number} back */
    const startOf = back => new Date(today.getFullYear(), today.getMonth(), today.getDate() - back).toISOString();
    return { name: "", title: `Last ${RECENT_DAYS} days`, from: startOf(RECENT_DAYS - 1), to: startOf(-1) };
}

const rowsShown = () => Number(option("rows")) || ROWS_STEP;

/** @param {number} total */
function showMore(total) {
    return total > rowsShown() && el("div", { class: "spread" },
        el("p", { class: "dim" }, `${rowsShown()} of ${total}`),
        button("Show more", () => setOptions({ rows: String(rowsShown() + ROWS_STEP) })));
}

/** @param {string} name of a check */
const isWanted = name => !option("check") || name === option("check");

/**
 * A time in which nothing was observed concerns only the checks that existed then.
 * @param {{from: string, to: string}} month
 */
async function gapsOfChosen({ from, to }) {
    if (!option("check"))
        return [];
    const { incidents } = await readIncidents({ checks: [option("check")], from, to }).catch(error => {
        if (error.name !== "org.quptime1.Error.NotFound")
            throw error;
        return { incidents: [] };
    });
    return incidents.filter(({ kind }) => kind === "gap");
}

/** @param {string[]} names of the checks that the month has, also of removed ones */
function checkChoice(names) {
    const offered = [...new Set([...names, option("check")])].filter(Boolean).sort((a, b) => a.localeCompare(b));
    return choice("Check", [["", "All checks"], ...offered.map(name => [name, name])], option("check"),
        check => setOptions({ check, rows: "" }));
}

/** @param {{from: string, to: string}} month @param {string} now */
async function incidentsByDay({ from, to }, now) {
    const { incidents: all, isComplete } = await readIncidents({ from, to });
    const incidents = [...all.filter(incident => isWanted(incident.check)), ...await gapsOfChosen({ from, to })]
        .sort((a, b) => b.start.localeCompare(a.start));
    const rows = incidents.slice(0, rowsShown()).map((incident, index) => [
        dayText(incident.start) !== dayText(incidents[index - 1]?.start ?? 0) &&
            el("h3", { "data-key": dayText(incident.start) }, dayText(incident.start)),
        incidentRow(incident, now, { when: clockText, namesCheck: true }),
    ]);
    const outage = option("check") ? `outage of ${option("check")}` : "outage";
    const content = [
        !isComplete && incompleteHistory(),
        rows.length > 0 ? rows : emptyState("No incidents", `No ${outage} is recorded in this period.`),
        showMore(incidents.length),
    ];
    return { names: all.map(incident => incident.check), content };
}

/** @param {string} month @param {Report[]} rows */
async function downloadCsv(month, rows) {
    const ids = option("check") ? rows.map(row => row.id) : [];
    const file = new Blob([await quctlText("report", `--month=${month}`, "--csv", "--", ...ids)], { type: "text/csv" });
    saveFile(file, `quptime-${month}.csv`);
}

/** @param {Report} row */
function reportCells(row) {
    return [
        [row.removed ? row.name : el("a", { href: addressOfCheck(row.id) }, row.name),
            row.node && badge("node"), row.removed && badge("removed")],
        alignedPercent(row.availability, row.down > 0 ? "bad" : ""),
        alignedPercent(row.coverage),
        String(row.incidents),
        row.down > 0 && secondsText(row.down, row.at_least),
        row.longest > 0 && secondsText(row.longest, row.at_least),
        row.maintenance > 0 && secondsText(row.maintenance),
        row.unstable > 0 && secondsText(row.unstable),
        row.response_ms ? millisecondsText(row.response_ms) : "",
    ];
}

/** @param {string} month @param {Report[]} rows */
function reportTable(month, rows) {
    const worstFirst = [...rows].sort((a, b) => Number(a.node) - Number(b.node) || b.down - a.down);
    const titles = ["Check", "Availability", "Observed", "Incidents", "Down", "Longest", "Maintenance", "Unstable",
        "Mean response"];
    if (rows.length === 0)
        return emptyState("No report", "Nothing is recorded in this month.");
    return [
        el("div", { class: "spread" },
            el("p", { class: "small dim" }, `${countText(rows.length, "check")}. Availability is the share of the ` +
                "observed time in which a check was up, without maintenance."),
            button("Download CSV", () => downloadCsv(month, rows))),
        table("Report", titles, worstFirst.slice(0, rowsShown()).map(reportCells)),
        showMore(rows.length),
    ];
}

/** @param {string} month */
async function monthlyReport(month) {
    const rows = await cached(month, () => quctl("report", `--month=${month}`));
    return { names: rows.map(row => row.name), content: reportTable(month, rows.filter(row => isWanted(row.name))) };
}

/** @param {Cluster} cluster */
export async function historyView({ summary }) {
    const isReport = option("show") === "report";
    const months = [...isReport ? [] : [recentDays(summary.time)], ...recentMonths(summary.time)];
    const month = months.find(({ name }) => name === option("month")) ?? months[0];
    const { names, content } = await (isReport ? monthlyReport(month.name) : incidentsByDay(month, summary.time));
    const controls = actions(
        chip("incidents", "Incidents", !isReport, () => setOptions({ show: "", rows: "" })),
        chip("report", "Report", isReport, () => setOptions({ show: "report", rows: "" })),
        checkChoice(names),
        choice("Month", months.map(({ name, title }) => [name, title]), month.name,
            name => setOptions({ month: name, rows: "" })));
    return card("History", controls, content);
}
