// SPDX-License-Identifier: LGPL-2.1-or-later
// The daemon's list of problems. This page has no rule of its own about what needs attention.

import { remedyButton } from "../forms/remedy.js";
import { el } from "../ui/dom.js";
import { card, icon, item, toneOf } from "../ui/parts.js";
import { clockText } from "../ui/words.js";

/** @param {Problem} problem */
const needsAttention = problem => ["critical", "warning"].includes(problem.severity);

/** @param {Cluster} cluster @param {string} id of a check, an alert or a node */
export const problemsOf = (cluster, id) => cluster.overview.problems.filter(problem => problem.subject_id === id);

/** @param {Problem} problem */
export const problemText = ({ fact, retry_at: retryAt }) =>
    retryAt ? `${fact}. Retrying at ${clockText(retryAt)}.` : `${fact}.`;

/** @param {Problem} problem */
export function problemRow(problem) {
    return item(problem.id, icon(toneOf(problem.severity)), el("p", {}, problemText(problem)),
        remedyButton(problem.remedy));
}

/**
 * The problems of checks lead the list below. That of a node may be there too, as its check.
 * @param {Cluster} cluster
 * @param {Check[]} shown
 */
export function otherProblems({ overview, summary, alerts }, shown) {
    const nodes = summary.nodes.map(node => node.node_id).filter(id => !shown.some(check => check.id === id));
    const subjects = ["", ...alerts.map(alert => alert.id), ...nodes];
    const others =
        overview.problems.filter(problem => needsAttention(problem) && subjects.includes(problem.subject_id));
    return others.length > 0 && card("Needs attention", null, others.map(problemRow));
}
