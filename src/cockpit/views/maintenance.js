// SPDX-License-Identifier: LGPL-2.1-or-later
// The maintenance windows.

import { may } from "../access.js";
import { removeObject } from "../forms/object.js";
import { endMaintenance, extendMaintenance, startMaintenance } from "../forms/on-call.js";
import { list } from "../host.js";
import { el } from "../ui/dom.js";
import { badge, button, card, emptyState, item, periodText } from "../ui/parts.js";

/** @param {Row} period */
function row(period) {
    const hasFuture = period.schedule || !period.active;
    const content = [
        el("b", {}, period.name),
        period.active && badge("active", "notice"),
        period.schedule && badge(period.schedule),
        el("p", {}, period.from && periodText(period.from, period.until)),
        el("p", { class: "small dim" },
            `Covers ${period.all ? "all checks" : period.checks.join(", ")}`,
            period.tags.map((/** @type {string} */ tag) => badge(tag))),
        el("p", { class: "small" }, period.reason),
        el("p", { class: "small" }, period.announce && `Announced: ${period.announce}`),
    ];
    return item(period.id, null, content, may("on-call") && [
        period.active && button("Extend", () => extendMaintenance(period.name), "quiet"),
        period.active && button("End now", () => endMaintenance(period.name), "quiet"),
        hasFuture && button("Remove", () => removeObject("Window", period), "quiet danger"),
    ]);
}

export async function maintenanceView() {
    const periods = await list("ListWindows");
    return card("Maintenance", may("on-call") && button("Start maintenance", () => startMaintenance([]), "primary"),
        periods.map(row),
        periods.length === 0 && emptyState("No maintenance", "During maintenance, an outage sends no notification."));
}
