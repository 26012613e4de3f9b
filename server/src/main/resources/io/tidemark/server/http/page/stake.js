/** What a failover would repeat: the means and peaks that the node has recorded for each broker. Does not use the DOM. */

import {count, figure, number, period} from "./words.js";
import {exceptionsOf} from "./protection.js";

/** Returns the repeats without Tidemark by which brokers are compared: the mean if it is known, and otherwise the present value. */
export function stakeWithout({stake, repeatsWithout}) {
    return stake?.meanWithout ?? repeatsWithout;
}

export function stakeWith({stake, repeatsWith}) {
    return stake?.meanWith ?? repeatsWith;
}

/** Returns the broker whose failover would repeat most, or undefined if no figure is known. */
export function mostAtStake(brokers) {
    const recorded = brokers.filter(({stake}) => stake);
    return (recorded.length > 0 ? recorded : brokers.filter(({repeatsWithout}) => repeatsWithout >= 0))
        .reduce((most, broker) => most === undefined || stakeWithout(broker) > stakeWithout(most) ? broker : most, undefined);
}

/** Returns the time that a broker's figures cover. */
export function periodOf({stake, repeatsWithout}) {
    return stake ? `last ${period(stake.periodMillis)}` : repeatsWithout < 0 ? "" : "now";
}

/** Returns the table cells with a broker's repeats without and with Tidemark. */
export function stakeCells(broker) {
    const peak = (value) => value >= 0 ? `peak ${number(value)}` : "";
    const notes = [peak(broker.stake?.peakWith), stakeWith(broker) < 0 ? "" : additionOf(broker)];
    return [
        {text: figure(stakeWithout(broker)), note: peak(broker.stake?.peakWithout)},
        {text: figure(stakeWith(broker)), note: notes.filter((note) => note !== "").join(", ")},
    ];
}

/** Returns the large figures for the repeats without and with Tidemark of the broker that has most at stake. */
export function stakeFigures(brokers) {
    const broker = mostAtStake(brokers);
    const shown = (label, mean, peak, note) => broker === undefined || mean(broker) < 0
        ? {label, value: "–", note: "No figure is reported."}
        : {label, value: number(mean(broker)), unit: broker.stake ? `mean, peak ${figure(broker.stake[peak])}` : "now", note: note()};
    return [
        shown("At stake without Tidemark", stakeWithout, "peakWithout",
            () => `Repeats in a ${broker.judgedBy} of ${broker.broker}${broker.stake ? `, ${periodOf(broker)}` : ""}`),
        shown("With Tidemark", stakeWith, "peakWith",
            () => `Repeats in the same ${broker.judgedBy}${additionOf(broker) && `, ${additionOf(broker)}`}`),
    ];
}

/** Returns the sentence on what a broker's failover would repeat, or "" if that is not known. */
export function stakeSentence(broker) {
    const {stake, judgedBy, observing} = broker;
    if (stakeWithout(broker) < 0) {
        return "";
    }
    const peak = (value) => value >= 0 ? ` (peak ${number(value)})` : "";
    const start = stake ? `Over the ${periodOf(broker)}, a ${judgedBy} would on average have repeated` : `A ${judgedBy} now would repeat about`;
    const withIt = stakeWith(broker) < 0
        ? ""
        : `, and ${number(stakeWith(broker))}${peak(stake?.peakWith)} with it${observing ? " in full mode" : ""}`;
    const late = uncommitted(broker, "plus the messages");
    return `${start} ${count(Math.round(stakeWithout(broker)), "message")}${peak(stake?.peakWithout)} without Tidemark${withIt}`
        + `${late === "" ? "" : `, ${late} that pull consumers have not committed`}.`;
}

/** Returns the groups with the highest means, each as {group, mean, peak, broker} for the broker where its mean is highest. */
export function topGroups(brokers, most) {
    const all = brokers.flatMap((broker) => (broker.stake?.groups ?? []).map((group) => ({...group, broker})));
    const byGroup = Map.groupBy(all.sort((a, b) => b.mean - a.mean), ({group}) => group);
    return [...byGroup.values()].slice(0, most).map(([highest]) => highest);
}

/** Returns what a broker's exceptions add to its repeats with Tidemark, or "" if it has none. */
function additionOf(broker) {
    return exceptionsOf(broker).length === 0 ? "" : uncommitted(broker, "") || "plus exceptions";
}

/** Returns what pull consumers add to the repeats, or "" if none commits late. */
function uncommitted(broker, ifUnknown) {
    const late = exceptionsOf(broker).find(({kind}) => kind === "late-commits");
    return late === undefined ? "" : late.repeats > 0 ? `plus up to ${number(late.repeats)}` : ifUnknown;
}
