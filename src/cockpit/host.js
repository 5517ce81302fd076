// SPDX-License-Identifier: LGPL-2.1-or-later
// The ways to the host: D-Bus and programs, both through Cockpit's connection.

const NAME = "org.quptime1";
const PATH = "/org/quptime1";
const MANAGER = "org.quptime1.Manager";
const BUS = "org.freedesktop.DBus";
const PROPERTIES = "org.freedesktop.DBus.Properties";
const ENVIRONMENT = ["LC_ALL=C.UTF-8", "QUPTIME_NO_START=1"];
const CALL_TIMEOUT_MS = 90000; // a trial may take a minute
const UNHEALTHY_STATUSES = [1, 4, 6]; // with these, "status" and "doctor" may still print their answer

const bus = cockpit.dbus(BUS, { bus: "system" });
/** @type {BusClient | null} */
let daemon = null;
let daemonName = "";

/** Dispatches "change" if the daemon may have something new. */
export const events = new EventTarget();
export const announceChange = () => events.dispatchEvent(new Event("change"));

/** After the user's own change, nothing that was read before may be shown again. */
export function announceEdit() {
    events.dispatchEvent(new Event("edited"));
    announceChange();
}

bus.subscribe({ member: "NameOwnerChanged", arg0: NAME }, announceChange);
bus.addEventListener("close", announceChange);

/** @param {any} value @returns {any} */
function withoutVariants(value) {
    if (Array.isArray(value))
        return value.map(withoutVariants);
    if (typeof value !== "object")
        return value;
    return Object.fromEntries(Object.entries(value).map(([key, variant]) => [key, withoutVariants(variant.v)]));
}

/** @param {any} value @returns {{t: string, v: unknown}} */
function variantOf(value) {
    if (Array.isArray(value) && typeof value[0] === "object")
        return { t: "aa{sv}", v: value.map(row => variantOf(row).v) };
    if (Array.isArray(value))
        return { t: "as", v: value };
    switch (typeof value) {
    case "boolean":
        return { t: "b", v: value };
    case "number":
        return { t: "t", v: value };
    case "object":
        return { t: "a{sv}", v: Object.fromEntries(Object.entries(value).map(([key, v]) => [key, variantOf(v)])) };
    default:
        return { t: "s", v: value };
    }
}

/**
 * @param {BusClient} client
 * @param {string} iface
 * @param {string} method
 * @param {unknown[]} args
 */
async function send(client, iface, method, args) {
    const variants = args.map(variantOf);
    const options = { type: variants.map(variant => variant.t).join(""), timeout: CALL_TIMEOUT_MS };
    return withoutVariants(await client.call(PATH, iface, method, variants.map(variant => variant.v), options));
}

/** @returns {Promise<boolean>} */
export async function isRunning() {
    const [hasOwner] = await bus.call("/org/freedesktop/DBus", BUS, "NameHasOwner", [NAME]);
    return hasOwner;
}

/** Unlike a message to NAME, one to the unique name never starts a daemon that an administrator has stopped. */
async function uniqueName() {
    try {
        const [name] = await bus.call("/org/freedesktop/DBus", BUS, "GetNameOwner", [NAME]);
        return name;
    } catch {
        throw new Error("The daemon is not reachable.");
    }
}

async function connect() {
    const name = await uniqueName();
    if (!daemon || name !== daemonName) {
        daemon?.close();
        daemon = cockpit.dbus(name, { bus: "system" });
        daemonName = name;
        daemon.subscribe({ path: PATH, member: "PropertiesChanged" }, announceChange);
        daemon.subscribe({ path: PATH, member: "CheckStateChanged" }, announceChange);
    }
    return daemon;
}

/** @returns {Promise<Row>} */
export async function readProperties() {
    const [properties] = await send(await connect(), PROPERTIES, "GetAll", [MANAGER]);
    return properties;
}

/** @param {string} method @param {unknown[]} args @returns {Promise<any[]>} */
export async function call(method, ...args) {
    return send(await connect(), MANAGER, method, args);
}

/** @param {string} method @param {unknown[]} args @returns {Promise<any[]>} */
export async function callAsRoot(method, ...args) {
    const client = cockpit.dbus(await uniqueName(), { bus: "system", superuser: "require" });
    return send(client, MANAGER, method, args).finally(() => client.close());
}

/**
 * @param {string} method
 * @param {unknown[]} args
 * @returns {Promise<any[]>} the rows of the first result
 */
export async function list(method, ...args) {
    const [rows] = await call(method, ...args);
    return rows;
}

/** @param {string[]} argv @param {{asRoot?: boolean, accepted?: number[]}} options @returns {Promise<string>} */
export function run(argv, { asRoot = false, accepted = [] } = {}) {
    const options = { err: "message", environ: ENVIRONMENT, superuser: asRoot ? "require" : undefined };
    return new Promise((resolve, reject) => cockpit.spawn(argv, options).then(resolve, (error, output) => {
        if (output && accepted.includes(Number(error.exit_status)))
            resolve(output);
        else
            reject(new Error(error.message.replace(/^error: /, "")));
    }));
}

/** A browser may use an old name that the host lacks, such as Asia/Calcutta. Then the present offset serves. */
function findTimeZone() {
    const name = Intl.DateTimeFormat().resolvedOptions().timeZone;
    const offset = new Date().getTimezoneOffset();
    const minutes = Math.abs(offset);
    const fixed = `local${offset < 0 ? "-" : "+"}${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`;
    return run(["test", "-e", `/usr/share/zoneinfo/${name}`]).then(() => name, () => fixed);
}

const timeZone = findTimeZone();

/** For a setting. An offset is no name, and would miss the summer time. */
export const timeZoneName = async () => (await timeZone).replace(/^local.*/, "UTC");

/**
 * quctl words the states, and reads long lists much faster than Cockpit does.
 * @param {string[]} args
 */
export async function quctlText(...args) {
    return run(["env", `TZ=${await timeZone}`, "quctl", "--system", ...args], { accepted: UNHEALTHY_STATUSES });
}

/** @param {string[]} args */
export const quctl = async (...args) => JSON.parse(await quctlText("--json=short", ...args));
