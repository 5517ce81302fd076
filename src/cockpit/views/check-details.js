// SPDX-License-Identifier: LGPL-2.1-or-later
// The folded parts of a check's page: votes, failed probes, notifications and settings.

import { fieldsOf, isSet, readCheck } from "../objects.js";
import { cached } from "../past.js";
import { el } from "../ui/dom.js";
import { fold, table, toneOf } from "../ui/parts.js";
import {
    exactTimeText, millisecondsOf, millisecondsText, resultText, secondsText, shortDuration, timeText,
} from "../ui/words.js";

/** @param {ExplainedVote} vote @param {boolean} namesNodes */
function voteCells(vote, namesNodes) {
    const phases = [vote.resolve, vote.connect, vote.tls, vote.first_byte, vote.total].map(millisecondsOf);
    const isSilent = vote.result === "silent";
    return [
        namesNodes && vote.name,
        el("span", { class: toneOf(vote.result) }, resultText(vote.result), !isSilent && !vote.counts && " (too old)"),
        !isSilent && `${secondsText(millisecondsOf(vote.age) / 1000)} ago`,
        ...phases.map(ms => ms > 0 && millisecondsText(ms)),
        vote.address,
        vote.detail,
    ];
}

/** @param {Explanation} explanation @param {boolean} namesNodes */
function votes({ votes: rows, majority, voters, rounds_needed: rounds, each_host: eachHost }, namesNodes) {
    const titles = ["Node", "Result", "When", "Lookup", "Connect", "TLS", "First byte", "Total", "Address", "Detail"];
    const who = voters > 1 ? `${majority} of ${voters} nodes see` : "the probes show";
    const rule = eachHost
        ? `Each node probes its own host. One host that fails ${rounds} times in a row is an outage.`
        : `The state changes when ${who} the other one, ${rounds} times in a row.`;
    return [
        table(namesNodes ? "Votes" : "Timings", titles, rows.map(vote => voteCells(vote, namesNodes))),
        el("p", { class: "small dim" }, rule),
    ];
}

/** @param {ExplainedVote} vote which has a failure @param {boolean} namesNodes */
function lastFailure(vote, namesNodes) {
    const failure = /** @type {FailedProbe} */ (vote.failure);
    const phases = [["lookup", failure.resolve], ["connect", failure.connect], ["TLS", failure.tls],
        ["first byte", failure.first_byte], ["total", failure.total]]
        .filter(([, duration]) => millisecondsOf(duration) > 0)
        .map(([phase, duration]) => `${phase} ${millisecondsText(millisecondsOf(duration))}`);
    const facts = [
        ["Error", failure.detail],
        ["Redirected to", failure.origin],
        ["Address", failure.address],
        ["Phases", phases.join(", ")],
        ...failure.headers.map(header => [header.name, header.value]),
    ].filter(([, text]) => text);
    return [
        el("h3", {}, namesNodes && `${vote.name}, `, exactTimeText(failure.at)),
        el("dl", {}, facts.map(([label, text]) => [el("dt", {}, label), el("dd", {}, text)])),
    ];
}

/** @param {DeliveryReport} delivery @param {boolean} namesNodes */
const deliveryCells = (delivery, namesNodes) => [
    timeText(delivery.at || delivery.created),
    delivery.event === "REMINDER" ? "STILL DOWN" : delivery.event, // as in the subject of the message
    delivery.alert,
    delivery.recipient,
    el("span", { class: toneOf(delivery.result) }, delivery.result),
    namesNodes && delivery.node_name,
    delivery.answer,
];

/** @param {DeliveryReport[]} deliveries @param {boolean} namesNodes */
function notifications(deliveries, namesNodes) {
    const titles = ["When", "Message", "Alert", "Recipient", "Result", "Sent by", "Reply"];
    return deliveries.length > 0
        ? table("Notifications", titles, deliveries.map(delivery => deliveryCells(delivery, namesNodes)))
        : el("p", { class: "dim" }, "None since the last restart. The incidents name the alerts of older ones.");
}

/** @param {Field} field @param {any} value of the type that the field has */
function valueText(field, value) {
    if (field.secret)
        return value.credential ? `the credential ${value.credential}` : "set, and hidden";
    if (field.input === "bool" || field.input === "file")
        return "yes";
    if (field.input === "duration")
        return shortDuration(value);
    return [value].flat().join(field.input === "lines" ? "\n" : ", ");
}

/** @param {Check} check */
async function settings(check) {
    /** @type {[Field[], Row]} */
    const [fields, row] = await Promise.all([fieldsOf("Check", check.type), readCheck(check.id)]);
    const shown = fields.filter(field => isSet(field, row) || (field.everyday && field.default));
    return el("dl", {}, shown.map(field => [
        el("dt", {}, field.label),
        el("dd", {}, isSet(field, row) ? valueText(field, row[field.name]) : field.default),
    ]));
}

/** @param {CheckPage} page */
export async function detailCards({ check, explanation, nodes }) {
    const namesNodes = nodes.length > 1;
    const failed = explanation.votes.filter(vote => vote.failure);
    const hasVotes = check.type !== "beat"; // all nodes read the same beat
    return [
        hasVotes && failed.length > 0 && fold(namesNodes ? "Last failed probes" : "Last failed probe",
            failed.map(vote => lastFailure(vote, namesNodes))),
        hasVotes && fold(namesNodes ? "Votes and timings" : "Timings", votes(explanation, namesNodes)),
        fold("Notifications", notifications(explanation.deliveries, namesNodes)),
        fold("Settings", await cached(`settings ${check.id}`, () => settings(check))),
    ];
}
