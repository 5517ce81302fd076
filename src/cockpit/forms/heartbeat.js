// SPDX-License-Identifier: LGPL-2.1-or-later
// The URL that the cluster calls while it works. It is a secret, so the page only learns whether there is one.

import { change } from "../access.js";
import { call } from "../host.js";
import { el } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { openForm } from "./form.js";
import { revisionOf, settingsSubject } from "./revision.js";

/** @type {Map<string, boolean>} */
const isSetIn = new Map();

/**
 * The configuration may be large, so each version of it is read once.
 * @param {Properties} node
 */
export async function hasHeartbeat(node) {
    const version = `${node.ClusterId} ${node.ConfigVersion}`;
    if (!isSetIn.has(version)) {
        const [configuration] = await call("GetDocument");
        isSetIn.clear();
        isSetIn.set(version, /^heartbeat_url:/m.test(configuration));
    }
    return Boolean(isSetIn.get(version));
}

export async function editHeartbeat() {
    const subject = await settingsSubject({ heartbeat_url: "URL" },
        async node => ({ heartbeat_url: await hasHeartbeat(node) ? { kept: true } : "" }));
    const isSet = subject.shown.heartbeat_url !== "";
    openForm({
        title: "Set the heartbeat URL",
        intro: el("p", {}, "The cluster calls this URL every minute while it has a quorum. " +
            "Get one from a heartbeat service, and allow a grace time of a few minutes there."),
        fields: [{
            name: "heartbeat_url", label: "URL", input: "line", secret: true,
            example: "https://heartbeat.example.com/TOKEN", help: isSet ? "To stop the calls, choose None." : "",
        }],
        values: subject.shown,
        verb: "Save",
        subject,
        async submit(values, form) {
            const { heartbeat_url: url } = form.changes();
            if (url === undefined)
                return;
            await change("configure", "EditCluster", { heartbeat_url: url, ...revisionOf(form.shown) });
            showMessage(url ? "Saved the heartbeat URL." : "Removed the heartbeat URL.");
        },
    });
}
