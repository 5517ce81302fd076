// SPDX-License-Identifier: LGPL-2.1-or-later
// Names the checks that only some nodes reach, and offers to probe them only from there. The daemon measures them.

import { change, may } from "../access.js";
import { call } from "../host.js";
import { el } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { button, callout } from "../ui/parts.js";
import { namesText } from "../ui/words.js";
import { openForm } from "./form.js";
import { changeOneByOne } from "./many-checks.js";

const HEADING = "These checks work only from some nodes, at a private address";
const RISK = "The other nodes can block their verdict, or cause a false DOWN.";
const POLL_MS = 500;
/** Without any new vote. The reason for this time is at PATIENCE_USEC in ctl/private-checks.c. */
const PATIENCE_MS = 65000;

/** @typedef {{rows: PrivateCheck[], pending: number, obstacle: string}} Measurement */

/** @returns {Promise<Measurement>} */
async function read() {
    const [rows, pending, obstacle] = await call("ListPrivateChecks");
    return { rows, pending, obstacle };
}

/** Asks until all nodes have voted on all checks, or no further vote arrives. */
async function measure() {
    let measured = await read();
    let [fewest, progressAt] = [measured.pending, performance.now()];
    while (measured.pending > 0 && performance.now() < progressAt + PATIENCE_MS) {
        await new Promise(resolve => setTimeout(resolve, POLL_MS));
        measured = await read();
        if (measured.pending < fewest)
            [fewest, progressAt] = [measured.pending, performance.now()];
    }
    return measured;
}

/** @param {Measurement} measured @param {PrivateCheck["kind"]} kind */
const rowsOf = ({ rows }, kind) => rows.filter(row => row.kind === kind);

/** @param {Measurement} measured */
const pendingRemark = ({ pending }) => pending > 0 && `Some nodes have not yet probed ${pending} of the checks. ` +
    "Before you add a further node, wait some minutes, and open the tab Nodes again.";

/** @param {Measurement} measured @returns {string[]} about the checks that are outside the offer */
function remarks(measured) {
    const [down, disputed] = [rowsOf(measured, "down"), rowsOf(measured, "public")];
    return [
        measured.obstacle && `Could not measure which nodes reach each check: ${measured.obstacle}. ` +
            "Nodes outside the network of a private target can cause a false DOWN. " +
            "When all nodes are live, open the tab Nodes again.",
        pendingRemark(measured),
        down.length > 0 && "These checks of private addresses are down, so they could not be measured: " +
            `${namesText(down, Infinity)}. When they work again, open the tab Nodes.`,
        disputed.length > 0 && "These checks fail from some nodes, but have a public address, " +
            `so that may be a real outage: ${namesText(disputed, Infinity)}.`,
    ].flatMap(text => text || []);
}

/** @param {PrivateCheck[]} rows @returns {string} the name of the node if it alone reaches them all, or "" */
function onlyNodeOf(rows) {
    const names = new Set(rows.flatMap(row => row.nodes));
    return names.size === 1 ? [...names][0] : "";
}

/**
 * By its revision, an edit fails if another user has changed the check since it was measured.
 * @param {Set<PrivateCheck>} left loses each check that is done, so that a second attempt continues
 */
async function limitNodes(left) {
    for (const row of left) {
        const edit = () => change("configure", "EditCheck", row.id, { nodes: row.nodes, revision: row.revision });
        await changeOneByOne([row], edit, () => left.delete(row));
    }
}

/** @param {Measurement} measured @param {string} title @param {Content} [before] */
function openOffer(measured, title, before) {
    const rows = rowsOf(measured, "private");
    const node = onlyNodeOf(rows);
    const cost = node ? `If only ${node} probes them, they are not monitored while ${node} is away.`
        : "If only these nodes probe them, they are not monitored while half of them are away.";
    const intro = el("div", { class: "stack" },
        before,
        remarks(measured).map(text => callout("notice", text)),
        rows.length > 0 && [
            el("p", {}, `${HEADING}:`),
            el("div", {}, rows.map(row => el("p", {}, el("b", {}, row.name), ` from ${row.nodes.join(", ")}`))),
            el("p", {}, `${RISK} ${cost}`),
        ]);
    if (rows.length === 0 || !may("configure"))
        return openForm({ title, intro, verb: "Done" });

    const left = new Set(rows);
    const form = openForm({
        title, intro, verb: `Probe them only from ${node || "these nodes"}`,
        async submit() {
            await limitNodes(left);
            showMessage(`Now only ${node ? `${node} probes` : "these nodes probe"} ${namesText(rows)}.`);
        },
    });
    form.cancelButton.replaceChildren("Not now");
    return form;
}

/**
 * The last dialog of a join, with the offer if there is one. The join is done, so an error here must not pass for
 * its failure.
 * @param {string} title
 * @param {Content} result of the join
 */
export async function offerPrivateChecks(title, result) {
    const measured = await measure().catch(error => ({ rows: [], pending: 0, obstacle: error.message }));
    openOffer(measured, title, result);
}

/** For the tab Nodes, and before a further node joins. */
export async function privateChecksCallout({ awaitsVotes = false, hasButton = true } = {}) {
    const measured = await (awaitsVotes ? measure() : read());
    const rows = rowsOf(measured, "private");
    if (rows.length === 0) {
        const remark = awaitsVotes && pendingRemark(measured);
        return remark && callout("notice", remark);
    }
    return callout("notice", `${HEADING}: ${namesText(rows)}. ${RISK}`,
        hasButton && button("Review", async () => openOffer(await read(), "Checks that only some nodes reach")));
}
