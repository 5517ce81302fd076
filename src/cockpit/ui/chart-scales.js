// SPDX-License-Identifier: LGPL-2.1-or-later
// The round numbers and times on the axes of a chart.

import { clockText, secondText } from "./words.js";

const DAY_SECONDS = 86400;
const TIME_STEPS_SECONDS = [
    5, 10, 15, 30, ...[1, 2, 5, 10, 15, 30].map(minutes => minutes * 60),
    ...[1, 2, 3, 6, 12].map(hours => hours * 3600), ...[1, 2, 5, 10].map(days => days * DAY_SECONDS),
];
const TIME_TICKS_MAX = 8;
const VALUE_STEPS_MAX = 5;
const DATES = new Intl.DateTimeFormat(undefined, { month: "short", day: "numeric" });

/**
 * From 0 up to a round number that is at least the value: 130 gives 0, 50, 100 and 150.
 * @param {number} value above 0
 */
export function valueTicks(value) {
    const magnitude = 10 ** Math.floor(Math.log10(value / VALUE_STEPS_MAX));
    const step = magnitude * ([1, 2, 5].find(factor => factor * magnitude * VALUE_STEPS_MAX >= value) ?? 10);
    return Array.from({ length: Math.ceil(value / step) + 1 }, (_, index) => index * step);
}

/** @param {Date} date @param {number} stepSeconds */
function tickText(date, stepSeconds) {
    const isMidnight = date.getHours() + date.getMinutes() + date.getSeconds() === 0;
    if (isMidnight || stepSeconds >= DAY_SECONDS)
        return DATES.format(date);
    return stepSeconds < 60 ? secondText(date.getTime()) : clockText(date.getTime());
}

/**
 * Round times of the browser's zone. They are counted on the wall clock, so they stay round when the clocks change.
 * @param {Stretch} stretch
 * @returns {{at: number, text: string, isMinor: boolean}[]} a narrow screen has no room for the minor ones
 */
export function timeTicks({ from, to }) {
    const seconds = (to - from) / 1000;
    const step = TIME_STEPS_SECONDS.find(candidate => seconds / candidate <= TIME_TICKS_MAX) ??
        Math.ceil(seconds / TIME_TICKS_MAX / DAY_SECONDS) * DAY_SECONDS;
    const start = new Date(from);
    const first = Math.floor((start.getHours() * 3600 + start.getMinutes() * 60 + start.getSeconds()) / step);
    const ticks = Array.from({ length: TIME_TICKS_MAX + 2 }, (_, index) => {
        const date = new Date(start.getFullYear(), start.getMonth(), start.getDate(), 0, 0, (first + index) * step);
        return { at: date.getTime(), text: tickText(date, step), isMinor: (first + index) % 2 === 1 };
    });
    return ticks.filter(({ at }, index) => at >= from && at <= to && at > (ticks[index - 1]?.at ?? 0));
}
