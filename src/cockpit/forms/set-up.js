// SPDX-License-Identifier: LGPL-2.1-or-later
// Makes this host the first node of a cluster.

import { needsRoot } from "../access.js";
import { QUCTL, announceChange, run } from "../host.js";
import { openForm } from "./form.js";

// The output has the cluster secret, which stays on the host.
const INIT = ["sh", "-c", 'exec "$@" >/dev/null', "sh", ...QUCTL, "init"];

/** @type {Field[]} */
const INIT_FIELDS = [
    { name: "name", label: "Name", input: "line", help: "Set the name of this node (default: the host name)" },
    {
        name: "advertise", label: "Address", input: "line", example: "alpha.example.com:9901",
        help: "Set the address at which other nodes and jobs will reach this host. You can leave it empty.",
    },
];

export function initialize() {
    openForm({
        title: "Set up this host",
        fields: INIT_FIELDS,
        verb: "Set up",
        async submit(values) {
            const options = Object.entries(values).map(([name, value]) => `--${name}=${value}`);
            await run([...INIT, ...options], { asRoot: needsRoot("manage-trust") });
            announceChange();
        },
    });
}
