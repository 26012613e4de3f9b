/** The health summary at the top of every view. */

import {fillCommand, fillLinks, keepChildren, setText} from "./rows.js";
import {judge, judgeSilence, onlyObserves} from "./verdict.js";
import {timeOfDay} from "./words.js";
import {visible} from "./text.js";

const SIGNS = {well: "✓", warning: "▲", failure: "✕", unknown: "?"};

/** The title while the page is hidden. Polling stops then, so a health summary would become outdated. */
const NO_VERDICT = "Tidemark";

export class Banner {

    /** The nodes that have responded. Behind a load balancer there are several. */
    #nodes = new Set();
    #answeredAt = "";

    /** The last response of /api/v1/cluster, or null while there is none. */
    #cluster = null;
    #report;
    #groups;

    /** Outlasts the report, which cannot be read during an outage. */
    #isPilot = false;

    constructor() {
        document.addEventListener("visibilitychange", () => {
            if (document.hidden) {
                document.title = NO_VERDICT;
            }
        });
    }

    showCluster(cluster) {
        this.#nodes.add(cluster.node);
        this.#answeredAt = timeOfDay(Date.now());
        this.#cluster = cluster;
        document.body.classList.remove("outdated");
        setText(document.getElementById("seen-by"), `from node ${cluster.node} at ${this.#answeredAt}, version ${cluster.version}`);
        this.#refresh();
    }

    /** @param groups a result of GroupWatch */
    showGroups(groups) {
        this.#groups = groups;
        this.#refresh();
    }

    showReport(report) {
        this.#report = report;
        this.#isPilot = onlyObserves(report) ?? this.#isPilot;
        this.#refresh();
    }

    /** @param failure what the request for the cluster threw */
    showSilence(failure) {
        this.#cluster = null;
        document.body.classList.add("outdated");
        show(judgeSilence(this.#nodes.size === 1 ? [...this.#nodes][0] : "", this.#answeredAt, failure, this.#isPilot));
    }

    #refresh() {
        if (this.#cluster !== null) {
            show(judge(this.#cluster, this.#report, this.#groups, this.#isPilot));
        }
    }
}

function show({level, headline, summary, findings, links = [], brokerLinks = []}) {
    document.title = document.hidden ? NO_VERDICT : `${SIGNS[level]} ${visible(headline)} · Tidemark`;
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
        item.append(...["strong", "p", "div"].map((name) => document.createElement(name)));
        return item;
    });
    findings.forEach(({what, advice, command}, i) => {
        const [title, text, block] = list.children[i].children;
        setText(title, what);
        setText(text, advice);
        fillCommand(block, command);
    });
}
