// SPDX-License-Identifier: LGPL-2.1-or-later
// The alerts: where notifications go.

import { may } from "../access.js";
import { addAlert, editAlert, testAlert } from "../forms/alert.js";
import { removeObject, setEnabled } from "../forms/object.js";
import { shortDuration } from "../forms/widgets.js";
import { el } from "../ui/dom.js";
import { badge, button, card, emptyState, item } from "../ui/parts.js";

/** @param {Row} alert */
function description(alert) {
    return [
        alert.type,
        alert.smtp_to.join(", ") || alert.command || alert.endpoint,
        alert.after !== "0s" && `after ${shortDuration(alert.after)}`,
        alert.hours && `${alert.hours} for ${shortDuration(alert.hours_for)}`,
    ].filter(Boolean).join(" · ");
}

/** @param {Row} alert @param {Summary} summary */
function row(alert, summary) {
    const failure = summary.failing_alerts.find(failing => failing.id === alert.id);
    const toggle = () => setEnabled("Alert", alert, alert.disabled);
    const content = [
        el("b", {}, alert.name),
        alert.default && badge("all checks"),
        alert.tags.map((/** @type {string} */ tag) => badge(tag)),
        alert.disabled && badge("disabled", "notice"),
        failure && badge("failing", "bad"),
        el("p", { class: "small dim" }, description(alert)),
        el("p", { class: "small bad" }, failure?.reason),
    ];
    return item(alert.id, null, content,
        may("test") && button("Test", () => testAlert(alert), "quiet"),
        may("configure") && button("Edit", () => editAlert(alert.id), "quiet"),
        may("pause") && button(alert.disabled ? "Enable" : "Disable", toggle, "quiet"),
        may("configure") && button("Remove", () => removeObject("Alert", alert), "quiet danger"));
}

/** @param {Cluster} cluster */
export function alertsView({ alerts, summary }) {
    return card("Alerts", may("configure") && button("Add alert", addAlert, "primary"),
        alerts.map(alert => row(alert, summary)),
        alerts.length === 0 && emptyState("No alerts", "Without an alert, an outage sends no notification."));
}
