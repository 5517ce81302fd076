// SPDX-License-Identifier: LGPL-2.1-or-later
// The schedule of a job is one text, such as "03:00 Europe/Berlin". Its form has a box of its own for the time zone.

import { timeZoneName } from "../host.js";
import { el } from "../ui/dom.js";

const LEADING_ZONE = /^\s*(?:CRON_)?TZ=(\S+)/;
const LAST_WORD = /\s+([a-z]\S*)\s*$/i;
const AREA_AND_CITY = /^[a-z]+\/[a-z]/i; // also one that is misspelled, or newer than the browser

/** @param {string} word "mon-fri" may end a schedule too */
function isZone(word) {
    try {
        return AREA_AND_CITY.test(word) || Boolean(new Intl.DateTimeFormat("en", { timeZone: word }));
    } catch {
        return false;
    }
}

/** @param {string} schedule @returns {{times: string, zone?: string}} a leading zone also stays in the times */
function partsOf(schedule) {
    const last = schedule.match(LAST_WORD);
    if (last && isZone(last[1]))
        return { times: schedule.slice(0, last.index), zone: last[1] };
    return { times: schedule, zone: schedule.match(LEADING_ZONE)?.[1] };
}

/**
 * @param {string} stored a schedule without a zone is in UTC, and stays so
 * @param {string} browserZone for a job that has no schedule yet
 * @param {Attributes} attributes
 * @returns {Widget}
 */
function scheduleWidget(stored, browserZone, attributes) {
    const { times, zone = stored ? "UTC" : browserZone } = partsOf(stored);
    const timesBox = el("input", { ...attributes, value: times });
    const zoneBox = el("input", { ...attributes, id: "field-zone", name: "zone", value: zone });

    /** A pasted schedule may bring its zone, which then applies. */
    function follow() {
        const typedZone = partsOf(timesBox.value).zone;
        zoneBox.disabled = Boolean(typedZone);
        if (typedZone)
            zoneBox.value = typedZone;
    }

    function read() {
        const typed = timesBox.value.trim();
        return !typed || partsOf(typed).zone ? typed : `${typed} ${zoneBox.value.trim()}`.trim();
    }

    const label = el("label", { for: zoneBox.id }, "Time zone");
    return { content: el("div", { class: "schedule" }, timesBox, el("div", {}, label, zoneBox)), read, follow };
}

/** @param {Field[]} fields @returns {Promise<Field[]>} */
export async function withTimeZone(fields) {
    const browserZone = await timeZoneName();
    /** @type {Partial<Field>} */
    const zoned = {
        help: "A time such as 02:00, or a line of cron. The time zone must be that of the job's host",
        make: (_, value, attributes) => scheduleWidget(value ?? "", browserZone, attributes),
    };
    return fields.map(field => field.name === "schedule" ? { ...field, ...zoned } : field);
}
