/** The wording of lag and status. The node computes both. Does not use the DOM. */

import {MEANINGS} from "./meanings.js";
import {ago, agoText, number} from "./words.js";

/** Worst first. Each status has its own symbol and word. */
const STATUSES = new Map([
    ["STALLED", {text: "Stalled", sign: "failure", meaning: MEANINGS.STALLED}],
    ["STOPPED", {text: "Stopped", sign: "stopped", meaning: MEANINGS.STOPPED}],
    ["FAILING", {text: "Failing", sign: "failure", meaning: MEANINGS.FAILING}],
    ["LAGGING", {text: "Lagging", sign: "warning", meaning: MEANINGS.LAGGING}],
    ["REWOUND", {text: "Rewound", sign: "back", meaning: MEANINGS.REWOUND}],
    ["OK", {text: "OK", sign: "well", meaning: MEANINGS.OK}],
    ["IDLE", {text: "Idle", sign: "still", meaning: MEANINGS.IDLE}],
]);

/** As long as a message must wait before its queue is stalled. */
const WAIT_MILLIS = 30_000;

const BEHIND = ["STALLED", "STOPPED", "FAILING", "LAGGING"];

export const UNKNOWN_LAG_HINT = "Lag is known only for queues whose broker runs the broker plug-in and is connected to Tidemark. "
    + "The Brokers view lists those brokers.";

/** Whether the broker of a group or position has stopped reporting. Its status is then the last known one. */
export function isUnknown({unknownMillis}) {
    return unknownMillis !== undefined;
}

/** Whether a group has sent messages to its dead-letter queue in the last 5 minutes. */
export function hasDeadLetters({deadLettersPerMinute}) {
    return deadLettersPerMinute > 0;
}

/** Whether a broker reports this cause for a group or position. */
export function hasCause(item, cause) {
    return item.cause === cause || item.causes?.[cause] !== undefined;
}

/** Whether groups that need attention may follow the first page of a listing with the worst groups. */
export function isCut({groups, next}) {
    const last = groups.at(-1);
    return next !== null && (last.needsAttention || BEHIND.includes(last.status));
}

/** Returns {least, exact}: how many groups need attention, from the first page of a listing with the worst groups. */
export function attentionCount(listing) {
    const {groups, statuses, unknown = 0} = listing;
    const behind = (group) => BEHIND.includes(group.status);
    const unlisted = BEHIND.reduce((sum, status) => sum + (statuses[status] ?? 0), 0) - groups.filter(behind).length;
    return {least: Math.max(groups.filter((group) => group.needsAttention).length + unlisted, unknown), exact: !isCut(listing)};
}

/** Whether a group's last commit says something about its consumers. The broker plug-in writes only changed offsets. */
export function showsLastCommit(group) {
    return group.lag === undefined && !isUnknown(group);
}

/** Returns the key, text, note, sign and meaning of what a group or position shows as its status. */
export function statusOf(item) {
    const reported = {key: item.status, note: "", ...STATUSES.get(item.status)};
    if (isUnknown(item)) {
        const note = item.noLastStatus ? "" : `was ${item.status === "OK" ? "OK" : reported.text.toLowerCase()}`;
        const meaning = `No report from a broker for ${ago(item.unknownMillis)}.${note === "" ? "" : ` Before that, the group ${note}.`}`;
        return {key: "UNKNOWN", text: "Unknown", note, sign: "unknown", meaning};
    }
    const has = (cause) => hasCause(item, cause);
    if (has("mixed-filters")) {
        return {...reported, text: "Drops messages", meaning: "Its consumers have different filters, so each drops what the other wants."};
    }
    if (has("paused") && item.status !== "STALLED") {
        return {...reported, text: "Paused", sign: "stopped", meaning: "An operator has set consumeEnable=false."};
    }
    if (item.status === "FAILING") {
        return {...reported, note: `${item.retriedPercent} % fail`};
    }
    // The node's status looks only at offsets, which also advance past lost messages.
    const calm = item.status === "OK" || item.status === "IDLE";
    if (calm && hasDeadLetters(item)) {
        return {...reported, text: "Dead letters", sign: "warning", meaning: "Consumers keep up, but fail messages until their retries run out."};
    }
    if (calm && item.expired > 0) {
        return {...reported, text: "Expired unread", sign: "warning", meaning: "The broker deleted messages before they were read."};
    }
    if (calm && item.stranded > 0) {
        return {...reported, text: "Removed queues", sign: "warning", meaning: "Unread messages are in queues that their topic no longer has."};
    }
    if ((calm || item.status === "REWOUND") && has("reset-lost")) {
        return {...reported, text: "Reset lost", sign: "warning", meaning: "A consumer ignored a reset."};
    }
    if (calm && has("unsubscribed")) {
        return {...reported, text: "Unsubscribed", sign: "warning", meaning: "The group has offsets in a topic that it no longer subscribes to."};
    }
    if (item.status === "OK" && item.catchUpMillis !== undefined && item.lagMillis >= WAIT_MILLIS) {
        return {...reported, note: "catching up", meaning: "Consumers work off a backlog. A queue may wait for its turn, which needs no action."};
    }
    return reported;
}

const RESET_NOTES = new Map([
    ["followed", "reset followed"],
    ["chosen", "application chose its offset"],
    ["unverified", "reset's effect unknown"],
]);

/** Returns the table cell with the status of a group or position. */
export function statusCell(item) {
    const {text, sign, note} = statusOf(item);
    const reset = item.held ? "reset waiting" : RESET_NOTES.get(item.reset?.state) ?? "";
    return {text, sign, note: [note, reset].filter((part) => part !== "").join(", ")};
}

/** Returns the table cell with the lag of a group or position, and the messages that expired before they were read. */
export function lagCell(item) {
    const notes = ["uncommitted", "expired", "stranded"].filter((kind) => item[kind] > 0).map((kind) => `${number(item[kind])} ${kind}`);
    return {text: lagText(item), note: notes.join(", ")};
}

/** Formats the lag of a group or position. It is a lower bound if some of a group's positions have unknown lag. */
export function lagText({lag, unknownPositions = 0}) {
    return lag === undefined ? "unknown" : `${unknownPositions > 0 ? "≥ " : ""}${number(lag)}`;
}

/** Formats the age of the oldest unconsumed message of a group or position. */
export function timeLagText({lagMillis}) {
    return lagMillis === undefined ? "unknown" : ago(lagMillis);
}

/** Returns the table cell with the time since any offset of a group moved. That says nothing about a queue that is stuck. */
export function movedCell(group, nowMillis) {
    const stuck = (group.status === "STALLED" || group.status === "STOPPED") && !isUnknown(group) && !hasCause(group, "mixed-filters");
    return stuck && nowMillis - group.movedMillis < WAIT_MILLIS ? {text: "a queue is stuck", note: "others move"} : agoText(group.movedMillis, nowMillis);
}

/**
 * Returns links that filter by status, each with its count.
 *
 * @param page a response of /api/v1/lag or /api/v1/lag/NAME
 * @param chosen the current filter: a status in lower case, or "" for all
 * @param hrefFor returns the URL of a filter
 */
export function statusLinks({statuses, unknown = 0, losing = 0}, chosen, hrefFor) {
    const link = (filter, text, sign) => ({text, href: hrefFor(filter), current: filter === chosen, sign});
    const counted = (filter, text, sign, count = 0) => link(filter, `${text} ${number(count)}`, count > 0 ? sign : "");
    return [
        // An unknown item may also be counted under its last status, so the total is then not known.
        unknown > 0 ? link("", "All", "") : counted("", "All", "", Object.values(statuses).reduce((sum, count) => sum + count, losing)),
        ...(unknown > 0 || chosen === "unknown" ? [counted("unknown", "Unknown", "unknown", unknown)] : []),
        ...[...STATUSES].flatMap(([status, {text, sign}]) => [
            // These keep up, but have dead letters or messages that they will never read.
            ...(status === "OK" && (losing > 0 || chosen === "losing") ? [counted("losing", "With warnings", "warning", losing)] : []),
            ...(status !== "FAILING" || statuses.FAILING > 0 || chosen === "failing" ? [counted(status.toLowerCase(), text, sign, statuses[status])] : []),
        ]),
    ];
}

/** Returns the query parameters for a filter of statusLinks. */
export function statusFields(filter) {
    return filter === "losing" ? {losing: "only"} : {status: filter, losing: "apart"};
}

/** Returns a lag series as [time, lag] points; an unknown lag is null. */
export function lagPoints({endMillis, stepMillis, lags}) {
    return lags.map((lag, i) => [endMillis - (lags.length - 1 - i) * stepMillis, lag < 0 ? null : lag]);
}
