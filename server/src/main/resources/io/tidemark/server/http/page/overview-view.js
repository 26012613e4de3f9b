/** The first screen: protection, the messages at stake, the worst groups, the latest changes and the nodes. */

import {askPages} from "./ask.js";
import {attentionCount, lagText, statusCell} from "./lag.js";
import {backOff, repeat} from "./repeat.js";
import {count, number, since, someOf} from "./words.js";
import {eventCells, operationsShown, withFailovers} from "./events.js";
import {fillFigures} from "./figures.js";
import {fillTable, setText} from "./rows.js";
import {hrefOf} from "./address.js";
import {joinTakeovers} from "./takeovers.js";
import {memberRole} from "./cluster-view.js";
import {NO_BROKER, othersOf, protectedCount, stateOf, verdictCell, worstFirst} from "./protection.js";
import {periodOf, stakeCells, stakeFigures} from "./stake.js";

const PANEL_ROWS = 5;

/** Bounds the changed positions that are loaded for the latest changes. */
const CHANGES_MAX = 1_000;

export class OverviewView {

    #section = document.getElementById("overview");
    #claims;
    #known = {cluster: {members: []}, verdicts: {why: "Loading …"}, groups: {why: "Loading …"}};

    /** @param claims the ClaimsView, which knows the default broker's name */
    constructor(claims) {
        this.#claims = claims;
    }

    /** Starts polling, and returns a function that stops it. */
    open() {
        this.show({});
        return repeat((signal) => this.#refreshChanges(signal), backOff(5_000, 60_000));
    }

    /** @param news any of {cluster, verdicts, groups}: the response of /api/v1/cluster, and the results of BrokersView and GroupWatch */
    show(news) {
        const {cluster, verdicts, groups} = Object.assign(this.#known, news);
        if (this.#section.hidden) {
            return;
        }
        const brokers = worstFirst(verdicts.brokers ?? []);
        fillFigures(this.#section.querySelector(".figures"), [
            {label: "Brokers protected", href: hrefOf({view: "brokers"}), ...protectionFigure(brokers, verdicts)},
            {...stakeFigures(brokers)[0], href: hrefOf({view: "report"})},
            {label: "Groups that need attention", href: hrefOf({view: "groups"}), ...groupsFigure(groups)},
            {label: "Nodes responding", href: hrefOf({view: "cluster"}), ...nodesFigure(cluster)},
        ]);
        fillPanel("overview-groups", (groups.listing?.groups ?? []).slice(0, PANEL_ROWS).map((group) => [
            {text: group.group, href: hrefOf({group: group.group})},
            statusCell(group),
            lagText(group),
            {lags: group.series.lags},
        ]), groups.why ?? "No group has committed an offset yet.");
        fillPanel("overview-brokers", brokers.slice(0, PANEL_ROWS).map((broker) => [
            {text: broker.broker, href: hrefOf({view: "brokers", broker: broker.broker})},
            verdictCell(broker),
            {text: stakeCells(broker)[0].text, note: broker.stake ? `mean, ${periodOf(broker)}` : periodOf(broker)},
        ]), verdicts.why ?? NO_BROKER);
        fillPanel("overview-nodes", cluster.members.map((member) =>
            [member.name, memberRole(member), member.reachable ? number(member.behind) : "–"]), "The members are not known.");
    }

    async #refreshChanges(signal) {
        let history;
        try {
            history = await withFailovers(await askPages("/api/v1/history", {max: CHANGES_MAX}, "events", 1, signal), {}, signal);
        } catch (failure) {
            if (!signal.aborted) {
                fillPanel("overview-changes", [], `History is not available: ${failure.message}`);
            }
            return;
        }
        const {operations} = operationsShown({...history, events: joinTakeovers(history.events, await this.#claims.loadedDefaultName())}, "", "");
        fillPanel("overview-changes", operations.slice(0, PANEL_ROWS).map((operation) =>
            [changeCell(operation, history.timeMillis), `${since(operation.timeMillis, history.timeMillis)} ago`]),
        "No failover, reset or other change is recorded.");
    }
}

/** Fills a panel's table, or shows a message if there are no rows. */
function fillPanel(id, rows, nothing) {
    fillTable(document.querySelector(`#${id} table`), rows);
    setText(document.querySelector(`#${id} .message`), rows.length === 0 ? nothing : "");
}

function changeCell(operation, nowMillis) {
    const [{text, note}] = eventCells(operation, nowMillis);
    const {groups} = operation;
    if (operation.note !== undefined) {
        return {text, href: hrefOf({view: "brokers", broker: operation.note.broker})};
    }
    return {
        text: groups.length === 0 ? text : `${text}: ${operation.partial && groups.length > 1 ? `at least ${count(groups.length, "group")}` : someOf(groups)}`,
        note,
        href: hrefOf(groups.length === 1 ? {group: groups[0]} : {view: "changes", range: "7d"}),
    };
}

function protectionFigure(brokers, {why}) {
    if (brokers.length === 0) {
        return {value: "–", note: why === undefined ? "No broker reports." : "Not checked."};
    }
    const ready = brokers.filter(({observing, wouldBeProtected}) => observing && wouldBeProtected).length;
    const common = {unit: `of ${number(brokers.length)}`, sign: stateOf(brokers[0]).sign};
    // In a pilot no broker is protected, by choice.
    return protectedCount(brokers) === 0 && ready > 0
        ? {...common, label: "Brokers ready for full mode", value: number(ready), note: othersOf(brokers)}
        : {...common, value: number(protectedCount(brokers)), note: othersOf(brokers) || "Each would resume from Tidemark's offsets."};
}

function groupsFigure({listing}) {
    if (listing === undefined) {
        return {value: "–", note: "Not checked."};
    }
    const {least, exact} = attentionCount(listing);
    const {statuses, unknown = 0, losing = 0} = listing;
    const all = Object.values(statuses).reduce((sum, some) => sum + some, losing);
    const severe = statuses.STALLED > 0 || statuses.STOPPED > 0;
    return {
        value: `${exact ? "" : "≥ "}${number(least)}`,
        unit: unknown > 0 || all === 0 ? "" : `of ${number(all)}`, // an unknown group may also be counted under its last status
        note: least > 0 ? `Worst: ${listing.groups[0].group}` : all === 0 ? "No group yet." : "None is stalled, stopped or lagging.",
        sign: severe ? "failure" : least > 0 ? "warning" : all === 0 ? "" : "well",
    };
}

function nodesFigure({members, leader}) {
    if (members.length === 0) {
        return {value: "–", note: "Not checked."};
    }
    const responding = members.filter(({reachable}) => reachable).length;
    const warnings = members.flatMap(({trouble}) => trouble).length;
    return {
        value: number(responding),
        unit: `of ${number(members.length)}`,
        note: `${leader === "" ? "There is no leader" : `${leader} is the leader`}.${warnings === 0 ? "" : ` ${count(warnings, "warning")}.`}`,
        sign: leader === "" ? "failure" : responding < members.length || warnings > 0 ? "warning" : "well",
    };
}
