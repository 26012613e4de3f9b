/** Judges the nodes. Only {@link standing} uses Raft's words, because only the view of the nodes shows it. Does not use the DOM. */

import {count, number} from "./words.js";
import {shell} from "./text.js";

/** As in conf/monitoring/alerts.yml. */
const ENTRIES_BEHIND_MAX = 10_000;

/**
 * @param cluster what /api/v1/cluster returned
 * @param isPilot whether the brokers only observe, so that consumers lose nothing with a node
 * @returns {{level: string, outage: string, summary: string, findings: {what, advice, command}[]}}. The outage is a clause that
 *     says why no offset is saved now, or undefined
 */
export function judgeNodes(cluster, isPilot) {
    if (cluster.members.length === 0) {
        // A node that loads its data or waits for others knows no members yet.
        const findings = cluster.trouble.map((trouble) => ({what: trouble, advice: ""}));
        return {level: "warning", outage: `node ${cluster.node} is still starting`, summary: "", findings};
    }
    const findings = cluster.members.flatMap((member) => findingsOf(member, cluster.ready));
    const summary = responding(cluster);
    if (!cluster.ready) {
        return {level: "failure", outage: `node ${cluster.node} cannot save offsets`, summary, findings: [whyNotReady(cluster), ...findings]};
    }
    if (cluster.leader === "") {
        return {level: "warning", outage: "saving offsets pauses while another node takes over", summary, findings};
    }
    if (cluster.blocked) {
        return {level: "failure", outage: "Tidemark cannot save offsets", summary: cluster.blocked, findings};
    }
    return {level: findings.length === 0 ? "well" : "warning", summary: isPilot ? summary : `${summary} ${cluster.tolerance}`, findings};
}

/** Returns the sentences about the leader and the majority. */
export function standing(cluster) {
    if (cluster.members.length === 0) {
        return "";
    }
    const all = voters(cluster).length;
    return [
        cluster.leader === "" ? "There is no leader." : `${cluster.leader} is the leader.`,
        all > 1 ? `Saving an offset takes ${majority(cluster)} of the ${all} voting nodes.` : "",
    ].join(" ").trim();
}

/** Returns the table cell with a node's state. */
export function nodeState(member) {
    if (!member.reachable) {
        return {text: "No response", sign: "failure"};
    }
    if (member.trouble.length > 0) {
        return {text: "Has a warning", sign: "warning"};
    }
    return member.behind > ENTRIES_BEHIND_MAX ? {text: "Behind the others", sign: "warning"} : {text: "Running", sign: "well"};
}

function whyNotReady(cluster) {
    const others = "If only this node is cut off, the others still save offsets, and their pages say so.";
    return cluster.leader === ""
        ? {
            what: `${cluster.node} is not in touch with a working majority of the nodes`,
            advice: `At least ${majority(cluster)} of ${count(voters(cluster).length, "node")} must run and reach each other. ${others}`,
        }
        : {
            what: `${cluster.node}: ${cluster.why}`,
            advice: cluster.members.length === 1 ? "" : `Check that it can reach the other nodes. ${others}`,
        };
}

/** @param hasMajority whether the cluster works, without which no node can be replaced */
function findingsOf(member, hasMajority) {
    if (!member.reachable) {
        const what = `Node ${member.name} is not responding`;
        const advice = `Restart it${member.clientAddress ? ` at ${member.clientAddress}` : ""}; its log shows why it stopped.`;
        return [hasMajority
            ? {what, advice: `${advice} Only if its disk is lost:`, command: shell`tidemark member replace ${member.name}`}
            : {what, advice}];
    }
    const findings = member.trouble.map((trouble) => ({what: `Node ${member.name} has a warning`, advice: trouble}));
    if (member.behind > ENTRIES_BEHIND_MAX) {
        findings.push({
            what: `Node ${member.name} is ${number(member.behind)} writes behind the others`,
            advice: "A node catches up after a restart. If it falls further behind, its disk or network is too slow.",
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

function responding({members}) {
    const reachable = members.filter((member) => member.reachable).length;
    return members.length === 1
        ? "The Tidemark node is responding."
        : `${reachable} of ${members.length} Tidemark nodes ${reachable === 1 ? "is" : "are"} responding.`;
}
