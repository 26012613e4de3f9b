/** The wording of brokers' verdicts and takeovers. The node and the brokers compute both. Does not use the DOM. */

import {count, number} from "./words.js";
import {when} from "./events.js";

const VERDICTS = new Map([
    ["UNPROTECTED", {text: "Unprotected", sign: "failure", urgency: 3}],
    ["UNKNOWN", {text: "Unknown", sign: "unknown", urgency: 2}],
    ["PROTECTED", {text: "Protected", sign: "well", urgency: 0}],
]);

const OUTCOMES = new Map([
    ["protected", {text: "Protected", sign: "well"}],
    ["kept", {text: "Kept its own offsets", sign: "warning"}],
    ["stale", {text: "Tidemark was behind", sign: "warning"}],
    ["late", {text: "Loaded late", sign: "warning"}],
    ["observed", {text: "Observed", sign: "still"}],
]);

/** The reason of a takeover's event: its kind, a sentence, and facts as key=value. Older plug-ins send no facts. */
const TAKEOVER = /^(takeover|observed): (.*?)(?: \((event=[^()]*)\))?$/s;

/** The reason of an event that counts the skips which the takeover before it has avoided since. */
const SURVIVORS = /^survivors: .* \(master=(\S+) skips=(\d+) mode=full[ )]/s;

/** Returns the text, sign and urgency of a broker's or member's verdict. A broker that only observes is no alarm. */
export function verdictOf({verdict}, observing) {
    const shown = VERDICTS.get(verdict) ?? VERDICTS.get("UNKNOWN");
    return observing ? {...shown, sign: "still", urgency: 1} : shown;
}

/** Returns the sentences below a broker's verdict, as {text}. */
export function factsOf({remedy, judgedBy, repeatsWithout, repeatsWith, skippedGroups, observing}) {
    const withIt = repeatsWith < 0 ? "" : `, and ${number(repeatsWith)} with it${observing ? " in full mode" : ""}`;
    return [
        remedy,
        repeatsWithout < 0 ? "" : `A ${judgedBy} now would repeat about ${count(repeatsWithout, "message")} without Tidemark${withIt}. `
            + "This counts consumers that restart or rebalance.",
        skippedGroups.length === 0 ? "" : `Tidemark cannot store these groups: ${skippedGroups.join(", ")}.`,
    ].filter((text) => text !== "").map((text) => ({text}));
}

/** Returns the table rows of the promotions and restarts in a response of /api/v1/brokers/history/NAME. */
export function takeoverRows({events, timeMillis}) {
    // By master, the skips of the events so far. The newest event comes first.
    const skips = new Map();
    return events.flatMap((event) => {
        const [, master, added] = SURVIVORS.exec(event.reason) ?? [];
        if (master !== undefined) {
            skips.set(master, (skips.get(master) ?? 0) + Number(added));
        }
        if (!TAKEOVER.test(event.reason)) {
            return [];
        }
        const [, kind, sentence, pairs = ""] = TAKEOVER.exec(event.reason);
        const facts = new Map(pairs.split(" ").map((pair) => pair.split("=")));
        const outcome = facts.get("outcome") ?? kind;
        const skipsAvoided = skips.get(facts.get("to"));
        skips.delete(facts.get("to"));
        return [[
            label(facts.get("event") ?? "takeover"),
            when(event.timeMillis, timeMillis),
            facts.get("from") || "–",
            facts.get("to") || "–",
            figure(Number(facts.get("avoided"))),
            figure(skipsAvoided),
            {text: outcome, ...OUTCOMES.get(outcome), note: sentence},
        ]];
    });
}

/** Formats a number that is negative or NaN if it is unknown. */
export function figure(value) {
    return value >= 0 ? number(value) : "–";
}

/** Turns a token such as "acting-master" into "Acting master". */
export function label(token) {
    return token === "" ? "–" : token[0].toUpperCase() + token.slice(1).replaceAll("-", " ");
}
