// SPDX-License-Identifier: LGPL-2.1-or-later
// In a container and in the demo, Cockpit serves only this page. The one login has the daemon's private socket, and so
// all rights. There is no systemd, and no shell of Cockpit that logs out or reconnects.

import { isLoopback, publicNameOf } from "./host-name.js";

const PING_TIMEOUT_MS = 90000;
const RETRY_MS = 3000;
/** @type {Reason["kind"][]} */
const UNRESOLVED = ["no-such-host", "lookup-failed", "resolver-fails", "resolver-silent"];
const NETWORK_GUIDE = 'See "Reach other containers and the host" in docs/containers.md.';

const LOST = "The browser has no connection to the host.";
const BLOCKED = "The host answers, but the page cannot open its WebSocket. A proxy must pass WebSockets and the " +
    'header Host, and one with TLS needs the option --for-tls-proxy. See "Behind a proxy" in docs/containers.md.';

const isServed = () => fetch("/ping", { cache: "no-store" }).then(response => response.ok, () => false);

/** Cockpit's connection never comes back, so the page loads again once the service answers. */
function reloadWhenServed() {
    setTimeout(async () => await isServed() ? location.reload() : reloadWhenServed(), RETRY_MS);
}

/**
 * If the service answers although its socket has never opened, a proxy is in the way. Loading again would not help.
 * @param {string} problem with which Cockpit's connection has ended
 */
async function isBlockedByProxy(problem) {
    const hasOpened = Boolean(cockpit.transport.csrf_token);
    return !hasOpened && problem !== "no-session" && await isServed();
}

/**
 * Cockpit does not report that a socket was closed, so a ping finds that out. Each new connection gets a new number.
 * @param {() => BusClient} connect
 * @returns {Surroundings["findDaemon"]}
 */
function daemonFinder(connect) {
    /** @type {BusClient | null} */
    let current = null;
    let number = 0;

    /** @returns {Promise<string>} */
    async function find() {
        const isNew = !current;
        const client = current = current ?? connect();
        try {
            await client.call("/", "org.freedesktop.DBus.Peer", "Ping", [], { type: "", timeout: PING_TIMEOUT_MS });
            return String(number);
        } catch (error) {
            if (/\.Timeout$/.test(/** @type {Error} */ (error).name))
                throw error;
            if (current === client) {
                client.close();
                current = null;
                number++;
            }
            return isNew ? "" : find(); // the daemon may only have restarted
        }
    }
    return find;
}

/** @param {string} target a URL, HOST:PORT or HOST @param {ExplainedVote[]} votes */
function explainFailure(target, votes) {
    const host = target.toLowerCase().replace(/^\w+:\/\/([^/]*@)?/, "").replace(/(:\d+)?([/?#].*)?$/, "");
    const kinds = votes.flatMap(vote => vote.reason?.kind ?? []);
    const isNameOfDocker = !host.includes(".") || host === "host.docker.internal";

    if (isLoopback(host) && kinds.includes("connection-refused"))
        return `In a container, ${host} is the container itself. ${NETWORK_GUIDE}`;
    if (isNameOfDocker && kinds.some(kind => UNRESOLVED.includes(kind)))
        return `In a container, this name may need an entry in compose.override.yaml. ${NETWORK_GUIDE}`;
    return undefined;
}

/** @param {ServiceSettings} settings @returns {Surroundings} */
export function inContainer({ socket, public_port: publicPort }) {
    const connect = () => cockpit.dbus(null, { bus: "none", address: `unix:path=${socket}` });
    const find = daemonFinder(connect);
    let isCutOff = false;
    let isBlocked = false;

    document.querySelector("base")?.remove(); // Cockpit adds it, and the links between the views would follow it
    document.title = "quptime";
    return {
        watchDaemon(onChange) {
            cockpit.dbus(null, { bus: "internal" }).addEventListener("close", async (_, { problem }) => {
                isCutOff = true;
                isBlocked = await isBlockedByProxy(problem);
                onChange();
                if (!isBlocked)
                    reloadWhenServed();
            });
        },
        async findDaemon() {
            const name = isCutOff ? "" : await find();
            if (isCutOff)
                throw new Error(isBlocked ? BLOCKED : LOST);
            return name;
        },
        hasGivenUp: () => isBlocked,
        connect,
        quctl: ["quctl"],

        asRoot: {},
        watchRoot: async onChange => onChange(true),
        readGranted: async actions => actions,

        address: location.origin,
        phoneGuide: "containers/open-it-on-your-phone",
        offersCredentials: false,
        missingKinds: ["unit", "exec", "command"],
        explainFailure,
        beatScript: {
            fetch: "docker cp quptime:/usr/share/quptime/quptime-beat.tar .",
            unpack: "tar -xf quptime-beat.tar -C /",
        },
        readServing: async node => ({
            state: node.TakesBeats ? "on" : "missing",
            origin: `http://${publicNameOf(node) ?? "127.0.0.1"}:${publicPort}`,
            advice: "Start the container quptime-web.",
        }),
        howToStart: "Start the container quptime. If it stops again, its log has the cause.",
        logOut: () => cockpit.logout(),
    };
}
