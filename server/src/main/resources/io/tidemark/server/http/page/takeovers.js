/** Reads and words brokers' events, whose reasons docs/reference/verdict-protocol.md describes. Does not use the DOM. */

import {count} from "./words.js";

const OUTCOMES = new Map([
    ["protected", {text: "Protected", sign: "well"}],
    ["kept", {text: "Kept its own offsets", sign: "warning"}],
    ["stale", {text: "Tidemark was behind", sign: "warning"}],
    ["late", {text: "Loaded late", sign: "warning"}],
    ["observed", {text: "Observed", sign: "observing"}],
]);

/** A reason has a kind, a sentence, and facts as key=value in parentheses. It may be cut off, and older plug-ins send no facts. */
const REASON = /^(?:([a-z-]+): )?(.*?)(?: \((\w+=.*?)\)?)?$/s;

/** An observer's fact "avoided" is always 0, and only its sentence has the estimate. */
const ESTIMATE = /would have saved (\d+) /;

const DEFAULT_BROKER = "the default broker";

/** Whether an event is a broker's. The claims of groups have the same kind. */
export function isOfBroker({kind, group}) {
    return kind === "CLAIM" && !group;
}

/**
 * Makes one event of each promotion or restart, from the new master's claim, its note and its later counts of skips.
 *
 * @param events newest first
 * @param defaultName the default broker's name, or "" if it is not known
 * @returns the remaining events. Those of brokers gain the member "note": {broker, kind, sentence, isTakeover, event, from,
 *     to, outcome, observed, repeats, skips}. An unknown number is NaN
 */
export function joinTakeovers(events, defaultName = "") {
    const joined = [];
    // By broker: its latest claim that no takeover has followed, and its latest takeover or count of skips.
    const claims = new Map();
    const latest = new Map();
    const absorbed = new Set();
    for (const event of events.toReversed()) {
        if (!isOfBroker(event)) {
            joined.push(event);
            continue;
        }
        const note = noteOf(event, defaultName);
        const before = latest.get(note.broker);
        if (note.kind === "survivors" && before?.to === note.to) {
            before.skips = (before.skips || 0) + note.skips;
            continue;
        }
        if (note.kind === "claim") {
            claims.set(note.broker, note);
        } else if (note.isTakeover || note.kind === "survivors") {
            latest.set(note.broker, note);
        }
        if (note.isTakeover && claims.get(note.broker)?.sentence.startsWith(`${note.to} `)) {
            absorbed.add(claims.get(note.broker));
        }
        joined.push({...event, note});
    }
    return joined.filter(({note}) => !absorbed.has(note)).reverse();
}

function noteOf({subject, reason}, defaultName) {
    const [, kind = "claim", sentence, pairs = ""] = REASON.exec(reason);
    const facts = new Map(pairs.split(" ").map((pair) => pair.split("=")));
    return {
        broker: subject === DEFAULT_BROKER ? defaultName : subject.replace(/^broker /, ""),
        kind,
        sentence,
        isTakeover: kind === "takeover" || kind === "observed",
        event: facts.get("event") ?? "",
        from: facts.get("from") ?? "",
        to: facts.get("to") ?? facts.get("master") ?? "",
        outcome: facts.get("outcome") ?? kind,
        observed: kind === "observed" || facts.get("mode") === "observe",
        repeats: Number(kind === "observed" ? ESTIMATE.exec(sentence)?.[1] : facts.get("avoided")),
        skips: Number(facts.get("skips")),
    };
}

/** Returns a note as one plain sentence: "broker-a failed over from A to B; 24 repeats avoided". */
export function headlineOf(note) {
    const avoided = [
        ...(note.event !== "" && note.repeats >= 0 ? [count(note.repeats, "repeat")] : []),
        ...(note.skips > 0 ? [count(note.skips, "skip")] : []),
    ].join(" and ");
    const gain = note.observed ? `; Tidemark would have avoided ${avoided}` : `; ${avoided} avoided`;
    return `${note.broker || "The default broker"} ${happeningOf(note)}${avoided === "" ? "" : gain}`;
}

function happeningOf({kind, isTakeover, event, from, to}) {
    if (event === "promotion") {
        return `failed over${from === "" ? "" : ` from ${from}`}${to === "" ? "" : ` to ${to}`}`;
    }
    if (isTakeover) {
        return event === "restart" ? `restarted at ${to}` : "started as a master";
    }
    return new Map([["claim", "attached"], ["forget", "was forgotten"], ["survivors", "had consumers that outlived a master"]]).get(kind)
        ?? `reported ${kind}`;
}

/** Returns the table cell with a takeover's outcome. */
export function outcomeOf({outcome}) {
    return OUTCOMES.get(outcome) ?? {text: outcome};
}
