// SPDX-License-Identifier: LGPL-2.1-or-later
// The cards about a check's past: its figures, probes, response times and incidents.

import { option, setOptions } from "../address.js";
import { list } from "../host.js";
import { cached, readIncidents, readReports } from "../past.js";
import { barsLegend, failuresText, historyBars, probeBars, responseChart } from "../ui/charts.js";
import { el } from "../ui/dom.js";
import { actions, callout, card, chip, toneOf } from "../ui/parts.js";
import {
    countText, dayText, millisecondsOf, millisecondsText, percentText, resultText, secondsText, sentenceOf, timeText,
} from "../ui/words.js";
import { incidentRow, incompleteHistory } from "./incidents.js";

const HOUR_MS = 3600 * 1000;
const DAY_MS = 24 * HOUR_MS;
const PROBES_KEPT = 60;
const INCIDENTS_SHOWN = 10;
const HOURS_FOR_A_CHART = 3;

/* ---- figures ---- */

/** @param {string} title @param {string} value @param {string} remark @param {Tone} tone */
function figure(title, value, remark, tone = "") {
    return el("div", { class: "card figure", "data-key": title },
        el("p", { class: "small dim" }, title),
        el("b", { class: tone }, value),
        el("p", { class: "small dim" }, remark));
}

/** @param {string} title @param {Report | undefined} report */
function availabilityFigure(title, report) {
    const remarks = report && [
        report.down > 0 ? `down for ${secondsText(report.down, report.at_least)}` : report.availability && "no outage",
        report.unstable > 0 && `unstable for ${secondsText(report.unstable)}`,
        report.blind > 0 && `${percentText(report.coverage)} observed`,
    ];
    const remark = remarks?.filter(Boolean).join(", ") || "nothing recorded yet";
    return figure(title, percentText(report?.availability), remark);
}

/** @param {CheckPage} page */
function expiryFigure({ explanation, problems, now }) {
    const days = Math.floor((Date.parse(explanation.certificate_expires) - Date.parse(now)) / DAY_MS);
    const problem = problems.find(({ kind }) => kind === "check-expiring");
    return figure(explanation.type === "domain" ? "Registration" : "Certificate",
        days < 0 ? "expired" : `${countText(days, "day")} left`,
        `until ${timeText(explanation.certificate_expires)}`, problem ? toneOf(problem.severity) : "");
}

/** @param {CheckPage} page */
function beatFigures({ explanation, now }) {
    const { last_beat: last, next_beat: next, running_since: running, beat_source: source } = explanation;
    const noun = source === "job" ? "run" : "report";
    const isLate = source === "server" && explanation.state === "up" ? explanation.late_since
        : Date.parse(next) < Date.parse(now);
    const took = millisecondsOf(explanation.beat_duration);
    return [
        figure(`Last ${noun}`, last ? timeText(last) : "none", took > 0 ? `took ${secondsText(took / 1000)}` : ""),
        running ? figure("Running since", timeText(running), "")
            : figure(`Next ${noun}`, next ? timeText(next) : "–", isLate ? "late" : ""),
    ];
}

/** @param {CheckPage} page @param {Report | undefined} day @param {Report | undefined} month */
function figures(page, day, month) {
    const { check, explanation } = page;
    return el("div", { class: "figures" },
        availabilityFigure("Last 24 hours", day),
        availabilityFigure("Last 30 days", month),
        check.response && figure("Response", check.response, "of the last probe"),
        explanation.certificate_expires && expiryFigure(page),
        check.type === "beat" && beatFigures(page));
}

/* ---- probes and response times ---- */

/**
 * "3 probes ago: failed after 12ms: status 502". A node keeps the order of its probes, but not their times.
 * @param {RecentProbe} probe @param {number} index @param {RecentProbe[]} probes
 */
function probeText({ result, total, detail }, index, probes) {
    const age = probes.length - 1 - index;
    const outcome = result === "abstained" ? resultText(result)
        : `${resultText(result)} after ${millisecondsText(millisecondsOf(total))}`;
    return [age > 0 ? `${countText(age, "probe")} ago` : "Last probe", outcome, detail].filter(Boolean).join(": ");
}

/** @param {ExplainedVote} vote @param {CheckPage["nodes"]} nodes */
function probesRow({ node_id: id, name, recent }, nodes) {
    const results = recent.map(probe => probe.result);
    // Each node keeps its own probes, so those of a lost node are unknown.
    const lost = results.length === 0 && nodes.find(node => node.node_id === id && node.state !== "up");
    return el("div", { class: "probes", "data-key": id },
        el("b", {}, name), lost ? el("div") : probeBars(results, PROBES_KEPT, recent.map(probeText)),
        el("p", { class: lost ? "small bad" : "small dim" }, lost ? sentenceOf(lost.text) : failuresText(results)));
}

/** @param {ExplainedVote} vote @returns {Chart} */
function chartOfProbes({ name, recent }) {
    const probes = recent.map((probe, index) => {
        const text = probeText(probe, index, recent);
        return { from: index, to: index + 1, ms: millisecondsOf(probe.total), result: probe.result, text };
    });
    return {
        from: Math.min(probes.length - PROBES_KEPT / 2, 0),
        to: probes.length,
        columns: probes.filter(probe => probe.result === "ok"),
        outages: probes.filter(probe => probe.result === "failed"),
        firstText: `${countText(probes.length, "probe")} from ${name}`,
    };
}

/** @param {ResponseTime[]} times @param {IncidentRow[]} incidents @param {string} now @param {boolean} byDay */
function chartOfTimes(times, incidents, now, byDay) {
    const [step, count, startText] = byDay ? [DAY_MS, 30, dayText] : [HOUR_MS, 24, timeText];
    const to = (Math.floor(Date.parse(now) / step) + 1) * step;
    const from = to - count * step;
    const columns = times.map(time => {
        const [start, ms] = [Date.parse(time.start), time.sum / time.count / 1000];
        return { from: start, to: start + step, ms, text: `${startText(start)}: mean ${millisecondsText(ms)}` };
    });
    const outages = incidents.filter(incident => incident.down > 0).map(incident => ({
        from: Date.parse(incident.start),
        to: Date.parse(incident.end || now),
        text: `${timeText(incident.start)}: down for ${secondsText(incident.down, incident.at_least)}`,
    }));
    /** @param {Stretch} stretch */
    const isShown = stretch => stretch.to > from;
    return { from, to, columns: columns.filter(isShown), outages: outages.filter(isShown), firstText: startText(from) };
}

/** @param {CheckPage} page @param {IncidentRow[]} incidents */
async function responseCard({ check, explanation, hours, now }, incidents) {
    const voters = explanation.votes.filter(vote => vote.recent.length > 0);
    const voter = voters.find(vote => vote.node_id === explanation.node_id) ?? voters[0];
    const span = option("chart") || (hours.length < HOURS_FOR_A_CHART ? "probes" : "24h");
    const readDays = () => list("GetResponseTimes", check.id, { days: true });
    const times = span === "30d" ? await cached(`days ${check.id}`, readDays).catch(() => []) : hours;
    const chart = span === "probes" ? voter && chartOfProbes(voter)
        : chartOfTimes(times, incidents, now, span === "30d");
    const spans = [["probes", "Last probes"], ["24h", "24 hours"], ["30d", "30 days"]]
        .map(([name, title]) => chip(name, title, name === span, () => setOptions({ chart: name })));

    return card("Response times", actions(spans), chart?.columns.length
        ? responseChart(chart)
        : el("p", { class: "dim" }, "No probe of this host has passed in this time."));
}

/* ---- all ---- */

/** @param {CheckPage["past"]} past @param {Report | undefined} report @param {string} now */
function incidentsCard({ incidents, isComplete }, report, now) {
    const older = incidents.length - INCIDENTS_SHOWN;
    return card("Incidents", el("p", { class: "small dim" }, "Last 90 days"),
        !isComplete && incompleteHistory(),
        report && [historyBars(report), barsLegend("90 days ago")],
        incidents.slice(0, INCIDENTS_SHOWN).map(row => incidentRow(row, now, { when: timeText, namesCheck: false })),
        incidents.length === 0 && el("p", { class: "dim" }, "No incident is recorded."),
        older > 0 && el("p", {}, el("a", { href: "#/history" }, `${older} more in the history`)));
}

/**
 * A new check has no history for a moment, and a damaged one must not hide the state.
 * @param {string} id
 * @param {string} now
 * @returns {Promise<CheckPage["past"]>}
 */
export function readPast(id, now) {
    const from = new Date(Date.parse(now) - 90 * DAY_MS).toISOString();
    return readIncidents({ checks: [id], from }).catch(error => ({ incidents: [], isComplete: true, error }));
}

/** @param {CheckPage} page */
export async function pastCards(page) {
    const { check, explanation, nodes, past, now } = page;
    /** @param {"24h" | "30d" | "90d"} span */
    const readReport = span => readReports([check], span, now).then(([row]) => row, () => undefined);
    const [day, month, quarter] = await Promise.all([readReport("24h"), readReport("30d"), readReport("90d")]);
    const isProbed = !["beat", "node"].includes(check.type);
    const damage = past.error?.name !== "org.quptime1.Error.NotFound" && past.error;
    const probes = explanation.votes.map(vote => probesRow(vote, nodes));

    return [
        figures(page, day, month),
        isProbed && check.group !== "disabled" && card("Recent probes", null, probes),
        isProbed && await responseCard(page, past.incidents),
        damage ? callout("notice", damage.message) : incidentsCard(past, quarter, now),
    ];
}
