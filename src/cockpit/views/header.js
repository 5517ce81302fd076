// SPDX-License-Identifier: LGPL-2.1-or-later
// The summary of health and the tabs, above every view.

import { mayOnlyRead } from "../access.js";
import { el } from "../ui/dom.js";
import { callout, icon, toneOf } from "../ui/parts.js";

/** @param {Summary} summary @param {{name: string, title: string}[]} tabs @param {string} current */
export function header(summary, tabs, current) {
    const rest = summary.text.slice(`${summary.headline}.`.length);
    return [
        el("div", { class: "health", role: "status" },
            icon(toneOf(summary.unstable ? "unstable" : summary.state)),
            el("div", {}, el("h1", {}, summary.headline), el("p", { class: "dim" }, rest))),
        summary.hint && callout("notice", summary.hint),
        mayOnlyRead() && el("p", { class: "small dim" },
            "You can only read. To make changes, turn on administrative access or ask for a role."),
        el("nav", { "aria-label": "Uptime" }, tabs.map(({ name, title }) =>
            el("a", { href: `#/${name}`, "aria-current": name === current && "page" }, title))),
    ];
}
