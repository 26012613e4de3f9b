/** The first screen: skipped messages, protection, the worst groups, the latest changes and the nodes. */

import {askPages} from "./ask.js";
import {attentionCount, lagText, statusCell} from "./lag.js";
import {backOff, repeat} from "./repeat.js";
import {count, number, since, someOf} from "./words.js";
import {eventCells, operationsShown, withFailovers} from "./events.js";
import {fillFigures} from "./figures.js";
import {fillTable, setText} from "./rows.js";
import {hrefOf} from "./address.js";
import {nodeState} from "./nodes.js";
import {brokerCell, noReport, stateCell} from "./protection.js";
import {showSkips} from "./skips-view.js";

const PANEL_ROWS = 5;
const SKIPS_SHOWN = 2;

/** Bounds the changed positions that are loaded for the latest changes. */
const CHANGES_MAX = 1_000;

export class OverviewView {

    #section = document.getElementById("overview");
    #known = {cluster: {members: []}, report: noReport("Loading …"), groups: {why: "Loading …"}};

    /** Starts polling, and returns a function that stops it. */
    open() {
        this.show({});
        return repeat((signal) => this.#refreshChanges(signal), backOff(5_000, 60_000));
    }

    /** @param news any of {cluster, report, groups}: the responses of /api/v1/cluster and /api/v1/report, and a result of GroupWatch */
    show(news) {
        const {cluster, report, groups} = Object.assign(this.#known, news);
        if (this.#section.hidden) {
            return;
        }
        const open = report.skips.filter(({state}) => state === "OPEN");
        showSkips(this.#section.querySelector(".skips"), open.slice(0, SKIPS_SHOWN));
        setText(this.#section.querySelector(".skips header a"), open.length > SKIPS_SHOWN ? `All ${number(open.length)} in the report` : "Cause and prevention");
        fillFigures(this.#section.querySelector(".figures"), [
            {label: "Brokers protected", href: hrefOf({view: "brokers"}), ...protectionFigure(report)},
            {label: "Groups that need attention", href: hrefOf({view: "groups"}), ...groupsFigure(groups, report)},
            {label: "Tidemark nodes responding", href: hrefOf({view: "cluster"}), ...nodesFigure(cluster)},
        ]);
        fillPanel("overview-groups", (groups.listing?.groups ?? []).slice(0, PANEL_ROWS).map((group) => [
            {text: group.group, href: hrefOf({group: group.group})},
            open.some((skip) => skip.group === group.group) && statusCell(group).sign === "well"
                ? {text: "Skipped messages", sign: "failure"}
                : statusCell(group),
            lagText(group),
            {lags: group.series.lags},
        ]), groups.why ?? "No group has committed an offset yet.");
        fillPanel("overview-brokers", report.brokers.slice(0, PANEL_ROWS).map((broker) =>
            [brokerCell(broker), stateCell(broker)]), report.conclusion);
        fillPanel("overview-nodes", cluster.members.map((member) => [member.name, nodeState(member)]), "The nodes are not known.");
    }

    async #refreshChanges(signal) {
        let history;
        try {
            history = await withFailovers(await askPages("api/v1/history", {max: CHANGES_MAX}, "events", 1, signal), {}, signal);
        } catch (failure) {
            if (!signal.aborted) {
                fillPanel("overview-changes", [], `History is not available: ${failure.message}`);
            }
            return;
        }
        const {operations} = operationsShown(history, "", "");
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
    if (operation.row !== undefined) {
        return {text, href: hrefOf({view: "brokers", broker: operation.row.broker})};
    }
    return {
        text: groups.length === 0 ? text : `${text}: ${operation.partial && groups.length > 1 ? `at least ${count(groups.length, "group")}` : someOf(groups)}`,
        note,
        href: hrefOf(groups.length === 1 ? {group: groups[0]} : {view: "changes", range: "7d"}),
    };
}

function protectionFigure({brokers, fixes, skipped, why}) {
    if (brokers.length === 0) {
        return {value: "–", note: why === undefined ? "No broker reports." : "Not checked."};
    }
    const [safe, observing] = ["PROTECTED", "OBSERVING"].map((wanted) => brokers.filter(({state}) => state === wanted).length);
    const noFix = observing > 0 ? "An observing broker is not protected yet." : "Nothing to fix.";
    return {
        // In a pilot no broker is protected, by choice.
        ...(safe === 0 && observing > 0 ? {label: "Brokers observing", value: number(observing)} : {value: number(safe)}),
        unit: `of ${number(brokers.length)}`,
        sign: skipped ? "warning" : stateCell(brokers[0]).sign,
        note: fixes.length > 0 ? `${count(fixes.length, "thing")} to fix.` : skipped ? "Messages were skipped." : noFix,
    };
}

function groupsFigure({listing}, {skipped}) {
    if (listing === undefined) {
        return {value: "–", note: "Not checked."};
    }
    const {least, exact} = attentionCount(listing);
    const {statuses, unknown = 0, losing = 0} = listing;
    const all = Object.values(statuses).reduce((sum, some) => sum + some, losing);
    if (skipped && least === 0) {
        return {label: "Groups stalled, stopped or lagging", value: "0", note: "Skipped messages do not count as lag."};
    }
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
        note: leader === "" ? "No offset is being saved." : warnings === 0 ? "" : `${count(warnings, "warning")}.`,
        sign: leader === "" ? "failure" : responding < members.length || warnings > 0 ? "warning" : "well",
    };
}
