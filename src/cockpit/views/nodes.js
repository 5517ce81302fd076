// SPDX-License-Identifier: LGPL-2.1-or-later
// The nodes, the precautions against losing them all, and the findings of "quctl doctor".

import { isAdministrator, may } from "../access.js";
import { downloadBackup } from "../forms/backup.js";
import { editHeartbeat, hasHeartbeat } from "../forms/heartbeat.js";
import { inviteNode, withdrawInvitation } from "../forms/invite.js";
import { TWO_ARE_WEAKER, editNode, removeNode, resetNode } from "../forms/node.js";
import { mendButton } from "../forms/remedy.js";
import { list, quctl } from "../host.js";
import { redraw } from "../live.js";
import { el } from "../ui/dom.js";
import { actions, badge, button, callout, card, icon, item, toneOf } from "../ui/parts.js";
import { sentenceOf, timeText } from "../ui/words.js";

const VERDICTS = ["fail", "warn", "ok"];

/**
 * The doctor connects to mail servers, so it runs once for each visit, and when the nodes change.
 * @type {{at: number, findings?: Finding[]}?}
 */
let diagnosis = null;
let diagnosedNodes = "";
cockpit.addEventListener("locationchanged", () => { diagnosis = null; });

async function diagnose() {
    /** @type {typeof diagnosis} */
    const started = diagnosis = { at: Date.now() };
    started.findings = await quctl("doctor")
        .catch(error => [{ name: "doctor", verdict: "fail", detail: error.message, remedy: "", action: null }]);
    redraw();
}

/**
 * A node is removed from another one, which can then change the cluster secret.
 * @param {Summary["nodes"][0]} node
 * @param {PeerInfo[]} peers
 * @param {boolean} mayChange
 */
function nodeRow(node, peers, mayChange) {
    const peer = peers.find(each => each.node_id === node.node_id);
    return item(node.node_id, icon(toneOf(node.state)), [
        el("b", {}, node.name),
        node.self && badge("this host"),
        el("p", { class: "small dim" }, [peer?.advertise, node.text || node.state].filter(Boolean).join(" · ")),
        el("p", { class: "small bad" }, node.problem),
    ], mayChange && peer && [
        !node.self && button("Remove", () => removeNode(peer, peers), "quiet danger"),
        button("Edit", () => editNode(peer), "quiet"),
    ]);
}

/** @param {Invitation} invitation @param {boolean} mayChange */
function invitationRow({ id, expires }, mayChange) {
    return item(id, icon("dim"),
        [el("b", {}, `Invitation ${id}`), el("p", { class: "small dim" }, `Valid until ${timeText(expires)}`)],
        mayChange && button("Withdraw", () => withdrawInvitation(id), "quiet danger"));
}

/** @param {Cluster} cluster */
function membershipNote({ overview, summary, node, hasQuorum }) {
    const removal = overview.problems.find(problem => problem.kind === "node-removed");
    if (removal) {
        return callout("bad", `${sentenceOf(removal.fact)}.`,
            may("manage-trust") && button("Reset this node", () => resetNode(node)));
    }
    if (!hasQuorum) {
        return callout("bad", "Without a quorum, you cannot change the nodes. Start the missing nodes. " +
            "If they are lost, follow \"Recover from a lost majority\" in the manual.");
    }
    return summary.nodes.length === 2 && callout("notice", TWO_ARE_WEAKER);
}

/** @param {boolean} isHeartbeatSet */
function precautionsCard(isHeartbeatSet) {
    /** @param {string} title @param {string} text @param {Content} action */
    const row = (title, text, action) =>
        item(title, null, [el("b", {}, title), el("p", { class: "small dim" }, text)], action);
    return card("If all nodes fail", null,
        row("Heartbeat URL",
            isHeartbeatSet ? "Set. That service notifies you when the calls stop."
                : "Not set. Only an outside service can notify you then.",
            may("configure") && button("Set the URL", () => editHeartbeat(isHeartbeatSet))),
        row("Backup", "An administrator can save the configuration and the history in one file.",
            isAdministrator() && button("Download a backup", downloadBackup)));
}

/** @param {Finding} finding */
function findingRow({ name, verdict, detail, remedy, action }) {
    return item(name, icon(toneOf(verdict)), [
        el("b", {}, name),
        verdict !== "ok" && badge(verdict, toneOf(verdict)),
        el("p", { class: "small" }, detail),
        remedy && el("details", { class: "small" }, el("summary", {}, "How to fix it in a shell"), remedy),
    ], mendButton(action));
}

function doctorCard() {
    if (!diagnosis?.findings)
        return card("Doctor", null, el("p", { class: "dim" }, "Examining this node…"));
    const { at, findings } = diagnosis;
    return card("Doctor", actions(el("p", { class: "small dim" }, timeText(at)), button("Run again", diagnose)),
        VERDICTS.flatMap(verdict => findings.filter(finding => finding.verdict === verdict)).map(findingRow));
}

/** @param {Cluster} cluster */
export async function nodesView(cluster) {
    const [peers, invitations, isHeartbeatSet] =
        await Promise.all([list("ListPeers"), list("ListInvitations"), hasHeartbeat(cluster.node)]);
    const nodes = JSON.stringify(peers.map(peer => [peer.name, peer.advertise, peer.joining]));
    if (!diagnosis || nodes !== diagnosedNodes)
        diagnose();
    diagnosedNodes = nodes;

    const mayChange = may("manage-peers") && cluster.hasQuorum;
    return [
        card("Nodes", mayChange && button("Invite a node", inviteNode, "primary"),
            membershipNote(cluster),
            cluster.summary.nodes.map(node => nodeRow(node, peers, mayChange)),
            invitations.map(invitation => invitationRow(invitation, mayChange))),
        precautionsCard(isHeartbeatSet),
        doctorCard(),
    ];
}
