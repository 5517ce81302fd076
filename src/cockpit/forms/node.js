// SPDX-License-Identifier: LGPL-2.1-or-later
// Changes of the nodes that a cluster has. add-node.js, invite.js and join.js add one.

import { change, may } from "../access.js";
import { list } from "../host.js";
import { rowWithId } from "../objects.js";
import { el, update } from "../ui/dom.js";
import { showMessage, showWarning } from "../ui/messages.js";
import { button, callout } from "../ui/parts.js";
import { namesText } from "../ui/words.js";
import { changesFrom, isSame } from "./control.js";
import { guardEdit, readRemovalEffects } from "./effects.js";
import { closingForm, openForm } from "./form.js";
import { labelled, removeAsShown, revisionOf } from "./revision.js";
import { offerServing, readServing } from "./serving.js";

export const TWO_ARE_WEAKER = "Two nodes are weaker than one, until the third is there. If either of the two fails, " +
    "no outage is reported, and you can change nothing, not even remove that node.";

export const GETS_PASSWORDS = "The new node gets all your passwords. Add only a host that you control.";

/** @type {Field} */
export const ADDRESS_FIELD = {
    name: "advertise", label: "Address", input: "line", example: "alpha.example.com:9901", required: true,
    help: "The host and the TCP port at which the other nodes reach this node. Open that port in the firewall.",
    isShown: values => !values.outbound_only,
};

/** @type {Field} */
export const OUTBOUND_FIELD = {
    name: "outbound_only", label: "Outbound-only", input: "bool",
    help: "For a host behind NAT. A cluster can have one such node.",
};

/**
 * For a field to which the daemon gives another meaning if it is empty.
 * @param {Row} values
 * @param {string} field
 */
export function demand(values, field) {
    if (!values[field])
        throw Object.assign(new Error("Fill in this field."), { field });
    return values[field];
}

/**
 * If the user has typed only a host, the node keeps its port.
 * @param {Row} values
 * @param {PeerInfo} peer
 */
export function typedAddress(values, peer) {
    const typed = demand(values, "advertise");
    const [port = ""] = peer.advertise.match(/:\d+$/) ?? [];
    return /^([^:]+|\[.*\])$/.test(typed) ? typed + port : typed;
}

/** Neither a join nor a restore turns that on. They have succeeded by now, so this never fails. */
export async function offerToServe() {
    const serving = await readServing().catch(() => null);
    return serving && closingForm(offerServing(serving, "This host serves no status pages, and takes no beats."));
}

/** @param {PeerInfo} peer @returns {import("./revision.js").Subject} */
export function nodeSubject(peer) {
    /** @param {PeerInfo} row */
    const valuesOf = row => ({ ...row, id: row.node_id, outbound_only: !row.advertise });
    return {
        name: `node ${peer.name}`,
        shown: valuesOf(peer),
        read: async () => rowWithId((await list("ListPeers")).map(valuesOf), peer.node_id),
        fields: labelled({ name: "Name", advertise: "Address", joining: "Joining" }),
    };
}

/** @param {PeerInfo} peer */
export function editNode(peer) {
    const subject = nodeSubject(peer);
    /** @type {import("./form.js").Form} */
    const form = openForm({
        title: `Edit node ${peer.name}`,
        fields: [{ name: "name", label: "Name", input: "line", required: true }, ADDRESS_FIELD, OUTBOUND_FIELD],
        values: subject.shown,
        verb: "Save",
        subject,
        async submit(values) {
            const name = demand(values, "name");
            const advertise = values.outbound_only ? "" : typedAddress(values, peer);
            const changes = changesFrom(form.shown, { name, advertise });
            if (isSame(changes, {}))
                return true;
            if (!await mayEdit())
                return false;
            /** @type {Row} */
            const fields = { ...changes, ...revisionOf(form.shown) };
            await change("manage-peers", "EditNode", peer.node_id, fields);
            showMessage(`Saved node ${name}.`);
            return true;
        },
    });
    /** @type {() => Promise<boolean>} */
    const mayEdit = guardEdit(form, "manage-peers", "EditNode", peer.node_id);
}

/** The node is removed by now, so an error here must not pass for a failed removal. */
async function rotateSecret() {
    try {
        await change("manage-trust", "RotateSecret");
        return true;
    } catch (error) {
        const { fact, message } = /** @type {Failure} */ (error);
        const retry = async () => await rotateSecret() && showMessage("Changed the cluster secret.");
        showMessage(`The cluster secret was not changed: ${fact || message}`, "bad", button("Try again", retry));
        return false;
    }
}

/** @param {PeerInfo} peer @param {PeerInfo[]} peers all of them @param {Content} effects */
function removalFacts(peer, peers, effects) {
    const offline = peers.filter(each => !each.live && !each.joining).map(({ name }) => ({ name }));
    return [
        el("p", {}, `${peer.name} is ${peer.live ? "live" : "offline"}. The cluster will block its key, so it can ` +
            "join again only after a reset. Its disk keeps the passwords of your checks and alerts. " +
            "A new node of the same name takes its place in all checks."),
        effects,
        peer.live && offline.length > 0 && callout("notice",
            `Start or remove ${namesText(offline)} first. An offline node may otherwise be unable to return.`),
        peers.length === 3 && callout("notice", TWO_ARE_WEAKER),
    ];
}

/** @param {PeerInfo} peer @param {PeerInfo[]} peers all of them */
export async function removeNode(peer, peers) {
    const effects = await readRemovalEffects("manage-peers", "RemoveNode", [peer.node_id]);
    const facts = el("div", { class: "stack" }, removalFacts(peer, peers, effects));
    let isKnownOffline = !peer.live;

    async function showFacts() {
        const now = await list("ListPeers");
        const latest = now.find(({ node_id: id }) => id === peer.node_id) ?? peer;
        update(facts, removalFacts(latest, now, effects));
        return latest;
    }

    /** The user may have read the dialog before the node returned, and the removal cannot be undone. */
    async function demandNoReturn() {
        const { live } = await showFacts();
        const hasReturned = isKnownOffline && live;
        isKnownOffline = !live;
        if (hasReturned)
            throw new Error(`${peer.name} has returned, and is not removed yet. To remove it, choose Remove again.`);
    }

    /** @type {import("./form.js").Form} */
    const form = openForm({
        title: `Remove node ${peer.name}?`,
        intro: facts,
        fields: [{
            name: "rotate", label: "Change the secret", input: "bool", default: "true",
            help: "The removed host knows the cluster secret. Changing it also withdraws all invitations.",
            isShown: () => may("manage-trust"),
        }],
        verb: "Remove",
        isDangerous: true,
        subject: nodeSubject(peer),
        async submit({ rotate }) {
            await demandNoReturn();
            await removeAsShown("manage-peers", "Node", peer.node_id, form.shown);
            if (!rotate)
                showWarning("The removed host still knows the cluster secret.", null);
            const isRotated = rotate && await rotateSecret();
            showMessage(`Removed node ${peer.name}${isRotated ? ", and changed the cluster secret" : ""}.`);
        },
    });
    form.followCluster(showFacts);
}

/** @param {Properties} node which was removed */
export function resetNode(node) {
    openForm({
        title: `Reset node ${node.Name}?`,
        intro: "First make sure that the other nodes no longer list this node. It then starts empty, and can join " +
            "a cluster again. Its old files stay on its disk, with the passwords of your checks and alerts.",
        verb: "Reset",
        isDangerous: true,
        async submit(_, form) {
            const [directory] = await change("manage-trust", "ResetNode", node.NodeId);
            showMessage(`This node was reset. Its old files are in ${directory}.`, "notice");
            form.leadTo(["checks"]);
        },
    });
}
