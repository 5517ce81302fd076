// SPDX-License-Identifier: LGPL-2.1-or-later
// Lets a new or empty node join a cluster, with a token of invite.js.

import { change } from "../access.js";
import { currentCluster } from "../live.js";
import { splitError } from "../ui/advice.js";
import { el } from "../ui/dom.js";
import { openForm } from "./form.js";
import { growthWarnings } from "./growth.js";
import { isOnlyLocal } from "./invite.js";
import { ADDRESS_FIELD, OUTBOUND_FIELD, TWO_ARE_WEAKER, demand, offerToServe } from "./node.js";

/** @type {Field[]} */
const FIELDS = [
    {
        name: "token", label: "Token", input: "text", required: true,
        help: "On a node of the cluster, open the tab Nodes, and choose \"Invite a node\".",
    },
    { name: "name", label: "Name", input: "line", example: "bravo", required: true, help: "Each node needs its own." },
    {
        ...ADDRESS_FIELD, example: "bravo.example.com:9901", required: false,
        help: `${ADDRESS_FIELD.help} By default, the cluster takes the address that it sees.`,
    },
    OUTBOUND_FIELD,
];

/** @param {string} pasted a token, or the whole command that quctl prints */
const tokenIn = pasted => pasted.replace(/^[^]*quctl\s+join\s/, "").replace(/\s--outbound-only$/, "");

/**
 * An error without a field is mostly about the way to the cluster.
 * @param {Failure} error
 * @returns {never}
 */
function throwWithButtons(error) {
    if (error.field)
        throw error;
    const { fact, forShell } = splitError(error.message);
    throw new Error(`${fact}\nThe cluster's tab Nodes makes a new token, and edits the address of a node. ` +
        `If the cluster is behind NAT, cancel, and choose "Make a token". ${forShell}`.trim());
}

export function joinCluster() {
    const address = currentCluster()?.node.Advertise ?? "";
    openForm({
        title: "Join a cluster",
        intro: el("p", {}, `This node gets the checks, alerts and passwords of the cluster. ${TWO_ARE_WEAKER}`),
        fields: FIELDS,
        values: { advertise: isOnlyLocal(address) ? "" : address },
        verb: "Join",
        /** @param {Partial<JoinOptions>} values */
        async submit(values, form) {
            /** @type {Partial<JoinOptions>} */
            const options = {
                token: tokenIn(demand(values, "token")),
                name: demand(values, "name"),
                outbound_only: values.outbound_only,
                ...values.advertise?.trim() && { advertise: values.advertise.trim() },
            };
            form.showOutcome(el("p", {}, "Joining may take a minute. It continues if you close this form."), []);
            const [, name, advertise] = await change("manage-trust", "Join", options).catch(throwWithButtons);
            const result = el("p", {}, `This host is now node ${name}${advertise && `, at ${advertise}`}.`);
            form.leadTo(["nodes"]);
            const intro = el("div", { class: "stack" }, result, await offerToServe(), growthWarnings());
            openForm({ follows: form, title: "Joined the cluster", intro, verb: "Done" });
        },
    });
}
