// SPDX-License-Identifier: LGPL-2.1-or-later
// Which checks the list shows, and in which order. All of that is in the address.

import { may } from "../access.js";
import { option, setOptions } from "../address.js";
import { addCheck } from "../forms/check.js";
import { holdOf } from "../forms/on-call.js";
import { el } from "../ui/dom.js";
import { button, chip, choice } from "../ui/parts.js";
import { millisecondsOf } from "../ui/words.js";
import { needsAttention } from "./problems.js";

const byName = new Intl.Collator(undefined, { numeric: true }).compare;
const SEVERITIES = ["critical", "warning", "info"];

/** @param {Check} check */
const rankOf = check => SEVERITIES.includes(check.severity) ? SEVERITIES.indexOf(check.severity)
    : SEVERITIES.length + Number(check.group === "disabled");

/**
 * The daemon's order stays among problems of one severity.
 * @type {Record<string, {title: string, compare: (a: Check, b: Check) => number}>}
 */
const ORDERS = {
    "": {
        title: "Problems first",
        compare: (a, b) => rankOf(a) - rankOf(b) || (rankOf(a) < SEVERITIES.length ? 0 : byName(a.name, b.name)),
    },
    name: { title: "By name", compare: (a, b) => byName(a.name, b.name) },
    response: { title: "Slowest first", compare: (a, b) => millisecondsOf(b.response) - millisecondsOf(a.response) },
};

/** @param {Summary} summary @returns {{name: string, title: string, has: (check: Check) => boolean}[]} */
const groupsOf = summary => [
    { name: "", title: "All", has: () => true },
    { name: "attention", title: "Needs attention", has: needsAttention },
    ...summary.groups.map(group => ({ ...group, has: (/** @type {Check} */ check) => check.group === group.name })),
    { name: "maintenance", title: "In maintenance", has: check => Boolean(holdOf(check, "maintenance")) },
];

/** @param {Record<string, string>} changes */
const setFilter = changes => setOptions({ ...changes, page: "" });

/** @param {Summary} summary */
export function findChecks(summary) {
    const words = option("search").toLowerCase().split(" ");
    const tag = option("tag");
    const groups = groupsOf(summary);
    const group = groups.find(({ name }) => name === option("show")) ?? groups[0];
    /** @param {Check} check */
    function matches(check) {
        const text = [check.name, check.type, check.target, check.reason, ...check.tags].join(" ").toLowerCase();
        return group.has(check) && (!tag || check.tags.includes(tag)) && words.every(word => text.includes(word));
    }
    return summary.checks.filter(matches).sort((ORDERS[option("sort")] ?? ORDERS[""]).compare);
}

/** @param {Check[]} checks */
export function toolbar(checks) {
    const tags = [...new Set([option("tag"), ...checks.flatMap(check => check.tags)])].filter(Boolean).sort(byName);
    const orders = Object.entries(ORDERS).map(([name, { title }]) => [name, title]);
    /** @param {{target: HTMLInputElement}} event */
    const oninput = event => setFilter({ search: event.target.value });
    const value = option("search");

    return el("div", { class: "toolbar" },
        el("input", { type: "search", placeholder: "Search", "aria-label": "Search", value, oninput }),
        tags.length > 0 &&
            choice("Tag", [["", "All tags"], ...tags.map(tag => [tag, tag])], option("tag"), tag => setFilter({ tag })),
        choice("Order", orders, option("sort"), sort => setFilter({ sort })),
        may("configure") && button("Add check", addCheck, "primary"));
}

/** @param {Summary} summary */
export function groupButtons(summary) {
    return groupsOf(summary).map(({ name, title, has }) => {
        const count = summary.checks.filter(has).length;
        const isChosen = name === option("show");
        return (count > 0 || isChosen) &&
            chip(name, [`${title} `, el("b", {}, String(count))], isChosen, () => setFilter({ show: name }));
    });
}
