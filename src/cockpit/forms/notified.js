// SPDX-License-Identifier: LGPL-2.1-or-later
// Which alerts notify about a check, and why. A box shows the effect, and not one of the two stored lists.

import { currentCluster } from "../live.js";
import { selectingEntry } from "../tags.js";
import { el, update } from "../ui/dom.js";
import { shortDuration } from "../ui/words.js";

/**
 * Why the alert applies although the check does not name it, or "".
 * @param {AlertInfo} alert
 * @param {Partial<CheckSettings>} check
 */
function inheritance(alert, { tags = [], no_default_alerts: hasNoDefault }) {
    const tag = selectingEntry(alert.tags, tags);
    if (alert.default && !hasNoDefault)
        return "all checks";
    return tag ? `tag ${tag}` : "";
}

/** @type {Maker} */
function notifiedWidget(field, [alertIds, suppressedIds]) {
    const [named, suppressed] = [new Set(alertIds), new Set(suppressedIds)];
    const content = el("div", { class: "names actions", role: "group", "aria-label": field.label });
    const alerts = currentCluster()?.alerts ?? [];

    /** @param {AlertInfo} alert @param {Partial<CheckSettings>} values */
    function checkbox(alert, values) {
        const { name } = alert;
        const reason = inheritance(alert, values);
        const checked = Boolean(reason || named.has(name)) && !suppressed.has(name);
        const remarks = [reason, alert.customer && "customer",
            alert.after !== "0s" && `after ${shortDuration(alert.after)}`, alert.disabled && "disabled"];

        function oninput() {
            named.delete(name);
            suppressed.delete(name);
            if (checked && reason)
                suppressed.add(name);
            else if (!checked && !reason)
                named.add(name);
        }
        return el("label", { class: "chip", "data-key": name },
            el("input", { type: "checkbox", checked, oninput }),
            name,
            el("span", { class: "small dim" }, remarks.filter(Boolean).join(", ")));
    }

    /** @param {Partial<CheckSettings>} values */
    function follow(values) {
        update(content, alerts.length > 0 ? alerts.map(alert => checkbox(alert, values))
            : el("p", { class: "dim" }, "There is no alert yet."));
    }

    return { content, follow, read: () => [[...named], [...suppressed]] };
}

/**
 * Replaces the two lists of alerts among the fields of a check with one.
 * @param {Field[]} fields
 * @returns {Field[]}
 */
export function withOneListOfAlerts(fields) {
    const parts = ["alert_ids", "suppress_alert_ids"];
    return fields.filter(field => field.name !== parts[1])
        .map(field => field.name === parts[0] ? { ...field, parts, help: "", make: notifiedWidget } : field);
}
