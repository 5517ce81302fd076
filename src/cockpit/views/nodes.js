// SPDX-License-Identifier: LGPL-2.1-or-later
// The nodes of the cluster, and the invitations for further ones.

import { may } from "../access.js";
import { addNode } from "../forms/add-node.js";
import { inviteNode, withdrawInvitation } from "../forms/invite.js";
import { TWO_ARE_WEAKER, editNode, removeNode, resetNode } from "../forms/node.js";
import { list } from "../host.js";
import { el } from "../ui/dom.js";
import { manualLink } from "../ui/manual.js";
import { actions, badge, button, callout, card, icon, item, toneOf } from "../ui/parts.js";
import { sentenceOf, timeText } from "../ui/words.js";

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
        return callout("bad", [
            "Without a quorum, you cannot change the nodes. Start the missing nodes. If they are lost, follow ",
            manualLink("Recover from a lost majority", "recovery/recover-from-a-lost-majority"), ".",
        ]);
    }
    return summary.nodes.length === 2 && callout("notice", TWO_ARE_WEAKER);
}

/** @param {Cluster} cluster */
export async function nodesView(cluster) {
    const [peers, invitations] = await Promise.all([list("ListPeers"), list("ListInvitations")]);
    const mayChange = may("manage-peers") && cluster.hasQuorum;
    const isRemoved = !cluster.hasQuorum && cluster.overview.problems.some(({ kind }) => kind === "node-removed");
    const waysToGrow = actions(button("Add a node", addNode, "primary"), button("Invite a node", inviteNode));
    return card("Nodes", mayChange && waysToGrow,
        membershipNote(cluster),
        // A removed node knows nothing about the others.
        cluster.summary.nodes.filter(node => node.self || !isRemoved).map(node => nodeRow(node, peers, mayChange)),
        invitations.map(invitation => invitationRow(invitation, mayChange)));
}
