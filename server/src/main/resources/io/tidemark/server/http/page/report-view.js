/** The report on what Tidemark gains, composed from the brokers' verdicts and their events. */

import {askEvents, when} from "./events.js";
import {backOff, repeat} from "./repeat.js";
import {count, dayAndTime, figure, number, period, someOf} from "./words.js";
import {exceptionsOf, isReady, NO_BROKER, othersOf, risksOf, stateOf, verdictCell, worstFirst} from "./protection.js";
import {fillFigures} from "./figures.js";
import {fillTable, setText} from "./rows.js";
import {headlineOf, joinTakeovers, outcomeOf} from "./takeovers.js";
import {hrefOf} from "./address.js";
import {mostAtStake, periodOf, stakeCells, stakeFigures, stakeSentence, topGroups} from "./stake.js";
import {PagedTable} from "./paged-table.js";
import {VERDICT_ORDERS} from "./brokers-view.js";

const TOP_GROUPS = 10;
const GROUPS_NAMED_MAX = 16;

export class ReportView {

    #section = document.getElementById("report");
    #claims;
    #verdicts = {why: "Loading …"};

    /** {events, nowMillis, sinceMillis, complete}, with the takeovers and the counts of skips that follow none; or {why}. */
    #history = {why: "Loading …"};

    #brokers = new PagedTable(document.querySelector("#report-brokers table"), {cells: brokerRow, name: ({broker}) => broker, orders: VERDICT_ORDERS});
    #groups = new PagedTable(document.querySelector("#report-groups table"), {
        cells: groupRow,
        name: ({group}) => group,
        orders: {mean: ({mean}) => mean, peak: ({peak}) => peak, name: ({group}) => group},
    });
    #failovers = new PagedTable(document.querySelector("#report-failovers table"), {
        cells: ({note, timeMillis}) => [
            headlineOf(note),
            when(timeMillis, this.#history.nowMillis),
            note.isTakeover ? {...outcomeOf(note), note: note.outcome === "protected" || note.observed && note.repeats >= 0 ? "" : note.sentence} : "",
        ],
        name: ({note}) => note.broker,
        key: ({revision}) => `${revision}`,
        orders: {time: ({timeMillis}) => timeMillis},
    });

    /** @param claims the ClaimsView, which knows the default broker's name */
    constructor(claims) {
        this.#claims = claims;
    }

    /** Starts polling, and returns a function that stops it. */
    open() {
        this.#show();
        return repeat((signal) => this.#refreshHistory(signal), backOff(10_000, 60_000));
    }

    /** @param verdicts the result of BrokersView.verdicts */
    showVerdicts(verdicts) {
        this.#verdicts = verdicts;
        this.#show();
    }

    async #refreshHistory(signal) {
        try {
            const {events, timeMillis, knownSinceMillis, complete, next} = await askEvents("/api/v1/history", {kind: "CLAIM"}, signal);
            this.#history = {
                events: joinTakeovers(events, await this.#claims.loadedDefaultName()).filter(({note}) => note?.event || note?.skips > 0),
                nowMillis: timeMillis,
                sinceMillis: next === null ? knownSinceMillis : events.at(-1)?.timeMillis ?? timeMillis,
                complete,
            };
        } catch (failure) {
            if (signal.aborted) {
                return;
            }
            this.#history = {why: `History is not available: ${failure.message}`};
        }
        this.#show();
    }

    #show() {
        if (this.#section.hidden) {
            return;
        }
        const brokers = worstFirst(this.#verdicts.brokers ?? []);
        const {events = [], why} = this.#history;
        const groups = topGroups(brokers, TOP_GROUPS);
        const gaps = gapRows(brokers);
        const risks = byKind(brokers, risksOf).map((same) => [{text: same[0].description, note: same[0].remedy}, someOf(same.map(({broker}) => broker))]);
        setText(document.getElementById("report-period"), periodsOf(brokers, this.#history));
        setText(document.getElementById("report-conclusion"), this.#verdicts.why ?? conclusionOf(brokers));
        fillFigures(this.#section.querySelector(".figures"), [coverageFigure(brokers), ...stakeFigures(brokers), avoidedFigure(this.#history)]);
        this.#brokers.show(brokers);
        this.#groups.show(groups);
        this.#failovers.show(events);
        fillTable(document.querySelector("#report-gaps table"), gaps);
        fillTable(document.querySelector("#report-risks table"), risks);
        for (const id of ["brokers", "groups", "gaps"]) {
            document.getElementById(`report-${id}`).hidden = brokers.length === 0;
        }
        document.getElementById("report-risks").hidden = risks.length === 0;
        say("groups", groups.length > 0 ? "" : "No figures by group are recorded, or this account may not list groups.");
        say("gaps", gaps.length > 0 ? "" : "None of the groups that are connected to a covered broker now.");
        say("failovers", why ?? (events.length === 0 ? "No failover or restart is recorded." : totalsOf(events)));
    }
}

function say(panel, message) {
    setText(document.querySelector(`#report-${panel} .message`), message);
}

function periodsOf(brokers, {sinceMillis, complete}) {
    const longest = brokers.reduce((most, {stake}) => Math.max(most, stake?.periodMillis ?? -1), -1);
    const same = brokers.every(({stake}) => !stake || period(stake.periodMillis) === period(longest));
    return [
        longest >= 0 ? `Means and peaks cover ${same ? "" : "up to "}the last ${period(longest)}, as recorded by this node.` : "No means or peaks are recorded yet.",
        sinceMillis > 0 ? `Failovers are counted since ${dayAndTime(sinceMillis)}.` : "",
        complete === false ? "History is incomplete on this node, so failovers may be missing." : "",
    ].join(" ").trim();
}

function conclusionOf(brokers) {
    if (brokers.length === 0) {
        return NO_BROKER;
    }
    const ready = brokers.filter(isReady);
    const verb = ready.some(({observing}) => observing) ? "would be protected in full mode" : `${ready.length === 1 || brokers.length === 1 ? "is" : "are"} protected`;
    const most = mostAtStake(brokers);
    return `${number(ready.length)} of ${count(brokers.length, "broker")} ${verb}.`
        + (most === undefined ? "" : ` ${most.broker} has the most at stake${isReady(most) ? "" : ", and is not protected now"}. ${stakeSentence(most)}`);
}

/** @param brokers worst first */
function coverageFigure(brokers) {
    const label = "Brokers covered";
    return brokers.length === 0 ? {label, value: "–"} : {
        label,
        value: number(brokers.filter(({kind}) => kind !== "not-covered").length),
        unit: `of ${number(brokers.length)}`,
        note: othersOf(brokers) || "All are protected.",
        sign: stateOf(brokers[0]).sign,
    };
}

/** Adds up the repeats and skips of the takeovers in full mode, or of those that were only observed. */
function sumOf(events, observed) {
    const notes = events.map(({note}) => note).filter((note) => note.observed === observed);
    const total = (name) => notes.reduce((sum, note) => sum + Math.max(0, note[name] || 0), 0);
    return {any: notes.length > 0, takeovers: notes.filter(({isTakeover}) => isTakeover), repeats: total("repeats"), skips: total("skips")};
}

function takeoversText({takeovers}) {
    const restarts = takeovers.filter(({event}) => event === "restart").length;
    return count(takeovers.length - restarts, "failover") + (restarts === 0 ? "" : ` and ${count(restarts, "restart")}`);
}

function avoidedFigure({events}) {
    if (events === undefined) {
        return {label: "Avoided so far", value: "–"};
    }
    const onlyObserved = events.length > 0 && !sumOf(events, false).any;
    const sum = sumOf(events, onlyObserved);
    return {
        label: onlyObserved ? "Would have avoided" : "Avoided so far",
        value: number(sum.repeats),
        unit: sum.repeats === 1 ? "repeat" : "repeats",
        note: events.length === 0 ? "No failover yet." : `and ${count(sum.skips, "skip")}, in ${takeoversText(sum)}`,
    };
}

function totalsOf(events) {
    return [[false, "in full mode, Tidemark avoided"], [true, "in observe mode, Tidemark would have avoided"]].flatMap(([observed, words]) => {
        const sum = sumOf(events, observed);
        return sum.any ? [`In ${takeoversText(sum)} ${words} ${count(sum.repeats, "repeat")} and ${count(sum.skips, "skip")}.`] : [];
    }).join(" ");
}

function brokerRow(broker) {
    return [
        {text: broker.broker, href: hrefOf({view: "brokers", broker: broker.broker})},
        verdictCell(broker),
        ...stakeCells(broker),
        periodOf(broker),
        isReady(broker) ? "" : {text: broker.cause, note: broker.remedy},
    ];
}

function groupRow({group, mean, peak, broker}) {
    return [{text: group, href: hrefOf({group})}, figure(mean), figure(peak), {text: broker.broker, note: periodOf(broker)}];
}

/** Returns one array for each kind of the brokers' entries. Each entry gains the name of its broker. */
function byKind(brokers, entriesOf) {
    const all = brokers.flatMap((broker) => entriesOf(broker).map((entry) => ({...entry, broker: broker.broker})));
    return [...Map.groupBy(all, ({kind}) => kind).values()];
}

/** Returns one row for each reason why groups would not gain. */
function gapRows(brokers) {
    const skipped = ({skippedGroups: groups}) => groups.length === 0 ? [] : [{
        kind: "skipped",
        description: "Tidemark cannot store these groups.",
        remedy: "The broker's broker.log gives the reason.",
        groups,
        groupCount: groups.length,
    }];
    return byKind(brokers, (broker) => [...exceptionsOf(broker), ...skipped(broker)]).map((same) => {
        const named = [...new Set(same.flatMap(({groups}) => groups))];
        // Each broker names only its first groups, and brokers may share groups.
        const least = same.reduce((most, {groupCount}) => Math.max(most, groupCount), named.length);
        const exact = same.length === 1 || same.every(({groups, groupCount}) => groups.length === groupCount);
        const total = `${exact ? "" : "at least "}${count(least, "group")}`;
        const groups = named.length === 0
            ? {text: least === 0 ? "Not listed by group" : total}
            : {text: someOf(named, GROUPS_NAMED_MAX), note: exact && least === named.length ? "" : `${total} in all`};
        return [groups, someOf(same.map(({broker}) => broker)), {text: same[0].description, note: same[0].remedy}];
    });
}
