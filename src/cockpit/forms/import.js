// SPDX-License-Identifier: LGPL-2.1-or-later
// Imports the checks of another monitor. quptime-import plans the addition, and the daemon checks and applies it.

import { ask } from "../access.js";
import { announceEdit, call, readProperties, run } from "../host.js";
import { el, update } from "../ui/dom.js";
import { showError } from "../ui/messages.js";
import { callout } from "../ui/parts.js";
import { sentenceOf } from "../ui/words.js";
import { openForm } from "./form.js";
import { offerAlerts } from "./import-alerts.js";
import { additionsText, announcePages, pagesBox } from "./import-pages.js";
import { removePageTag, showImported } from "./imported.js";
import { fileField, upload } from "./upload.js";

/**
 * The output of "quptime-import --json-plan". Its configurations have secrets, and are never shown.
 * @typedef {object} Plan
 * @property {string[]} skipped_without_mark
 * @property {string[]} warnings
 * @property {string[]} notes
 * @property {string} summary
 * @property {string[]} notified
 * @property {(Named & {type: string, role: string, target: string})[]} checks
 * @property {string[]} alerts
 * @property {import("./import-alerts.js").Offer[]} unattached
 * @property {string} configuration
 * @property {string} enabled_configuration
 * @property {string[]} pages
 * @property {string[]} published
 * @property {string[]} offered_pages
 */

/**
 * A plan, with the daemon's warnings about it. An import that offers status pages has a second one with them.
 * If the daemon refuses only the pages, the user can still import the rest.
 * @typedef {{plan: Plan, warnings: DocumentWarning[], refusal?: string}} Variant
 */

/**
 * The variants that the values of the first form gave at a version of the configuration.
 * @typedef {{variants: Variant[], values: Row, version: number, isRenewed?: boolean}} Planning
 */

/** @typedef {import("./form.js").Form} Form */

const EXISTING = ".existing.yaml";
const PLAN_MINUTES = 10;
const TIMED_OUT = 124; // the exit status of timeout(1)
const CHECKS_UNFOLDED_MAX = 50;
// A file of Gatus can read environment variables.
const PLAN = `cd "$1" && shift && exec env -i PATH="$PATH" LC_ALL=C.UTF-8 timeout ${PLAN_MINUTES}m \
    quptime-import --json-plan ${EXISTING} "$@"`;

/** @param {string} source @param {Field} field @returns {Field} */
const onlyFor = (source, field) => ({ ...field, isShown: values => values.source === source });

/**
 * The main field of each source has the name of that source.
 * @type {Field[]}
 */
const FIELDS = [
    {
        name: "source", label: "From", input: "choice", choices: ["uptime-kuma", "gatus", "csv", "urls"],
        titles: ["Uptime Kuma", "Gatus", "CSV file or UptimeRobot", "Pasted URLs"],
    },
    onlyFor("uptime-kuma", fileField("uptime-kuma", "kuma.db",
        "Stop Kuma first, and copy this file from its data directory. MariaDB is not supported.")),
    onlyFor("uptime-kuma", fileField("wal", "kuma.db-wal",
        "If Kuma's directory has this file, add it. It contains the newest monitors.")),
    onlyFor("gatus", fileField("gatus", "config.yaml",
        "Replace each ${VARIABLE} with its value first, or its entry is skipped.")),
    onlyFor("csv", fileField("csv", "File", "A table with the columns Name and URL, or the export of UptimeRobot.")),
    onlyFor("urls", {
        name: "urls", label: "URLs", input: "text", example: "https://www.example.com\nShop https://shop.example.com",
        help: "Enter one URL on each line. A name may come before it, and a comment after a blank and #.",
    }),
];

/**
 * @param {Row} values the files have the names of their sources
 * @param {Form} form
 * @returns {Promise<Plan[] | null>} without status pages, and perhaps with them; null: the user has cancelled
 */
async function readPlans(values, form) {
    const { source, wal } = values;
    const isPasted = source === "urls";
    if (!values[source])
        throw Object.assign(new Error(isPasted ? "enter a URL" : "choose a file"), { field: source });

    /** @type {File} */
    const file = isPasted ? new File([`${values.urls}\n`], "the list") : values[source];
    const [existing] = await call("GetDocument");
    const uploaded = await upload(form,
        { [file.name]: file, ...wal && { [`${file.name}-wal`]: wal }, [EXISTING]: new Blob([existing]) });
    if (!uploaded)
        return null;

    update(form.outcome, el("p", {}, "Reading the checks…"));
    try {
        const format = isPasted ? "csv" : source;
        /** @param {string[]} options @returns {Promise<Plan>} */
        const planWith = async options => JSON.parse(
            await run(["sh", "-c", PLAN, "sh", uploaded.directory,  ...options, "--", format, file.name]));
        const plan = await planWith([]);
        return plan.offered_pages.length > 0 ? [plan, await planWith(["--with-pages"])] : [plan];
    } catch (error) {
        const { message, status } = /** @type {Error & {status?: number}} */ (error);
        const why = status === TIMED_OUT ? `reading the file was stopped after ${PLAN_MINUTES} minutes` : message;
        if (form.dialog.open)
            throw new Error(`Nothing was imported: ${why || `the importer has ended with status ${status}`}`,
                { cause: error });
        return null;
    } finally {
        uploaded.discard();
    }
}

/** @param {string} title @param {string[]} lines @param {boolean} open */
function section(title, lines, open) {
    return lines.length > 0 && el("details", { open }, el("summary", {}, title),
        el("ul", { class: "lines" }, lines.map(line => el("li", {}, line))));
}

/** @param {Plan["checks"][0]} check */
const lineOf = ({ name, type, role, target }) => `${name} (${type}${role === "paused" ? ", paused" : ""}) ${target}`;

/** @param {Plan} plan @param {Content} details @param {Form} follows */
function showNothingToImport(plan, details, follows) {
    const hasOffer = plan.unattached.length > 0;
    return openForm({
        follows,
        title: "Nothing to import",
        intro: [callout("notice", plan.summary), details],
        verb: hasOffer ? "Attach the alerts…" : "Close",
        submit: hasOffer ? (_, form) => offerAlerts(plan.unattached, form) : undefined,
    });
}

/** @param {Variant | undefined} variant */
const additionsOf = variant =>
    JSON.stringify([variant?.plan.checks.map(lineOf), variant?.plan.alerts, variant?.plan.pages]);

/** @param {Planning} planning @param {Form} follows @param {boolean} withPages */
function preview(planning, follows, withPages = false) {
    const { variants } = planning;
    const news = planning.isRenewed && callout("notice",
        "Nothing was imported, because another user has changed the checks meanwhile. This preview is new.");
    /** @type {Form} */
    let form;
    const { plan, warnings, refusal } = variants[withPages ? 1 : 0];
    const pages = pagesBox(variants[0].plan.offered_pages, withPages, isWanted => preview(planning, form, isWanted));
    const skipped = section("Skipped", plan.skipped_without_mark, true);
    const unattached = plan.unattached
        .map(({ text }) => callout("notice", `${text} The next step offers to attach it.`));
    if (!additionsText(plan)) {
        const details = [news, pages, unattached, skipped, section("Warnings", plan.warnings, true)];
        form = showNothingToImport(plan, details, follows);
        return;
    }

    form = openForm({
        follows,
        title: `Import ${additionsText(plan)}?`,
        intro: [
            news,
            el("p", {}, plan.summary),
            pages,
            refusal && callout("bad", refusal),
            el("div", { class: "stack" }, plan.published.map(line => callout("notice", line)), unattached),
            skipped,
            section("Notifications, once the checks are enabled", plan.notified, true),
            section("Warnings", [...warnings.map(({ fact }) => sentenceOf(fact)), ...plan.warnings], true),
            section("New checks", plan.checks.map(lineOf), plan.checks.length <= CHECKS_UNFOLDED_MAX),
            section("Other differences", plan.notes, false),
        ],
        verb: "Import",
        async submit() {
            if (await hasNewPreview())
                return false;
            await ask("configure", "ApplyDocument", plan.configuration, { add: true }).finally(announceEdit);
            if (plan.pages.length > 0)
                await removePageTag().catch(showError);
            if (plan.unattached.length > 0)
                await offerAlerts(plan.unattached, form);
            if (plan.checks.length > 0)
                await showImported(plan.checks, form);
            announcePages(plan.pages);
            return true;
        },
    });
    form.dialog.querySelector("summary")?.focus(); // a second Enter must not skip the preview

    /** A colleague may have imported the same file meanwhile. */
    async function hasNewPreview() {
        if ((await readProperties()).ConfigVersion === planning.version)
            return false;
        const now = await makePlans(planning.values, form);
        if (!now)
            return true;
        if (additionsOf(now.variants[withPages ? 1 : 0]) === additionsOf(variants[withPages ? 1 : 0]))
            return false;
        preview({ ...now, isRenewed: true }, form, withPages && now.variants.length > 1);
        return true;
    }
}

/** @param {Plan} plan @returns {Promise<Variant>} */
async function variantOf(plan) {
    try {
        const [, warnings] = await ask("configure", "CheckDocument", plan.enabled_configuration, { add: true });
        return { plan, warnings };
    } catch (error) {
        if (plan.pages.length === 0)
            throw error;
        const { fact, message } = /** @type {Error & {fact?: string}} */ (error);
        return { plan, warnings: [], refusal: sentenceOf(fact || message) };
    }
}

/** @param {Row} values @param {Form} form @returns {Promise<Planning | null>} null: the user has cancelled */
async function makePlans(values, form) {
    const { ConfigVersion: version } = await readProperties();
    /** @type {Variant[]} */
    const variants = [];
    for (const plan of await readPlans(values, form) ?? [])
        variants.push(await variantOf(plan));
    return variants.length > 0 && form.dialog.open ? { variants, values, version } : null;
}

export function importChecks() {
    openForm({
        title: "Import checks",
        intro: el("p", {}, "An import only adds, and you see a preview first. History is not imported."),
        fields: FIELDS,
        verb: "Preview",
        async submit(values, form) {
            const planning = await makePlans(values, form);
            if (planning)
                preview(planning, form);
        },
    });
}
