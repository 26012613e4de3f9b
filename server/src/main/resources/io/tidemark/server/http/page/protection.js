/** The wording of brokers' verdicts. The node and the brokers compute them. Does not use the DOM. */

import {count, number} from "./words.js";

/** Worst first. "counted" follows a number of brokers. */
const STATES = {
    unprotected: {text: "Unprotected", counted: "unprotected", sign: "failure", urgency: 6},
    unknown: {text: "Unknown", counted: "unknown", sign: "unknown", urgency: 5},
    notCovered: {text: "Not covered", counted: "not covered", sign: "warning", urgency: 4},
    notReady: {text: "Observing, not ready", counted: "observing but not ready", sign: "warning", urgency: 3},
    observing: {text: "Observing", counted: "observing", sign: "observing", urgency: 2},
    ready: {text: "Observing, ready", counted: "observing and ready", sign: "ready", urgency: 1},
    protected: {text: "Protected", counted: "protected", sign: "well", urgency: 0},
};

/** The kinds in a broker's "uncovered" that are risks of its configuration. All others are progress that Tidemark does not cover. */
const RISKS = ["misspelt-setting", "one-server"];

export const NO_BROKER = "No broker reports. Copy the tidemark-broker jar into a broker's lib/ directory, and set tidemarkServers in its broker.conf.";

/** Returns the text, sign and urgency of a broker's verdict. */
export function stateOf({verdict, kind, observing, wouldBeProtected}) {
    if (kind === "not-covered") {
        return STATES.notCovered;
    }
    if (observing) {
        // Older nodes do not report whether an observer would be protected.
        return wouldBeProtected === undefined ? STATES.observing : wouldBeProtected ? STATES.ready : STATES.notReady;
    }
    return verdict === "PROTECTED" ? STATES.protected : verdict === "UNPROTECTED" ? STATES.unprotected : STATES.unknown;
}

/** Returns the text and sign of a member's verdict. A member of a broker that only observes is no alarm. */
export function memberStateOf({verdict, kind}, {observing}) {
    if (observing && kind === "observing") {
        return STATES.observing;
    }
    return {...stateOf({verdict}), ...(observing ? {sign: "still"} : {})};
}

/** Whether a broker is protected, or would be in full mode. */
export function isReady({verdict, wouldBeProtected}) {
    return wouldBeProtected ?? verdict === "PROTECTED";
}

/** Sorts brokers by their verdicts, and then by their mean repeats. */
export function worstFirst(brokers) {
    const mean = ({stake}) => stake?.meanWithout ?? -1;
    return brokers.toSorted((a, b) => stateOf(b).urgency - stateOf(a).urgency || mean(b) - mean(a));
}

export function protectedCount(brokers) {
    return brokers.filter(({verdict}) => verdict === "PROTECTED").length;
}

/** Counts the brokers that are not protected, by state: "1 not covered, 2 observing and ready". */
export function othersOf(brokers) {
    return [...Map.groupBy(worstFirst(brokers), stateOf)].filter(([state]) => state !== STATES.protected)
        .map(([{counted}, some]) => `${number(some.length)} ${counted}`).join(", ");
}

/** Returns the kinds of progress that a broker's verdict does not cover. */
export function exceptionsOf({uncovered = []}) {
    return uncovered.filter(({kind}) => !RISKS.includes(kind));
}

export function risksOf({uncovered = []}) {
    return uncovered.filter(({kind}) => RISKS.includes(kind));
}

/** Returns the words that follow a verdict with exceptions or risks, or "". */
export function caveatsOf(broker) {
    const parts = [[exceptionsOf(broker), "exception"], [risksOf(broker), "risk"]]
        .filter(([some]) => some.length > 0).map(([some, noun]) => count(some.length, noun));
    return parts.length === 0 ? "" : `with ${parts.join(" and ")}`;
}

/** Returns the table cell with a broker's verdict. */
export function verdictCell(broker) {
    const {text, sign} = stateOf(broker);
    const byRestart = broker.judgedBy === "restart" && broker.members.length > 0;
    return {text, sign, note: [caveatsOf(broker), byRestart ? "no slave; judged by a restart" : ""].filter((note) => note !== "").join("; ")};
}

/** Returns the sentences on what a broker's verdict leaves out. */
export function caveatSentences(broker) {
    return [
        ...(broker.skippedGroups.length === 0 ? [] : [`Tidemark cannot store these groups: ${broker.skippedGroups.join(", ")}.`]),
        ...exceptionsOf(broker).map((each) => `Not covered: ${each.description}${whereOf(each)} Remedy: ${each.remedy}`),
        ...risksOf(broker).map((each) => `Risk: ${each.description}${whereOf(each)} Remedy: ${each.remedy}`),
    ];
}

function whereOf({groups, groupCount, members}) {
    if (groupCount === 0) {
        return members.length === 0 ? "" : ` On ${members.join(", ")}.`;
    }
    const more = groupCount > groups.length ? ` and ${number(groupCount - groups.length)} more` : "";
    return ` ${count(groupCount, "group")}${groups.length === 0 ? "" : `: ${groups.join(", ")}${more}`}.`;
}

/** Returns a member's role. After a failover, the previous master's last report still names it as the master. */
export function roleOf(member, {members}) {
    const masters = members.filter(({role}) => role === "master" || role === "acting-master");
    const current = masters.find(({state}) => state === "reporting") ?? masters[0];
    return masters.includes(member) && member !== current ? "former-master" : member.role;
}
