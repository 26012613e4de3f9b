/** The wording of lag and status. The node computes both. Does not use the DOM. */

import {ago, number} from "./words.js";

/** Worst first. Each status has its own symbol and word. */
const STATUSES = new Map([
    ["STALLED", {text: "Stalled", sign: "failure", meaning: "Messages wait, and an offset does not move. Consumers are running, or are hidden by a proxy."}],
    ["STOPPED", {text: "Stopped", sign: "stopped", meaning: "Messages wait, and no consumer is running."}],
    ["LAGGING", {text: "Lagging", sign: "warning", meaning: "Offsets move, but the lag grows."}],
    ["REWOUND", {text: "Rewound", sign: "back", meaning: "An offset recently moved backward, so messages are read again."}],
    ["OK", {text: "OK", sign: "well", meaning: "Consumers are not known to be falling behind."}],
    ["IDLE", {text: "Idle", sign: "still", meaning: "No offset moved recently, and no message is known to wait."}],
]);

export const UNKNOWN_LAG_HINT = "Lag is known only for queues whose broker runs the broker plug-in and is attached. "
    + "The Cluster view lists those brokers.";

/** Returns a status's text, sign and meaning. */
export function statusOf(status) {
    return STATUSES.get(status);
}

/** Formats the lag of a group or position. It is a lower bound if some of a group's positions have unknown lag. */
export function lagText({lag, unknownPositions = 0}) {
    return lag === undefined ? "unknown" : `${unknownPositions > 0 ? "≥ " : ""}${number(lag)}`;
}

/** Formats the age of the oldest unconsumed message of a group or position. */
export function timeLagText({lagMillis}) {
    return lagMillis === undefined ? "unknown" : ago(lagMillis);
}

/**
 * Returns links that filter by status, each with its count.
 *
 * @param chosen the current filter: a status in lower case, or "" for all
 * @param hrefFor returns the URL of a filter
 */
export function statusLinks(counts, chosen, hrefFor) {
    const all = Object.values(counts).reduce((sum, count) => sum + count, 0);
    const link = (filter, text, count, sign) =>
        ({text: `${text} ${number(count)}`, href: hrefFor(filter), current: filter === chosen, sign});
    return [
        link("", "All", all, ""),
        ...[...STATUSES].map(([status, {text, sign}]) =>
            link(status.toLowerCase(), text, counts[status] ?? 0, counts[status] > 0 ? sign : "")),
    ];
}

/** Returns a lag series as [time, lag] points; an unknown lag is null. */
export function lagPoints({endMillis, stepMillis, lags}) {
    return lags.map((lag, i) => [endMillis - (lags.length - 1 - i) * stepMillis, lag < 0 ? null : lag]);
}
