/** Numbers and times as people read them. */

const NUMBER = new Intl.NumberFormat("en", {maximumFractionDigits: 0});
const SHORT = new Intl.NumberFormat("en", {maximumSignificantDigits: 2});
const RATE = new Intl.NumberFormat("en", {maximumSignificantDigits: 3});
const TIME = new Intl.DateTimeFormat("en", {hour: "2-digit", minute: "2-digit", second: "2-digit", hourCycle: "h23"});
const DAY = new Intl.DateTimeFormat("en", {month: "short", day: "numeric"});

export function number(value) {
    return NUMBER.format(value);
}

/** Formats a count with its noun: "1 topic", "2 topics". */
export function count(value, noun) {
    return `${number(value)} ${noun}${value === 1 ? "" : "s"}`;
}

/** @param value null when it is not known yet */
export function rate(value) {
    return value === null ? "–" : RATE.format(value);
}

/** @param millis since 1970 */
export function timeOfDay(millis) {
    return TIME.format(millis);
}

/** Formats epoch milliseconds as "Dec 1". */
export function day(millis) {
    return DAY.format(millis);
}

/** Formats epoch milliseconds as "Dec 1, 14:00:00", in the browser's time zone. */
export function dayAndTime(millis) {
    return `${day(millis)}, ${timeOfDay(millis)}`;
}

/** Formats the time from one instant to another; "–" if the earlier one is 0, which means unknown. */
export function since(millis, nowMillis) {
    return millis === 0 ? "–" : ago(nowMillis - millis);
}

/** As {@link since}, with the word "ago". */
export function agoText(millis, nowMillis) {
    return millis === 0 ? "–" : `${since(millis, nowMillis)} ago`;
}

/** How long something took: "0.8 ms", "12 ms", "1.2 s". */
export function latency(seconds) {
    return seconds >= 1 ? `${SHORT.format(seconds)} s` : `${SHORT.format(seconds * 1_000)} ms`;
}

/** How long ago something was: "8 s", "3 min", "2 h", "5 d". */
export function ago(millis) {
    const seconds = Math.max(0, Math.round(millis / 1_000));
    if (seconds < 100) {
        return `${seconds} s`;
    }
    const minutes = Math.round(seconds / 60);
    if (minutes < 100) {
        return `${minutes} min`;
    }
    const hours = Math.round(minutes / 60);
    return hours < 100 ? `${hours} h` : `${number(Math.round(hours / 24))} d`;
}

/** Formats the length of a period in words: "45 seconds", "3 hours", "7 days". */
export function period(millis) {
    const [length, unit] = [[86_400_000, "day"], [3_600_000, "hour"], [60_000, "minute"]].find(([each]) => millis >= 2 * each) ?? [1_000, "second"];
    return count(Math.round(millis / length), unit);
}

/** Turns a token such as "acting-master" into "Acting master". */
export function label(token) {
    return token === "" ? "–" : token[0].toUpperCase() + token.slice(1).replaceAll("-", " ");
}

/** Lists the first few names: "a, b, c and 4 more". */
export function someOf(names, most = 3) {
    return names.slice(0, most).join(", ") + (names.length > most ? ` and ${number(names.length - most)} more` : "");
}
