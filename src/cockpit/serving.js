// SPDX-License-Identifier: LGPL-2.1-or-later
// Whether this host serves status pages and takes beats. One socket does both.

import { isAdministrator } from "./access.js";
import { openForm } from "./forms/form.js";
import { announceEdit, run } from "./host.js";
import { currentCluster } from "./live.js";
import { el } from "./ui/dom.js";
import { showMessage } from "./ui/messages.js";
import { button, callout } from "./ui/parts.js";

const UNIT = "quptime-http-public.socket";
const PORT = 9902;

/**
 * The origin is where other hosts reach this one once it is on. It is empty if they cannot.
 * @typedef {{state: "missing" | "off" | "local" | "on", origin: string, socket?: string}} Serving
 */

/** @param {string} host */
const isLoopback = host => /^(localhost|127\..*|\[::1\]|)$/.test(host);

/** The name by which other hosts most likely reach this one. */
async function nameOfHost() {
    const advertised = currentCluster()?.node.Advertise.replace(/:\d+$/, "") ?? "";
    return [advertised, location.hostname].find(host => !isLoopback(host)) ?? (await run(["uname", "-n"])).trim();
}

/** @returns {Promise<Serving>} */
export async function readServing() {
    const unit = await run(["systemctl", "show", "--property=LoadState,ActiveState,Listen", UNIT]);
    const [, socket = ""] = unit.match(/^Listen=(.*) \(/m) ?? [];
    const [, address = "", port = ""] = socket.match(/^(.*):(\d+)$/) ?? [];
    if (!unit.includes("LoadState=loaded"))
        return { state: "missing", origin: `http://${await nameOfHost()}:${PORT}` };
    const isActive = unit.includes("ActiveState=active");
    if (isLoopback(address))
        return { state: isActive ? "local" : "off", origin: "", socket };
    const host = ["[::]", "0.0.0.0"].includes(address) ? await nameOfHost() : address;
    return { state: isActive ? "on" : "off", origin: `http://${host}:${port}` };
}

export const EXPOSURE = `Anyone who reaches TCP port ${PORT} of this host can then read the status pages, without ` +
    "TLS. Jobs and servers with a token can report there, and their beats are encrypted if they use the pin.";

export function serve() {
    return run(["systemctl", "enable", "--now", UNIT], { asRoot: true }).finally(announceEdit);
}

function askAndServe() {
    openForm({
        title: "Serve status pages and take beats?",
        intro: EXPOSURE,
        verb: "Serve",
        submit: () => serve().then(() => showMessage("This host now serves status pages and takes beats.")),
    });
}

/**
 * Says what is missing, if anything is.
 * @param {Serving} serving
 * @param {string} fact
 * @param {() => unknown} action
 */
export function offerServing({ state }, fact, action = askAndServe) {
    if (state === "missing")
        return callout("notice", `${fact} Install the package quptime-http.`);
    return state === "off" && callout("notice", fact, isAdministrator()
        ? button("Serve from this host", action)
        : el("p", { class: "small dim" }, "An administrator can turn that on."));
}
