// SPDX-License-Identifier: LGPL-2.1-or-later
// The alerts: where notifications go.

import { may } from "../access.js";
import { addAlert, copyAlert, editAlert, testAlert } from "../forms/alert.js";
import { removeObject, setEnabled } from "../forms/object.js";
import { el } from "../ui/dom.js";
import { badge, button, card, emptyState, item, toneOf } from "../ui/parts.js";
import { periodText, shortDuration } from "../ui/words.js";
import { problemsOf, problemText } from "./problems.js";

/** @param {AlertInfo} alert */
function description(alert) {
    return [
        alert.type,
        alert.smtp_to.join(", ") || alert.command || alert.endpoint,
        alert.after !== "0s" && `after ${shortDuration(alert.after)}`,
        alert.hours && `${alert.hours} for ${shortDuration(alert.hours_for)}`,
        alert.turn && `turn ${alert.turn}`,
        alert.report !== "off" && `${alert.report} report`,
    ].filter(Boolean).join(" · ");
}

/** @param {AlertInfo} alert */
function nextPeriods({ periods = [] }) { // a daemon of the last release has none
    const [current, next] = periods[0]?.active ? periods : [undefined, periods[0]];
    return [
        current && el("p", { class: "small good" }, `Current period: ${periodText(current.from, current.until)}`),
        next && el("p", { class: "small dim" }, `Next period: ${periodText(next.from, next.until)}`),
    ];
}

/** @param {AlertInfo} alert @param {Problem[]} problems */
function row(alert, problems) {
    const toggle = () => setEnabled("Alert", alert, alert.disabled);
    const content = [
        el("b", {}, alert.name),
        alert.default && badge("all checks"),
        alert.customer && badge("customer"),
        alert.tags.map(tag => badge(tag)),
        alert.disabled && badge("disabled", "notice"),
        el("p", { class: "small dim" }, description(alert)),
        nextPeriods(alert),
        problems.map(problem => el("p", { class: `small ${toneOf(problem.severity)}` }, problemText(problem))),
    ];
    return item(alert.id, null, content,
        may("test") && button("Test", () => testAlert(alert), "quiet"),
        may("configure") && button("Edit", () => editAlert(alert.id), "quiet"),
        may("configure") && button("Copy", () => copyAlert(alert.id), "quiet"),
        may("pause") && button(alert.disabled ? "Enable" : "Disable", toggle, "quiet"),
        may("configure") && button("Remove", () => removeObject("Alert", alert), "quiet danger"));
}

/** @param {Cluster} cluster */
export function alertsView(cluster) {
    const { alerts } = cluster;
    return card("Alerts", may("configure") && button("Add alert", addAlert, "primary"),
        alerts.map(alert => row(alert, problemsOf(cluster, alert.id))),
        alerts.length === 0 && emptyState("No alerts", "Without an alert, an outage sends no notification."));
}
