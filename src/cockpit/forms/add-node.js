// SPDX-License-Identifier: LGPL-2.1-or-later
// The new host makes a token, and a member connects to it. So the member may be behind NAT.

import { change } from "../access.js";
import { list } from "../host.js";
import { el, update } from "../ui/dom.js";
import { manualLink } from "../ui/manual.js";
import { callout } from "../ui/parts.js";
import { copyable } from "./clipboard.js";
import { openForm } from "./form.js";
import { growthWarnings } from "./growth.js";
import { GETS_PASSWORDS, TWO_ARE_WEAKER, demand } from "./node.js";

/** @type {Field[]} */
const FIELDS = [
    { name: "token", label: "Token", input: "text", required: true, help: "As the command prints it." },
    {
        name: "advertise", label: "Address", input: "line", example: "bravo.example.com", required: true,
        help: "The name or IP address of the new host. All nodes will connect to it.",
    },
    { name: "name", label: "Name", input: "line", example: "bravo", required: true, help: "Each node needs its own." },
];

/**
 * @param {string} name @param {boolean} becameOutboundOnly @param {boolean} isSecond
 * @param {import("./form.js").Form} follows
 */
function showAdded(name, becameOutboundOnly, isSecond, follows) {
    openForm({ follows, title: `Added node ${name}`, verb: "Done", intro: el("div", { class: "stack" }, [
        el("p", {}, `Node ${name} now has your checks and alerts, and votes.`),
        becameOutboundOnly && el("p", {}, "This node is now outbound-only, because its address was on loopback. " +
            "It connects to the other nodes, and needs no open port."),
        isSecond && callout("notice", TWO_ARE_WEAKER),
        growthWarnings(),
    ]) });
}

export async function addNode() {
    const isSecond = (await list("ListPeers")).length === 1;
    openForm({
        title: "Add a node",
        intro: el("div", { class: "stack" },
            callout("notice", GETS_PASSWORDS),
            el("p", {}, "Install quptime on the new host, and open its TCP port 9901. If the new host is behind NAT, " +
                "choose \"Invite a node\" instead. See ", manualLink("From one host to three", "growing"), "."),
            copyable("With Docker, run this there", "docker exec quptime quctl -q node token"),
            copyable("With packages, run this there", "sudo quctl -q node token")),
        fields: FIELDS,
        verb: "Add",
        async submit(values, form) {
            const options = Object.fromEntries(FIELDS.map(({ name }) => [name, demand(values, name)]));
            form.showOutcome(el("p", {}, "This may take two minutes. It continues if you close this form."), []);
            const [, name, becameOutboundOnly] = await change("manage-peers", "AddNodeByToken", options);
            showAdded(name, becameOutboundOnly, isSecond, form);
        },
    });
}

/** On the new host, instead of the command. */
export async function showNodeToken() {
    const [token] = await change("manage-trust", "MakeNodeToken", {});
    const intro = el("div", { class: "stack" },
        el("p", {}, "Open TCP port 9901 of this host. On a node of your cluster, choose ",
            el("b", {}, "Add a node"), " under Nodes, and paste this token. It works once, within an hour."),
        copyable("Token", token),
        el("p", {}, "Add no check or alert here until then. This host will get those of the cluster, with " +
            "their passwords."));
    const form = openForm({ title: "Let a cluster add this host", intro, verb: "Done" });
    form.followCluster(async () => {
        if ((await list("ListPeers")).length > 1)
            update(intro, el("p", {}, "This host has joined the cluster, so the token is used up."));
    });
}
