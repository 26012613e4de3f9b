/** The health summary and the member table. */

import {fillLinks, fillTable, keepChildren, setText} from "./rows.js";
import {number, timeOfDay} from "./words.js";
import {judge, judgeSilence} from "./verdict.js";

const SIGNS = {well: "✓", warning: "▲", failure: "✕", unknown: "?"};
const ROLES = {LEADER: "Leader", FOLLOWER: "Follower", LEARNER: "Learner", CANDIDATE: "Candidate"};

/** The title while the page is hidden. Polling stops then, so a health summary would become outdated. */
const NO_VERDICT = "Tidemark";

export class ClusterView {

    #node = "";
    #answeredAt = "";

    /** The arguments of the last call of show, or null while the node does not respond. */
    #last = null;
    #report;
    #groups;

    constructor() {
        document.addEventListener("visibilitychange", () => {
            if (document.hidden) {
                document.title = NO_VERDICT;
            }
        });
    }

    /**
     * @param cluster the response of /api/v1/cluster
     * @param health the response of /health/ready
     */
    show(cluster, health) {
        this.#node = cluster.node;
        this.#answeredAt = timeOfDay(Date.now());
        document.body.classList.remove("outdated");
        setText(document.getElementById("seen-by"), `as seen by ${cluster.node} at ${this.#answeredAt}, version ${cluster.version}`);
        fillTable(document.getElementById("members"), cluster.members.map(memberRow));
        showCertificates(cluster);
        this.#last = [cluster, health];
        showVerdict(judge(...this.#last, this.#report, this.#groups));
    }

    /** @param groups a result of GroupWatch */
    showGroups(groups) {
        this.#groups = groups;
        if (this.#last !== null) {
            showVerdict(judge(...this.#last, this.#report, groups));
        }
    }

    /** Keeps the summary from contradicting the views until the next poll of the cluster. */
    showReport(report) {
        this.#report = report;
        this.showGroups(this.#groups);
    }

    showSilence() {
        this.#last = null;
        document.body.classList.add("outdated");
        showVerdict(judgeSilence(this.#node, this.#answeredAt));
    }
}

/** Returns the table cell with a member's role. */
export function memberRole(member) {
    const role = ROLES[member.role] ?? "";
    return member.reachable
        ? {text: role, sign: member.role === "LEADER" ? "leader" : "member"}
        : {text: "No response", note: role === "" ? "" : `was ${role.toLowerCase()}`, sign: "failure"};
}

function showCertificates({node, certificatesEndMillis = 0}) {
    const line = document.getElementById("certificates");
    line.hidden = certificatesEndMillis === 0;
    setText(line, `The certificates of ${node} are valid until ${new Date(certificatesEndMillis).toISOString().slice(0, 10)}.`);
}

function memberRow(member) {
    const address = member.clientAddress || "–"; // unknown until the member has responded once
    if (!member.reachable) {
        return [member.name, memberRole(member), "–", "–", address, "–"];
    }
    return [
        member.name,
        memberRole(member),
        number(member.term),
        number(member.behind),
        address,
        member.trouble.length === 0 ? "None" : {text: member.trouble.join("; "), sign: "warning"},
    ];
}

function showVerdict({level, headline, summary, findings, links = [], brokerLinks = []}) {
    document.title = document.hidden ? NO_VERDICT : `${SIGNS[level]} ${headline} · Tidemark`;
    document.getElementById("verdict").dataset.level = level;
    setText(document.getElementById("headline"), headline);
    setText(document.getElementById("summary"), summary);
    setText(document.getElementById("verdict-details"), findings[0]?.what ?? "Details");
    document.getElementById("verdict-details").hidden = findings.length === 0 && links.length + brokerLinks.length > 0;
    fillLinks(document.getElementById("verdict-brokers"), brokerLinks);
    fillLinks(document.getElementById("verdict-groups"), links);
    const list = document.getElementById("findings");
    keepChildren(list, findings.length, () => {
        const item = document.createElement("li");
        item.append(document.createElement("strong"), document.createElement("span"));
        return item;
    });
    findings.forEach(({what, advice}, i) => {
        setText(list.children[i].firstElementChild, what);
        setText(list.children[i].lastElementChild, advice);
    });
}
