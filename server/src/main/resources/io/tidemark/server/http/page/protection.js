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
export function factsOf({remedy, judgedBy, repeatsWithout, repeatsWith, skippedGroups, observing, uncovered}) {
    const withIt = repeatsWith < 0 ? "" : `, and ${number(repeatsWith)} with it${observing ? " in full mode" : ""}`;
    const late = uncommitted(uncovered, "plus the messages");
    return [
        remedy,
        repeatsWithout < 0 ? "" : `A ${judgedBy} now would repeat about ${count(repeatsWithout, "message")} without Tidemark${withIt}`
            + `${late === "" ? "" : `, ${late} that pull consumers have not committed`}. `
            + `This counts consumers that restart or rebalance${uncovered.length === 0 ? "" : ", and leaves out the exceptions below"}.`,
        skippedGroups.length === 0 ? "" : `Tidemark cannot store these groups: ${skippedGroups.join(", ")}.`,
        ...uncovered.map((each) => `Not covered: ${each.description}${whereOf(each)} Remedy: ${each.remedy}`),
    ].filter((text) => text !== "").map((text) => ({text}));
}

/** Returns the words that follow a verdict with exceptions, or "". */
export function exceptionsOf({uncovered}) {
    return uncovered.length === 0 ? "" : `with ${count(uncovered.length, "exception")}`;
}

/** Returns the cell with a broker's repeats with Tidemark. Its note says if the number is not the whole. */
export function repeatsWithOf({repeatsWith, uncovered}) {
    const isWhole = repeatsWith < 0 || uncovered.length === 0;
    return {text: figure(repeatsWith), note: isWhole ? "" : uncommitted(uncovered, "plus exceptions") || "plus exceptions"};
}

/** Returns what pull consumers add to the repeats, or "" if none commits late. */
function uncommitted(uncovered, ifUnknown) {
    const late = uncovered.find(({kind}) => kind === "late-commits");
    return late === undefined ? "" : late.repeats > 0 ? `plus up to ${number(late.repeats)}` : ifUnknown;
}

function whereOf({groups, groupCount, members}) {
    if (groupCount === 0) {
        return members.length === 0 ? "" : ` On ${members.join(", ")}.`;
    }
    const more = groupCount > groups.length ? ` and ${number(groupCount - groups.length)} more` : "";
    return ` ${count(groupCount, "group")}${groups.length === 0 ? "" : `: ${groups.join(", ")}${more}`}.`;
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
