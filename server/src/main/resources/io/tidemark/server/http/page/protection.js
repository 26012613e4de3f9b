/** Turns the node's report into table cells and figures. The node computes and words it. Does not use the DOM. */

import {count, dayAndTime, label, number, period} from "./words.js";
import {hrefOf} from "./address.js";
import {when} from "./events.js";

/** Worst first. */
const STATES = {UNPROTECTED: "failure", UNKNOWN: "unknown", NOT_COVERED: "warning", OBSERVING: "observing", PROTECTED: "well"};

export const URGENCIES = {FAILURE: "failure", WARNING: "warning", ADVICE: "still"};

/** Stands in for a report that cannot be read. */
export function noReport(why) {
    const lists = {brokers: [], fixes: [], losses: [], skips: [], legend: [], topGroups: []};
    return {...lists, why, headline: "", conclusion: why, failovers: {rows: [], note: why}, leftOut: ""};
}

/** Returns the cell with the state of a broker or member. */
export function stateCell({state, caveat = ""}) {
    return {text: label(state.toLowerCase().replace("_", " ")), sign: STATES[state], note: caveat};
}

export function brokerCell({broker}) {
    return {text: broker, href: hrefOf({view: "brokers", broker})};
}

/** Returns the cell with the mean repeats of a failover. They are from the past, so a broker in trouble may not keep them. */
function repeatsCell(repeats, {state}) {
    if (repeats === null) {
        return {text: "–"};
    }
    const caveat = state === "UNPROTECTED" || state === "UNKNOWN" ? " (not assured now)" : "";
    return {text: `${count(repeats.meanWithout, "message")} without Tidemark, ${number(repeats.meanWith)} with it${caveat}`, note: peakOf(repeats)};
}

function peakOf({peakWithout, peakMillis}) {
    return peakWithout === 0 ? "" : `peak without it: ${number(peakWithout)}${peakMillis === 0 ? "" : ` on ${dayAndTime(peakMillis)}`}`;
}

/** Returns the cells Brokers, Now, the loss, and its remedies without and with Tidemark. */
export function lossCells({brokers, cause, problem, active, outlook, remedy, cost}) {
    return [
        {text: brokers.slice(0, 3).join(", "), note: brokers.length > 3 ? `and ${number(brokers.length - 3)} more` : ""},
        cause === "" ? "–" : {text: active ? "At risk" : "Prevented", sign: active ? "warning" : "well"},
        {text: problem, note: cause === "" ? "" : `Cause: ${cause}`},
        remedy === "" ? "" : {text: remedy, note: cost === "" ? "" : `Cost: ${cost}`},
        outlook,
    ];
}

/** Moves a quoted command at the end of a remedy into a block of its own, unless a shell could read more than plain words in it. */
function remedyCell(remedy) {
    const [, text, command] = remedy.match(/^(.*) '(tidemark [\w .=-]+)'\.$/) ?? [];
    return command === undefined ? remedy : {text: `${text}:`, command};
}

// The columns of four PagedTables.

export const BROKERS = {
    cells: (broker) => [brokerCell(broker), stateCell(broker), number(broker.members.length)],
    name: ({broker}) => broker,
    orders: {state: ({state}) => -Object.keys(STATES).indexOf(state), name: ({broker}) => broker},
};

export const REPEATS = {
    cells: (broker) => [
        brokerCell(broker),
        stateCell(broker),
        repeatsCell(broker.running, broker),
        repeatsCell(broker.restarted, broker),
        broker.restarted === null ? "" : `last ${period(broker.periodMillis)}`,
    ],
    name: BROKERS.name,
    orders: {
        ...BROKERS.orders,
        running: ({running}) => running?.meanWithout ?? -1,
        restarted: ({restarted}) => restarted?.meanWithout ?? -1,
    },
};

export const FIXES = {
    cells: (fix) => [brokerCell(fix), {text: label(fix.urgency.toLowerCase()), sign: URGENCIES[fix.urgency]}, fix.problem, remedyCell(fix.remedy)],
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
