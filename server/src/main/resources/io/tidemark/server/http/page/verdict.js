/**
 * Builds the health summary from a node's data. Its headline says what the worst problem means for consumers. Does not use the DOM.
 *
 * The levels are "well" (healthy), "warning" (a node, broker or group needs attention), "failure" (Tidemark saves no
 * offsets), and "unknown" (the groups or brokers could not be checked).
 */

import {attentionCount, hasCause, hasDeadLetters, isCut, isUnknown} from "./lag.js";
import {hrefOf} from "./address.js";
import {judgeNodes} from "./nodes.js";
import {noReport, URGENCIES} from "./protection.js";
import {count, someOf} from "./words.js";

const INDEPENDENT = "Consumers do not depend on Tidemark while their brokers only observe.";

/**
 * @param cluster what /api/v1/cluster returned
 * @param report what /api/v1/report returned
 * @param groups the latest result of GroupWatch
 * @param isPilot whether the brokers only observed when they were last checked
 * @returns {{level: string, headline: string, summary: string, findings: {what, advice, command}[], links, brokerLinks}},
 *     with links to the groups and brokers that need attention
 */
export function judge(cluster, report = noReport("The brokers are loading."), groups = {why: "The groups are loading."}, isPilot = false) {
    const nodes = judgeNodes(cluster, isPilot);
    const listing = groups.listing === undefined ? undefined : withoutAbandoned(groups.listing);
    const links = listing === undefined ? [] : groupLinks(listing);
    const brokerLinks = linksToBrokers(report);
    const verdict = (level, headline, ...first) => ({
        level,
        headline,
        summary: [...first, report.headline && `${report.headline}.`, nodes.summary, isPilot && INDEPENDENT].filter(Boolean).join(" "),
        findings: nodes.findings,
        links,
        brokerLinks,
    });
    if (nodes.outage !== undefined) {
        return isPilot
            ? verdict(nodes.level, `Consumers are not affected, but ${nodes.outage}`)
            : verdict(nodes.level, `Brokers keep serving consumers, but ${nodes.outage}`, nodes.level === "failure" && outageRisk(report));
    }
    const harm = waitingMessages(listing) ?? failingMessages(listing) ?? missingProtection(report, isPilot) ?? otherWarning(listing, report);
    if (harm !== undefined) {
        return verdict("warning", harm);
    }
    const [what, why] = listing === undefined ? ["groups", groups.why] : ["brokers", report.why];
    if (nodes.level === "warning") {
        return verdict("warning", `${why === undefined ? calm(report) : "Tidemark saves consumers' offsets"}, but a node needs attention`, why);
    }
    if (report.skipped) {
        return verdict("warning", report.skipped.replace(/\.$/, ""));
    }
    return why === undefined
        ? verdict("well", calm(report))
        : verdict("unknown", `The state of consumers is unknown: the ${what} are not checked`, why);
}

/**
 * Builds the summary for a page that gets no data.
 *
 * @param node the name of the only node that has responded so far, or ""
 * @param lastAnswer the time of day of the last response, or ""
 * @param failure what the request threw
 */
export function judgeSilence(node, lastAnswer, failure, isPilot) {
    const finding = failure.byProxy
        ? {
            what: `Not from Tidemark: ${failure.message}`,
            advice: failure.needsLogin ? "" : "Check that the nodes run, and that the proxy reaches their httpPort. Its error log has the cause.",
        }
        : {
            what: "The other nodes, if there are any, may be healthy",
            advice: "Open the page on another node, at its httpAddress and httpPort. If this node has stopped, restart it; its log shows why.",
        };
    const cause = failure.byProxy ? "a proxy responds instead of Tidemark" : `the page cannot reach ${node === "" ? "Tidemark" : `node ${node}`}`;
    return {
        level: "failure",
        headline: `The state of consumers is unknown: ${cause}`,
        summary: [
            lastAnswer === "" ? "There has been no data since the page was opened." : `The data below is from ${lastAnswer}.`,
            isPilot ? INDEPENDENT : "",
        ].join(" ").trim(),
        findings: [finding],
    };
}

/** Returns whether every broker with the plug-in only observes; undefined if the report does not say. */
export function onlyObserves({brokers, fixes, why}) {
    if (fixes.some(({kind}) => kind === "bad-setting")) {
        return false; // a broker with an invalid mode observes, but not by choice
    }
    const modes = brokers.flatMap(({members}) => members.map(({mode}) => mode)).filter((mode) => mode !== "");
    return why === undefined ? modes.length > 0 && modes.every((mode) => mode === "observe") : undefined;
}

/** Without a majority the brokers cannot be checked, so a page that is opened then does not know their mode. */
function outageRisk({brokers}) {
    return "While no node saves offsets, a failover in full mode can repeat more messages, and any client that commits directly to Tidemark gets errors."
        + (brokers.length === 0 ? " Brokers that only observe are not affected." : "");
}

function calm({brokers}) {
    const safe = brokers.filter(({state}) => state === "PROTECTED").length;
    if (brokers.length === 0) {
        return "Consumers' offsets can be saved in Tidemark";
    }
    if (safe === 0) {
        return "Consumers run as without Tidemark, which only observes";
    }
    return `Consumers' offsets are protected in a failover${safe < brokers.length ? ` of ${safe} of the ${count(brokers.length, "broker")}` : ""}`;
}

/** The node also counts an unknown group under its last status, which may no longer be true. */
function waitingMessages({groups, statuses} = {groups: [], statuses: {}}) {
    const listed = groups.filter(({status}) => status === "STALLED" || status === "STOPPED");
    const known = listed.filter((group) => !isUnknown(group));
    if (known.length === 0) {
        return undefined;
    }
    const all = (statuses.STALLED ?? 0) + statuses.STOPPED - (listed.length - known.length);
    // A phone cuts the headline, so it begins with the name.
    return `Group ${known[0].group} ${all <= 1 ? "does" : `and ${count(all - 1, "other")} do`} not consume some messages`;
}

function failingMessages({groups} = {groups: []}) {
    const failing = groups.filter((group) => group.status === "FAILING" && !isUnknown(group));
    return failing.length === 0 ? undefined : `${failing.length === 1 ? `Group ${failing[0].group} fails` : `${count(failing.length, "group")} fail`} many messages`;
}

function missingProtection({brokers, fixes}, isPilot) {
    const urgent = new Set(fixes.filter(({urgency}) => urgency !== "ADVICE").map(({broker}) => broker));
    const inState = (...states) => brokers.filter(({broker, state}) => urgent.has(broker) && states.includes(state)).map(({broker}) => broker);
    const [unprotected, unknown] = [inState("UNPROTECTED", "NOT_COVERED"), inState("UNKNOWN")];
    if (unprotected.length + unknown.length === 0) {
        return undefined;
    }
    if (isPilot) {
        return `Consumers run as without Tidemark, but ${someOf([...unprotected, ...unknown])} cannot switch to the full mode yet`;
    }
    return unprotected.length > 0
        ? `Consumers' offsets are not protected in a failover of ${someOf(unprotected)}`
        : `Consumers' offsets may not be protected in a failover of ${someOf(unknown)}`;
}

function otherWarning(listing, {fixes}) {
    if (listing !== undefined && attentionCount(listing).least > 0) {
        return "Consumer groups need attention";
    }
    return fixes.some(({urgency}) => urgency !== "ADVICE") ? "Consumers may be affected by a problem on a broker" : undefined;
}

function linksToBrokers({fixes, skipped}) {
    const urgent = fixes.filter(({urgency}) => urgency !== "ADVICE");
    return [
        ...(skipped ? [{text: "Skipped messages", sign: "warning", href: hrefOf({view: "report"})}] : []),
        ...urgent.slice(0, 1).map(({urgency}) =>
            ({text: `${count(urgent.length, "thing")} to fix now`, sign: URGENCIES[urgency], href: hrefOf({view: "brokers"})})),
    ];
}

/** Leaves out the groups that would keep the summary amber for good. The list of groups still has them. */
function withoutAbandoned(listing) {
    const groups = listing.groups.filter(({status, needsAttention}) => needsAttention || status !== "STOPPED");
    const stopped = Math.max(0, (listing.statuses.STOPPED ?? 0) - (listing.groups.length - groups.length));
    return {...listing, groups, cut: isCut(listing), statuses: {...listing.statuses, STOPPED: stopped}};
}

/** The node counts statuses. It sorts groups that lose messages before all healthy groups, so the page counts those. */
function groupLinks({groups, statuses, unknown, cut}) {
    const counted = (status, sign, some) =>
        some > 0 ? [{text: count(some, `${status} group`), sign, href: hrefOf({status})}] : [];
    const listed = (what, some) => some.length === 0 ? [] : [{
        text: `${cut ? "≥ " : ""}${count(some.length, "group")} ${what}`,
        sign: "warning",
        href: hrefOf(some.length === 1 && !cut ? {group: some[0].group} : {view: "groups"}),
    }];
    // The node also counts an unknown group under its last status.
    const stopped = groups.filter(({status}) => status === "STOPPED");
    const unknownStopped = stopped.filter(isUnknown).length;
    return [
        ...counted("stalled", "failure", statuses.STALLED),
        ...counted("stopped", "stopped", unknownStopped > 0 && unknownStopped === stopped.length ? 0 : statuses.STOPPED - unknownStopped),
        ...counted("failing", "failure", statuses.FAILING),
        ...(unknown > 0 ? [{text: `${count(unknown, "group")} with unknown status`, sign: "unknown", href: hrefOf({status: "unknown"})}] : []),
        ...counted("lagging", "warning", statuses.LAGGING),
        ...listed("with dead letters", groups.filter(hasDeadLetters)),
        ...listed("with expired messages", groups.filter(({expired}) => expired > 0)),
        ...listed("with messages in removed queues", groups.filter(({stranded}) => stranded > 0)),
        ...listed("with offsets in unsubscribed topics", groups.filter((group) => hasCause(group, "unsubscribed"))),
        ...listed("with a lost reset", groups.filter((group) => hasCause(group, "reset-lost"))),
    ];
}
