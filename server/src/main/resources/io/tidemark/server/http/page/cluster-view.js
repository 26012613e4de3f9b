/** The table of the nodes. */

import {fillTable, setText} from "./rows.js";
import {number} from "./words.js";
import {standing} from "./nodes.js";

const ROLES = {LEADER: "Leader", FOLLOWER: "Follower", LEARNER: "Learner", CANDIDATE: "Candidate"};

/** @param cluster the response of /api/v1/cluster */
export function showNodes(cluster) {
    setText(document.getElementById("cluster-standing"), standing(cluster));
    fillTable(document.getElementById("members"), cluster.members.map((member) => memberRow(member, cluster)));
    showCertificates(cluster);
}

function showCertificates({node, certificatesEndMillis = 0}) {
    const line = document.getElementById("certificates");
    line.hidden = certificatesEndMillis === 0;
    setText(line, `The certificates of ${node} are valid until ${new Date(certificatesEndMillis).toISOString().slice(0, 10)}.`);
}

function memberRow(member, {node, ready}) {
    const address = member.clientAddress || "–"; // unknown until the member has responded once
    const role = ROLES[member.role] ?? "";
    if (!member.reachable) {
        return [member.name, {text: "No response", note: role === "" ? "" : `was ${role.toLowerCase()}`, sign: "failure"}, "–", "–", address, "–"];
    }
    const warnings = [...(member.name === node && !ready ? ["cannot save offsets"] : []), ...member.trouble];
    return [
        member.name,
        {text: role, sign: member.role === "LEADER" ? "leader" : "member"},
        number(member.term),
        number(member.behind),
        address,
        warnings.length === 0 ? "None" : {text: warnings.join("; "), sign: "warning"},
    ];
}
