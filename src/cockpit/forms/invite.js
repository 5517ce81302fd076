// SPDX-License-Identifier: LGPL-2.1-or-later
// Makes the token with which a new host joins. join.js takes it on that host.

import { change } from "../access.js";
import { list } from "../host.js";
import { isLoopback } from "../surroundings/host-name.js";
import { el } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { callout } from "../ui/parts.js";
import { namesText } from "../ui/words.js";
import { copyable } from "./clipboard.js";
import { openForm } from "./form.js";
import { ADDRESS_FIELD, TWO_ARE_WEAKER, nodeSubject, typedAddress } from "./node.js";
import { revisionOf } from "./revision.js";

const VALIDITY = "1h";
const BEHIND_NAT = "If this host is behind NAT, choose \"Add a node\" instead.";
const WILDCARDS = ["0.0.0.0", "[::]"];

/** @param {string} address with or without a port; an outbound-only node has none */
export function isOnlyLocal(address) {
    const host = address.replace(/:\d+$/, "").toLowerCase();
    return host !== "" && (isLoopback(host) || WILDCARDS.includes(host));
}

/** @param {string} address of this node @param {PeerInfo[]} peers @param {import("./form.js").Form} [follows] */
async function showNewToken(address, peers, follows) {
    const [, token] = await change("manage-peers", "InviteNode", VALIDITY);
    const offline = peers.filter(peer => !peer.live && !peer.joining).map(({ name }) => ({ name }));
    openForm({
        follows,
        title: "Invite a node",
        intro: el("div", { class: "stack" },
            peers.length === 1 && callout("notice", TWO_ARE_WEAKER),
            isOnlyLocal(address) && callout("notice", `Other hosts cannot reach this node at ${address}.`),
            offline.length > 0 && callout("notice",
                `If the new host replaces ${namesText(offline)}, remove the offline node first.`),
            el("p", {}, "Open this page on the new host, choose ", el("b", {}, "Join a cluster"),
                ", and paste this token. Keep it secret: for one hour, it admits any one host, " +
                "which gets all your passwords."),
            address && el("p", {}, `The new host will connect to ${address}. ${BEHIND_NAT}`),
            copyable("Token", token),
            el("details", {}, el("summary", {}, "If the new host has only a shell"),
                copyable("Run this there as root", `quctl join ${token}`))),
        verb: "Done",
    });
}

/** A token contains the address of this node, so that must be right first. */
export async function inviteNode() {
    const peers = await list("ListPeers");
    const own = peers.find(peer => peer.self);
    const present = own?.advertise ?? "";
    if (!own || !isOnlyLocal(present))
        return showNewToken(present, peers);

    openForm({
        title: "Set the address of this node",
        intro: el("p", {}, `Other hosts cannot reach this node at ${present}, so they could not join. ${BEHIND_NAT}`),
        fields: [ADDRESS_FIELD],
        verb: "Save and invite",
        subject: nodeSubject(own),
        async submit(values, form) {
            const advertise = typedAddress(values, own);
            await change("manage-peers", "EditNode", own.node_id, { advertise, ...revisionOf(form.shown) });
            await showNewToken(advertise, peers, form);
        },
    });
}

/** @param {string} id */
export async function withdrawInvitation(id) {
    await change("manage-peers", "WithdrawInvitation", id);
    showMessage("Withdrew the invitation. Its token no longer works.");
}
