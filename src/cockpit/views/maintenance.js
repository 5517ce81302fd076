// SPDX-License-Identifier: LGPL-2.1-or-later
// The maintenance windows.

import { may } from "../access.js";
import * as forms from "../forms/maintenance.js";
import { removeObject } from "../forms/object.js";
import { list } from "../host.js";
import { el } from "../ui/dom.js";
import { badge, button, card, emptyState, item } from "../ui/parts.js";
import { periodText } from "../ui/words.js";

/** @param {MaintenanceInfo} period @param {Summary["nodes"]} nodes a node that reboots has a period, by its ID */
function row(period, nodes) {
    const checks = period.checks.map(id => nodes.find(node => node.node_id === id)?.name ?? id);
    const hasFuture = period.schedule || !period.active;
    const content = [
        el("b", {}, period.name),
        period.active && badge("active", "notice"),
        period.schedule && badge(forms.scheduleText(period.schedule)),
        el("p", {}, period.from && periodText(period.from, period.until)),
        el("p", { class: "small dim" },
            `Covers ${period.all ? "all checks" : checks.join(", ")}`,
            period.tags.map(tag => badge(tag))),
        el("p", { class: "small" }, period.reason),
        el("p", { class: "small" }, period.announce && `Text for status pages: ${period.announce}`),
    ];
    return item(period.id, null, content, may("on-call") && [
        period.active && button("Extend", () => forms.extendMaintenance(period.name), "quiet"),
        period.active && button("End now", () => forms.endMaintenance(period.name), "quiet"),
        button("Edit", () => forms.editMaintenance(period.id), "quiet"),
        hasFuture && button("Remove", () => removeObject("Window", period), "quiet danger"),
    ]);
}

/** @param {Cluster} cluster */
export async function maintenanceView({ summary }) {
    const periods = await list("ListWindows");
    return card("Maintenance", may("on-call") && button("Add maintenance", () => forms.startMaintenance([]), "primary"),
        periods.map(period => row(period, summary.nodes)),
        periods.length === 0 && emptyState("No maintenance", "During maintenance, an outage sends no notification."));
}
