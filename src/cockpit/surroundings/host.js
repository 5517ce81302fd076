// SPDX-License-Identifier: LGPL-2.1-or-later
// A host has the system bus, polkit and systemd, and Cockpit's shell is around the page.

import { isLoopback, publicNameOf } from "./host-name.js";
import { outputOf, startProcess } from "./process.js";

const NAME = "org.quptime1";
const BUS = "org.freedesktop.DBus";
const BUS_PATH = "/org/freedesktop/DBus";
const PUBLIC_UNIT = "quptime-http-public.socket";
const PUBLIC_PORT = 9902;
const AS_ROOT = { superuser: "require" };
const PRINT_GRANTED = 'for a; do if pkcheck -a "org.quptime1.$a" -p $$ >&2; then echo "$a"; fi & done; wait';

/** @param {string[]} argv */
const run = (...argv) => outputOf(startProcess(argv));
/** @param {string} unit */
const enable = unit => outputOf(startProcess(["systemctl", "enable", "--now", unit], AS_ROOT));
/** @param {Properties} node */
const nameOfHost = async node => publicNameOf(node) ?? (await run("uname", "-n")).trim();

/** @param {Properties} node @returns {Promise<Serving>} */
async function readServing(node) {
    const unit = await run("systemctl", "show", "--property=LoadState,ActiveState,Listen", PUBLIC_UNIT);
    const [, socket = ""] = unit.match(/^Listen=(.*) \(/m) ?? [];
    const [, address = "", port = ""] = socket.match(/^(.*):(\d+)$/) ?? [];
    if (!unit.includes("LoadState=loaded")) {
        const origin = `http://${await nameOfHost(node)}:${PUBLIC_PORT}`;
        return { state: "missing", origin, advice: "Install the package quptime-http." };
    }
    const isActive = unit.includes("ActiveState=active");
    if (isLoopback(address))
        return { state: isActive ? "local" : "off", origin: "", socket };
    const host = ["[::]", "0.0.0.0"].includes(address) ? await nameOfHost(node) : address;
    return { state: isActive ? "on" : "off", origin: `http://${host}:${port}` };
}

/** @type {Surroundings["watchRoot"]} */
function watchRoot(onChange) {
    const session = cockpit.dbus(null, { bus: "internal" });
    async function read() {
        const [{ v: method }] =
            await session.call("/superuser", `${BUS}.Properties`, "Get", ["cockpit.Superuser", "Current"]);
        onChange(method !== "none" && method !== "init");
    }
    session.subscribe({ path: "/superuser" }, read);
    return read();
}

/** @returns {Surroundings} */
export function onHost() {
    const bus = cockpit.dbus(BUS, { bus: "system" });
    return {
        watchDaemon(onChange) {
            bus.subscribe({ member: "NameOwnerChanged", arg0: NAME }, onChange);
            bus.addEventListener("close", onChange);
        },
        // Unlike a message to NAME, one to the unique name never starts a daemon that an administrator has stopped.
        findDaemon: () => bus.call(BUS_PATH, BUS, "GetNameOwner", [NAME]).then(([name]) => name,
            error => error.name === `${BUS}.Error.NameHasNoOwner` ? "" : Promise.reject(error)),
        busOf: name => ({ bus: "system", name }),
        quctl: ["quctl", "--system"],

        asRoot: AS_ROOT,
        watchRoot,
        readGranted: async actions =>
            (await run("sh", "-c", PRINT_GRANTED, "sh", ...actions)).split("\n").filter(Boolean),

        address: location.href.replace(/\/cockpit\/.*/, ""),
        phoneGuide: "cockpit/reach-cockpit-from-a-phone",
        offersCredentials: true,
        missingKinds: [],
        readServing,
        serve: () => enable(PUBLIC_UNIT),
        start: () => enable("quptime"),
        showLog: unit => cockpit.jump(`/system/logs#/?priority=info&service=${encodeURIComponent(unit)}.service`),
    };
}
