// SPDX-License-Identifier: LGPL-2.1-or-later
// An outage or another period from the history, with what can be done about it.

import { may } from "../access.js";
import { addressOfCheck } from "../address.js";
import { explainOutages, explainUnstablePeriod, reinstateOutage, withdrawOutage } from "../forms/on-demand.js";
import { el } from "../ui/dom.js";
import { badge, button, callout, icon, item } from "../ui/parts.js";
import { countText, dayText, secondsText, secondText } from "../ui/words.js";

const SLACK_SECONDS = 10; // the time and the incidents are read one after the other

export const incompleteHistory = () =>
    callout("notice", "This node lacks a part of the history, which counts as not observed.");

/** @param {IncidentRow} incident */
const isWithdrawn = incident => Boolean(incident.withdrawn_by) && incident.down === 0 && Boolean(incident.end);

/**
 * If one outage was observed throughout and is not withdrawn, only maintenance keeps time from counting as down.
 * @param {IncidentRow} incident
 * @param {number} seconds from its start to its end
 */
function isPartlyPlanned({ outages, at_least: atLeast, withdrawn, down }, seconds) {
    return outages === 1 && !atLeast && withdrawn === 0 && seconds - down > SLACK_SECONDS;
}

/** @param {IncidentRow} incident @param {string} now @returns {{tone: Tone, text: string}} */
export function describe(incident, now) {
    const seconds = Math.max(Date.parse(incident.end || now) - Date.parse(incident.start), 0) / 1000;
    const length = secondsText(seconds);
    if (incident.kind === "unstable")
        return { tone: "notice", text: `unstable for ${length}` };
    if (incident.kind !== "outage")
        return { tone: "dim", text: `${incident.check ? "not" : "Nothing was"} observed for ${length}` };
    if (isWithdrawn(incident))
        return { tone: "dim", text: `false alarm of ${secondsText(incident.withdrawn || seconds)}` };
    if (incident.planned)
        return { tone: "dim", text: `down in maintenance for ${length}` };
    if (isPartlyPlanned(incident, seconds))
        return { tone: "bad", text: `down for ${length}, ${secondsText(incident.down)} of it outside maintenance` };
    return { tone: "bad", text: `down for ${secondsText(incident.down, incident.at_least)}` };
}

/** @param {string} what @param {string} user @param {string} reason */
const byUser = (what, user, reason) => user && `${what} by ${user}${reason && `: ${reason}`}`;

/** @param {IncidentRow} incident @param {IncidentEvent} event */
function eventTime({ start }, { at, at_latest: atLatest }) {
    const day = dayText(at) === dayText(start) ? "" : `${dayText(at)}, `;
    return `${day}${secondText(at)}${atLatest ? " or earlier" : ""}`;
}

/** @param {IncidentEvent[]} events @returns {IncidentEvent[][]} the alerts of one level share a line */
function eventsByLine(events) {
    /** @type {IncidentEvent[][]} */
    const lines = [];
    for (const event of events) {
        const [first] = lines[lines.length - 1] ?? [];
        if (event.kind === "queued" && first?.kind === "queued" && first.at === event.at)
            lines[lines.length - 1].push(event);
        else
            lines.push([event]);
    }
    return lines;
}

/** @param {IncidentRow} incident @param {IncidentEvent[]} events of one line */
function eventsText(incident, events) {
    const [{ kind, name, reason }] = events;
    if (kind === "acknowledged")
        return byUser("Acknowledged", name, reason);
    const alerts = events.map(event => event.name + (event.repeats > 0 ? ` (and ${event.repeats} more later)` : ""));
    return `${incident.kind === "unstable" ? "UNSTABLE" : "DOWN"} ${kind} for ${alerts.join(", ")}`;
}

/** @param {IncidentRow} incident the history does not know whether a queued message was delivered */
function timeline(incident) {
    return eventsByLine(incident.events).map(events =>
        el("p", { class: "small dim" }, `${eventTime(incident, events[0])} ${eventsText(incident, events)}`));
}

/** @param {IncidentRow} incident */
function remarks(incident) {
    // The events may be in another row of the incident.
    const lacksEvents = incident.events.length === 0;
    return [
        incident.outages > 1 && `Went down ${incident.outages} times`,
        incident.unobserved && "Had not ended when the monitoring stopped",
        incident.events_omitted > 0 && `Not listed: ${countText(incident.events_omitted, "more event")}`,
        lacksEvents && incident.notified.length > 0 && `Alerts: ${incident.notified.join(", ")}`,
        lacksEvents && byUser("Acknowledged", incident.acknowledged_by, incident.acknowledged_reason),
        byUser("Withdrawn", incident.withdrawn_by, incident.withdrawn_reason),
    ].filter(Boolean).join(" · ");
}

/** @param {IncidentRow} incident */
function buttonsOf(incident) {
    const mayExplain = may("announce") && !incident.removed; // no page shows a removed check
    if (incident.kind === "unstable")
        return mayExplain && button("Write a note", () => explainUnstablePeriod(incident), "quiet");
    if (incident.kind !== "outage" || incident.planned)
        return null;
    if (isWithdrawn(incident))
        return may("configure") && button("It was real", () => reinstateOutage(incident), "quiet");
    return [
        mayExplain && button("Write a note", () => explainOutages([incident]), "quiet"),
        may("configure") && incident.end && button("False alarm", () => withdrawOutage(incident), "quiet"),
    ];
}

/**
 * @param {IncidentRow} incident
 * @param {string} now
 * @param {{when: (time: string) => string, namesCheck: boolean}} style
 */
export function incidentRow(incident, now, { when, namesCheck }) {
    const { tone, text } = describe(incident, now);
    const content = [
        el("p", {},
            el("b", { class: "when" }, when(incident.start)),
            namesCheck && incident.check && [el("a", { href: addressOfCheck(incident.check_id) }, incident.check), " "],
            text,
            !incident.end && badge("ongoing", tone)),
        incident.causes.map(cause => el("p", { class: "small" }, cause)),
        incident.changed && el("p", { class: "small" }, `Changed: ${incident.changed}`),
        timeline(incident),
        el("p", { class: "small dim" }, remarks(incident)),
    ];
    return item(`${incident.kind} ${incident.check_id} ${incident.start}`, icon(tone), content, buttonsOf(incident));
}
