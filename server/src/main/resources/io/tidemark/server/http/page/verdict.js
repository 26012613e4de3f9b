/**
 * Builds the health summary from a node's data: whether clients can work, what is wrong, and what to do. Does not use
 * the DOM.
 *
 * The levels are "well" (healthy), "warning" (Tidemark serves its clients, but a node, broker or group needs attention),
 * "failure", and "unknown" (the groups or brokers could not be checked).
 */

import {hasCause, hasDeadLetters, isCut} from "./lag.js";
import {hrefOf} from "./address.js";
import {noReport, URGENCIES} from "./protection.js";
import {count, number} from "./words.js";

/** As in conf/monitoring/alerts.yml. */
const ENTRIES_BEHIND_MAX = 10_000;

/** A group that has been stopped for this long counts as abandoned. */
const ABANDONED_MILLIS = 3_600_000;

/**
 * @param cluster what /api/v1/cluster returned
 * @param health what /health/ready returned
 * @param report what /api/v1/report returned
 * @param groups the latest result of GroupWatch
 * @returns {{level: string, headline: string, summary: string, findings: {what: string, advice: string}[], links, brokerLinks}},
 *     with links to the groups and brokers that need attention
 */
export function judge(cluster, health, report = noReport("The brokers are loading."), groups = {why: "The groups are loading."}) {
    const links = groups.listing === undefined ? [] : groupLinks(withoutAbandoned(groups.listing));
    const urgent = report.fixes.filter(({urgency}) => urgency !== "ADVICE");
    const brokerLinks = urgent.slice(0, 1).map(({urgency}) =>
        ({text: `${count(urgent.length, "thing")} to fix now`, sign: URGENCIES[urgency], href: hrefOf({view: "brokers"})}));
    const verdict = {...judgeCluster(cluster, health), links, brokerLinks};
    if (verdict.level === "failure" || (verdict.level === "warning" && report.headline === "")) {
        return verdict;
    }
    const lead = report.headline || "The nodes are healthy";
    const affected = [...(verdict.level === "warning" ? ["nodes"] : []), ...(links.length > 0 ? ["groups"] : [])];
    if (affected.length > 0 || urgent.length > 0) {
        return {...verdict, level: "warning", headline: affected.length === 0 ? lead : `${lead}; ${affected.join(" and ")} need attention`};
    }
    const [what, why] = groups.listing === undefined ? ["groups", groups.why] : ["brokers", report.why];
    return why === undefined
        ? {...verdict, headline: report.headline || verdict.headline}
        : {...verdict, level: "unknown", headline: `${lead}; the ${what} are not checked`, summary: `${verdict.summary} ${why}`};
}

/** Leaves out the groups that would keep the summary amber for good. The list of groups still has them. */
function withoutAbandoned(listing) {
    const isAbandoned = ({status, movedMillis}) => status === "STOPPED" && listing.timeMillis - movedMillis >= ABANDONED_MILLIS;
    const groups = listing.groups.filter((group) => !isAbandoned(group));
    const stopped = listing.statuses.STOPPED - (listing.groups.length - groups.length);
    return {...listing, groups, cut: isCut(listing), statuses: {...listing.statuses, STOPPED: stopped}};
}

/** The node counts statuses. It sorts groups that lose messages before all healthy groups, so the page counts those. */
function groupLinks({groups, statuses, unknown, cut}) {
    const counted = (status, sign, some) =>
        some > 0 ? [{text: `${number(some)} ${status}`, sign, href: hrefOf({status})}] : [];
    const listed = (what, some) => some.length === 0 ? [] : [{
        text: `${cut ? "≥ " : ""}${number(some.length)} ${what}`,
        sign: "warning",
        href: hrefOf(some.length === 1 && !cut ? {group: some[0].group} : {view: "groups"}),
    }];
    return [
        ...counted("stalled", "failure", statuses.STALLED),
        ...counted("stopped", "stopped", statuses.STOPPED),
        ...counted("unknown", "unknown", unknown),
        ...counted("lagging", "warning", statuses.LAGGING),
        ...listed("with dead letters", groups.filter(hasDeadLetters)),
        ...listed("with expired messages", groups.filter(({expired}) => expired > 0)),
        ...listed("with messages in removed queues", groups.filter(({stranded}) => stranded > 0)),
        ...listed("with a lost reset", groups.filter((group) => hasCause(group, "reset-lost"))),
    ];
}

function judgeCluster(cluster, health) {
    if (cluster.members.length === 0) {
        return starting(cluster, health);
    }
    const findings = cluster.members.flatMap(findingsOf);
    if (!health.ready) {
        return notReady(cluster, health, findings);
    }
    if (cluster.leader === "") {
        return {level: "warning", headline: "A leader is being elected", summary: responding(cluster), findings};
    }
    const blocked = whyNoWrites(cluster);
    if (blocked !== "") {
        return {level: "failure", headline: "Nothing can be committed", summary: blocked, findings};
    }
    return findings.length === 0
        ? {level: "well", headline: "The cluster is healthy", summary: standing(cluster), findings}
        : {level: "warning", headline: "The cluster works, but needs attention", summary: standing(cluster), findings};
}

/**
 * Builds the summary for a node that is not responding.
 *
 * @param node its name, or "" if it has never responded
 * @param lastAnswer the time of day of its last response, or ""
 */
export function judgeSilence(node, lastAnswer) {
    return {
        level: "failure",
        headline: `${node || "This node"} is not responding`,
        summary: lastAnswer === ""
            ? "It has not responded since the page was opened."
            : `The data below is from ${lastAnswer}. The other members may be healthy.`,
        findings: [{
            what: "This page gets all its data from this node",
            advice: "Open the page on another node, at that node's httpAddress and httpPort. "
                + "Restart this node; its log shows why it stopped.",
        }],
    };
}

/** A node that loads its data or waits for others knows no members yet. */
function starting(cluster, health) {
    return {
        level: "warning",
        headline: `${cluster.node} is starting`,
        summary: "It is not serving clients yet.",
        findings: health.trouble.map((trouble) => ({what: trouble, advice: ""})),
    };
}

function notReady(cluster, health, findings) {
    const noLeader = cluster.leader === "";
    const advice = noLeader
        ? `${majority(cluster)} of the ${voters(cluster).length} voting members must be running `
            + "and able to reach each other on their Raft ports. If only this node is cut off, "
            + "the other nodes' pages show a leader, and clients can commit to them."
        : "Clients that know other nodes fail over to them. Check that this node can reach the others' Raft ports.";
    return {
        level: "failure",
        headline: noLeader ? `${cluster.node} has no leader` : `${cluster.node} cannot serve clients`,
        summary: responding(cluster),
        findings: [{what: `${cluster.node}: ${health.why}`, advice}, ...findings],
    };
}

function findingsOf(member) {
    if (!member.reachable) {
        return [{
            what: `${member.name} is not responding`,
            advice: "Restart it; its log shows why it stopped. "
                + `If its disk is lost: tidemark member replace ${member.name}`,
        }];
    }
    const findings = member.trouble.map((trouble) => ({what: `${member.name} has a warning`, advice: trouble}));
    if (member.behind > ENTRIES_BEHIND_MAX) {
        findings.push({
            what: `${member.name} is ${number(member.behind)} log entries behind`,
            advice: "A member catches up after a restart. If the lag keeps growing, its disk or network is too slow.",
        });
    }
    return findings;
}

function voters(cluster) {
    return cluster.members.filter((member) => member.voter);
}

function majority(cluster) {
    return Math.floor(voters(cluster).length / 2) + 1;
}

function responding(cluster) {
    const reachable = cluster.members.filter((member) => member.reachable).length;
    return `${reachable} of ${cluster.members.length} members are responding.`;
}

/** Returns why no write can succeed although there is a leader, or "". */
function whyNoWrites(cluster) {
    if (cluster.members.some(({name, log}) => name === cluster.leader && log === "FULL")) {
        return `The log's disk is full on the leader ${cluster.leader}. Free some space there.`;
    }
    const stalled = voters(cluster).filter(({log}) => log === "STALLED").map(({name}) => name);
    return voters(cluster).length - stalled.length < majority(cluster)
        ? `A majority of the voters must store each write, but none is stored on ${stalled.join(", ")}.`
        : "";
}

/** Whether the cluster can count on a voter to store writes, and to lead. */
function isDependable({reachable, role, log, behind}) {
    return reachable && (role === "LEADER" || role === "FOLLOWER") && log === "OK" && behind <= ENTRIES_BEHIND_MAX;
}

function standing(cluster) {
    return `${cluster.leader} is the leader. ${responding(cluster)} ${tolerance(cluster)}`;
}

function tolerance(cluster) {
    const spare = voters(cluster).filter(isDependable).length - majority(cluster);
    if (spare > 0) {
        return `The cluster tolerates the loss of ${spare} ${spare === 1 ? "voter" : "voters"}.`;
    }
    return voters(cluster).filter(({reachable}) => reachable).length > majority(cluster)
        ? "Not all voters are healthy, so the loss of one may stop all commits."
        : `If ${voters(cluster).length === 1 ? "the only" : "one more"} voter is lost, nothing can be committed.`;
}
