/**
 * Builds the health summary from a node's data: whether clients can work, what is wrong, and what to do. Does not use
 * the DOM.
 *
 * The levels are "well" (healthy), "warning" (Tidemark serves its clients, but a node, broker or group needs attention),
 * "failure", and "unknown" (the groups or brokers could not be checked).
 */

import {hasCause, hasDeadLetters, isCut} from "./lag.js";
import {hrefOf} from "./address.js";
import {count, number} from "./words.js";

/** As in conf/monitoring/alerts.yml. */
const ENTRIES_BEHIND_MAX = 10_000;
const NOTICE_AGE_MAX_MILLIS = 3_600_000;

/**
 * @param cluster what /api/v1/cluster returned
 * @param health what /health/ready returned
 * @param brokers the brokers in the response of /api/v1/brokers
 * @param verdicts the result of BrokersView.verdicts
 * @param groups the latest result of GroupWatch
 * @returns {{level: string, headline: string, summary: string, findings: {what: string, advice: string}[], links, brokerLinks}},
 *     with links to the groups and brokers that need attention
 */
export function judge(cluster, health, brokers = [], verdicts = {brokers: []}, groups = {why: "The groups are loading."}) {
    const links = groups.listing === undefined ? [] : groupLinks(groups.listing);
    const brokerLinks = protectionLinks(verdicts.brokers ?? []);
    const verdict = {...judgeCluster(cluster, health, brokers), links, brokerLinks};
    const inPilot = (verdicts.brokers ?? []).filter(({observing}) => observing).length;
    if (inPilot > 0) {
        verdict.summary += ` ${count(inPilot, "broker")} ${inPilot === 1 ? "is" : "are"} in a pilot, and not protected yet.`;
    }
    if (verdict.level !== "well") {
        return verdict;
    }
    const affected = [...(brokerLinks.length > 0 ? ["brokers"] : []), ...(links.length > 0 ? ["groups"] : [])];
    if (affected.length > 0) {
        return {...verdict, level: "warning", headline: `The nodes are healthy, but ${affected.join(" and ")} need attention`};
    }
    if (groups.listing === undefined || verdicts.brokers === undefined) {
        const [what, {why}] = groups.listing === undefined ? ["groups", groups] : ["brokers", verdicts];
        const headline = `The nodes are healthy; the ${what} are not checked`;
        return {...verdict, level: "unknown", headline, summary: `${verdict.summary} ${why}`};
    }
    return verdict;
}

/** Leaves out the brokers of a pilot, which are unprotected by choice. */
function protectionLinks(brokers) {
    const listed = (wanted, sign, words) => {
        const some = brokers.filter(({verdict, kind, observing}) => (kind === "not-covered" ? kind : verdict) === wanted && !observing);
        const name = some.length === 1 ? some[0].broker : "";
        const text = `${name || `${number(some.length)} brokers`}${words}`;
        return some.length === 0 ? [] : [{text, sign, href: hrefOf({view: "brokers", broker: name})}];
    };
    return [
        ...listed("UNPROTECTED", "failure", " unprotected"),
        ...listed("UNKNOWN", "unknown", ": protection unknown"),
        ...listed("not-covered", "warning", " not covered"),
    ];
}

/** The node counts statuses. It sorts groups that lose messages before all healthy groups, so the page counts those. */
function groupLinks({groups, statuses, unknown, next}) {
    const counted = (status, sign, some) =>
        some > 0 ? [{text: `${number(some)} ${status}`, sign, href: hrefOf({status})}] : [];
    const cut = isCut({groups, next});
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

function judgeCluster(cluster, health, brokers) {
    if (cluster.members.length === 0) {
        return starting(cluster, health);
    }
    const findings = [...cluster.members.flatMap(findingsOf), ...brokerFindings(brokers)];
    if (!health.ready) {
        return notReady(cluster, health, findings);
    }
    if (cluster.leader === "") {
        return {level: "warning", headline: "A leader is being elected", summary: responding(cluster), findings};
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
    const findings = member.trouble.map((trouble) => ({what: `${member.name}: ${trouble}`, advice: ""}));
    if (member.behind > ENTRIES_BEHIND_MAX) {
        findings.push({
            what: `${member.name} is ${number(member.behind)} log entries behind`,
            advice: "A member catches up after a restart. If the lag keeps growing, its disk or network is too slow.",
        });
    }
    return findings;
}

function brokerFindings(brokers) {
    const findings = [];
    const detached = brokers.filter((broker) => !broker.attached);
    if (detached.length > 0) {
        findings.push({
            what: detached.length === 1 ? `${detached[0].broker} is detached` : `${detached.length} brokers are detached`,
            advice: "A detached broker is down or cannot write to Tidemark; its broker.log says why. "
                + "If it is retired: tidemark brokers forget NAME",
        });
    }
    const skipping = brokers.filter((broker) => broker.skipped > 0);
    if (skipping.length > 0) {
        findings.push({
            what: `Tidemark rejects positions of ${skipping.length === 1 ? skipping[0].broker : `${skipping.length} brokers`}`,
            advice: "Only the broker stores those positions. Its broker.log names them and gives the reason.",
        });
    }
    const noted = brokers.filter((broker) => broker.notice !== undefined && broker.noticeAgeMillis < NOTICE_AGE_MAX_MILLIS);
    if (noted.length > 0) {
        findings.push({
            what: noted.length === 1 ? `${noted[0].broker} reports ${noted[0].noticeKind}` : `${noted.length} brokers have sent a notice`,
            advice: "The Brokers view shows the notice, with its cause and remedy.",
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

function standing(cluster) {
    const spare = voters(cluster).filter((member) => member.reachable).length - majority(cluster);
    const tolerance = spare > 0
        ? `The cluster tolerates the loss of ${spare} ${spare === 1 ? "voter" : "voters"}.`
        : `If ${voters(cluster).length === 1 ? "the only" : "one more"} voter is lost, nothing can be committed.`;
    return `${cluster.leader} is the leader. ${responding(cluster)} ${tolerance}`;
}
