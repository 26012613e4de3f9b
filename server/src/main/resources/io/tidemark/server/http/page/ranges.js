/** The time ranges of charts and changes, by their name in the URL. stepMillis is the time between a chart's samples. */

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;

export const RANGES = new Map([
    ["", {text: "1 hour", millis: HOUR, stepMillis: MINUTE}],
    ["6h", {text: "6 hours", millis: 6 * HOUR, stepMillis: 10 * MINUTE}],
    ["24h", {text: "24 hours", millis: 24 * HOUR, stepMillis: 10 * MINUTE}],
    ["7d", {text: "7 days", millis: 168 * HOUR, stepMillis: HOUR}],
]);
