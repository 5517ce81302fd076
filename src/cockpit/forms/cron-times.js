// SPDX-License-Identifier: LGPL-2.1-or-later
// The times of a crontab line that fit a beat check. Any other times would cause an outage.

/** @param {string} schedule a cron line, a calendar expression such as "02:30", or one that cron cannot express */
function timesOfSchedule(schedule) {
    const words = schedule.trim().split(/\s+/);
    const prefix = words[0].includes("TZ=") ? words.shift()?.split("=")[1] : undefined;
    const [, hour, minute] = words[0].match(/^(\d\d?):(\d\d)$/) ?? [];
    if (hour)
        return { times: `${Number(minute)} ${Number(hour)} * * *`, zone: words[1] ?? "UTC" };
    const count = words[0].startsWith("@") ? 1 : 5;
    const times = words.length >= count ? words.slice(0, count).join(" ") : "";
    return { times, zone: prefix ?? words[count] ?? "UTC" };
}

/** @param {string} every such as "1h30m0s" */
function timesOfPeriod(every) {
    const [, hours = "0", minutes = "0"] = every.match(/^(?:(\d+)h)?(\d+)m0s$/) ?? [];
    const period = 60 * Number(hours) + Number(minutes);
    if (period === 24 * 60)
        return "0 2 * * *";
    if (period === 7 * 24 * 60)
        return "0 2 * * 0";
    if (period < 60)
        return 60 % period === 0 ? `*/${period} * * * *` : "";
    return period % 60 === 0 && 24 % (period / 60) === 0 ? `0 */${period / 60} * * *` : "";
}

/**
 * @param {Row} check
 * @returns {{times: string, zone: string}} times is empty if cron has none that fit, and zone if any zone does
 */
export const cronTimesOf = check =>
    check.schedule ? timesOfSchedule(check.schedule) : { times: timesOfPeriod(check.every), zone: "" };
