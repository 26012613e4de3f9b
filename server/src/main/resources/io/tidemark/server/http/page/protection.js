/** Turns the node's report into table cells and figures. The node computes and words it. Does not use the DOM. */

import {dayAndTime, label, number, period} from "./words.js";
import {hrefOf} from "./address.js";
import {when} from "./events.js";

/** Worst first. */
const STATES = {UNPROTECTED: "failure", UNKNOWN: "unknown", NOT_COVERED: "warning", OBSERVING: "observing", PROTECTED: "well"};

export const URGENCIES = {FAILURE: "failure", WARNING: "warning", ADVICE: "still"};

/** Stands in for a report that cannot be read. */
export function noReport(why) {
    return {why, headline: "", conclusion: why, brokers: [], fixes: [], losses: [], topGroups: [], failovers: {rows: [], note: why}, leftOut: "", method: ""};
}

/** Returns the cell with the state of a broker or member. */
export function stateCell({state, caveat = ""}) {
    return {text: label(state.toLowerCase().replace("_", " ")), sign: STATES[state], note: caveat};
}

export function brokerCell({broker}) {
    return {text: broker, href: hrefOf({view: "brokers", broker})};
}

/** Returns the cell "without → with". */
export function repeatsCell(repeats) {
    return repeats === null ? {text: "–"} : {text: `${number(repeats.meanWithout)} → ${number(repeats.meanWith)}`, note: peakOf(repeats)};
}

function peakOf({peakWithout, peakMillis}) {
    return peakWithout === 0 ? "" : `peak ${number(peakWithout)}${peakMillis === 0 ? "" : ` on ${dayAndTime(peakMillis)}`}`;
}

export function lossCells({brokers, cause, prevented, text}) {
    return [
        {text: brokers.slice(0, 3).join(", "), note: brokers.length > 3 ? `and ${number(brokers.length - 3)} more` : ""},
        cause === "" ? "–" : {text: prevented ? "Prevented" : "Remains", sign: prevented ? "well" : "warning"},
        {text},
    ];
}

// The columns of three PagedTables.

export const BROKERS = {
    cells: (broker) => [
        brokerCell(broker),
        stateCell(broker),
        repeatsCell(broker.running),
        repeatsCell(broker.restarted),
        broker.restarted === null ? "" : `last ${period(broker.periodMillis)}`,
    ],
    name: ({broker}) => broker,
    orders: {
        state: ({state}) => -Object.keys(STATES).indexOf(state),
        name: ({broker}) => broker,
        running: ({running}) => running?.meanWithout ?? -1,
        restarted: ({restarted}) => restarted?.meanWithout ?? -1,
    },
};

export const FIXES = {
    cells: (fix) => [brokerCell(fix), {text: label(fix.urgency.toLowerCase()), sign: URGENCIES[fix.urgency]}, {text: fix.problem, note: fix.remedy}],
    name: ({broker, problem}) => `${broker} ${problem}`,
    orders: {urgency: ({urgency}) => -Object.keys(URGENCIES).indexOf(urgency), name: ({broker}) => broker},
};

export const FAILOVERS = {
    cells: ({headline, detail, timeMillis, nowMillis}) => [{text: headline, note: detail}, when(timeMillis, nowMillis)],
    name: ({headline}) => headline,
    key: ({revision}) => `${revision}`,
    orders: {time: ({revision}) => revision},
};

/** Returns the items for FAILOVERS. */
export function failoversOf({failovers, timeMillis}) {
    return failovers.rows.map((row) => ({...row, nowMillis: timeMillis}));
}
