// SPDX-License-Identifier: LGPL-2.1-or-later
// The ways to the host: D-Bus and programs, both through Cockpit's connection.

import { surroundings } from "./surroundings.js";
import { callThroughBridge } from "./surroundings/bridge.js";
import { fitsInMessage, outputOf, startProcess } from "./surroundings/process.js";
import { withLabels } from "./ui/advice.js";

const PATH = "/org/quptime1";
const MANAGER = "org.quptime1.Manager";
const PROPERTIES = "org.freedesktop.DBus.Properties";
const CALL_TIMEOUT_MS = 90000; // a trial may take a minute
const JUST_NOW_MS = 50;
const UNHEALTHY_STATUSES = [1, 4, 6]; // with these, "status" and "doctor" may still print their answer
const UUID = /\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b/g;
const KEYS_OF_REASONS = /(detail|dissent|causes?|_reason|fact|error)$/;
const RUN_FROM_INPUT = ["bash", "-c", 'mapfile -d "" argv && exec "${argv[@]}"'];

export const NO_QUORUM_TEXT =
    "No quorum: too few nodes can confirm a change. Nothing was changed. See the tab Nodes.";

/** The first arguments of each command for quctl. */
export const QUCTL = surroundings.quctl;

/** @typedef {Pick<BusClient, "call" | "subscribe" | "close">} DaemonClient */

/** @type {DaemonClient | null} */
let daemon = null;
let daemonName = "";
let lastAnswer = { name: "", at: -Infinity };

/** Dispatches "change" if the daemon may have something new. */
export const events = new EventTarget();
export const announceChange = () => events.dispatchEvent(new Event("change"));

/** After the user's own change, nothing that was read before may be shown again. */
export function announceEdit() {
    events.dispatchEvent(new Event("edited"));
    announceChange();
}

surroundings.watchDaemon(announceChange);

/**
 * The daemon knows only the ID of an object that another user has removed, but this page has shown its name.
 * @type {Map<string, string>}
 */
const namesById = new Map();

/** @template {Row} T @param {T} row */
export function rememberName(row) {
    const [id, name] = row.check_id ? [row.check_id, row.check] : [row.id ?? row.node_id, row.name];
    if (id && name && typeof name === "string")
        namesById.set(id, name);
    return row;
}

/** @param {string} text */
const withNames = text => text.replace(UUID, id => namesById.get(id) ?? id);

/** @param {string} key @param {any} value a reason in it gets the words of this page */
function inOwnWords(key, value) {
    const isText = typeof value === "string" || (Array.isArray(value) && typeof value[0] === "string");
    if (!isText || !KEYS_OF_REASONS.test(key))
        return value;
    return Array.isArray(value) ? value.map(withLabels) : withLabels(value);
}

/** @param {string} text of the daemon or of quctl */
export const parseJson = text => JSON.parse(text, /--[a-z]|quctl /.test(text) ? inOwnWords : undefined);

/** @param {any} value @returns {any} */
function withoutVariants(value) {
    if (Array.isArray(value))
        return value.map(withoutVariants);
    if (typeof value !== "object")
        return value;
    return rememberName(Object.fromEntries(
        Object.entries(value).map(([key, variant]) => [key, inOwnWords(key, withoutVariants(variant.v))])));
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
 * Its calls may have any size.
 * @param {string} name of the daemon
 * @param {object} access
 * @returns {DaemonClient}
 */
function openClient(name, access = {}) {
    const bus = surroundings.busOf(name);
    const client = cockpit.dbus(bus.name ?? null, { ...bus, ...access });
    return {
        call: (path, iface, method, args, options) => fitsInMessage(args)
            ? client.call(path, iface, method, args, options)
            : callThroughBridge(bus, { call: [path, iface, method, args], ...options }, access),
        subscribe: (match, handler) => client.subscribe(match, handler),
        close: () => client.close(),
    };
}

/**
 * @param {DaemonClient} client
 * @param {string} iface
 * @param {string} method
 * @param {unknown[]} args
 */
async function send(client, iface, method, args) {
    const variants = args.map(variantOf);
    const options = { type: variants.map(variant => variant.t).join(""), timeout: CALL_TIMEOUT_MS };
    const results = await client.call(PATH, iface, method, variants.map(variant => variant.v), options);
    if (client === daemon)
        noteAnswer(daemonName);
    return withoutVariants(results);
}

/** @param {string} name of the daemon that has answered, or "" */
function noteAnswer(name) {
    lastAnswer = { name, at: performance.now() };
    return name;
}

export const isRunning = async () => noteAnswer(await surroundings.findDaemon()) !== "";

/** Finding the daemon costs a round trip. A call that directly follows an answer of the daemon does without it. */
async function uniqueName() {
    const hasJustAnswered = lastAnswer.name && performance.now() - lastAnswer.at < JUST_NOW_MS;
    const name = hasJustAnswered ? lastAnswer.name : await surroundings.findDaemon().catch(() => "");
    if (!name)
        throw new Error("The daemon is not reachable.");
    return name;
}

async function connect() {
    const name = await uniqueName();
    if (!daemon || name !== daemonName) {
        daemon?.close();
        daemon = openClient(name);
        daemonName = name;
        surroundings.limitSignals?.(daemon);
        daemon.subscribe({ path: PATH, member: "PropertiesChanged" }, announceChange);
        daemon.subscribe({ path: PATH, member: "CheckStateChanged" }, announceChange);
    }
    return daemon;
}

/** @returns {Promise<Properties>} */
export async function readProperties() {
    const [properties] = await send(await connect(), PROPERTIES, "GetAll", [MANAGER]);
    return properties;
}

/** @param {Error} error of the daemon @returns {Promise<Partial<ErrorParts>>} */
async function readParts({ name, message }) {
    if (name === "org.quptime1.Error.NoQuorum")
        return { fact: NO_QUORUM_TEXT };
    const [parts] = await connect().then(client => send(client, MANAGER, "ExplainError", [message])).catch(() => [{}]);
    return parts;
}

/**
 * The text of the daemon's error is for a terminal. Its fact replaces that text, and its field and remedy are added.
 * @param {Error} error
 * @returns {Promise<never>}
 */
async function throwWithParts(error) {
    if (!error.name?.startsWith("org.quptime1.Error."))
        throw error;
    const parts = await readParts(error);
    const fact = withNames(parts.fact || error.message);
    throw Object.assign(error, parts, { fact, message: fact });
}

/** @template {Method} M @param {M} method @param {Arguments<M>} args @returns {Promise<Results<M>>} */
export async function call(method, ...args) {
    return send(await connect(), MANAGER, method, args).catch(throwWithParts);
}

/** @template {Method} M @param {M} method @param {Arguments<M>} args @returns {Promise<Results<M>>} */
export async function callAsRoot(method, ...args) {
    const client = openClient(await uniqueName(), surroundings.asRoot);
    return send(client, MANAGER, method, args).finally(() => client.close()).catch(throwWithParts);
}

/**
 * @template {ListMethod} M
 * @param {M} method
 * @param {Arguments<M>} args
 * @returns {Promise<Results<M>[0]>} the rows of the first result
 */
export async function list(method, ...args) {
    return (await call(method, ...args))[0];
}

/**
 * @param {string[]} argv
 * @param {{asRoot?: boolean, binary?: boolean, directory?: string}} options the others are those of cockpit.spawn()
 */
export const spawn = (argv, { asRoot = false, ...options } = {}) =>
    startProcess(argv, { ...options, ...asRoot && surroundings.asRoot });

/**
 * Arguments that do not fit in a message, such as the IDs of thousands of checks, travel as input.
 * @param {string[]} argv
 * @param {{asRoot?: boolean, accepted?: number[]}} options
 */
export async function run(argv, { asRoot = false, accepted = [] } = {}) {
    if (fitsInMessage([argv, surroundings.asRoot]))
        return outputOf(spawn(argv, { asRoot }), accepted);

    const input = new TextEncoder().encode(argv.map(argument => `${argument}\0`).join(""));
    return outputOf(spawn(RUN_FROM_INPUT, { asRoot, binary: true }).input(input), accepted);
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
    return run(["env", `TZ=${await timeZone}`, ...QUCTL, ...args], { accepted: UNHEALTHY_STATUSES });
}

/** @template {keyof Outputs} V @param {V} verb @param {string[]} args @returns {Promise<Outputs[V]>} */
export const quctl = async (verb, ...args) => parseJson(await quctlText("--json=short", verb, ...args));
