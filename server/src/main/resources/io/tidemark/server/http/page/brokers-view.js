/** Each broker's state, the things to fix, and the details of one broker: the one in the URL, or else the worst. */

import {BROKERS, FAILOVERS, failoversOf, FIXES, noReport, stateCell} from "./protection.js";
import {fillSteps, fillTable, setBadge, setText} from "./rows.js";
import {label, latency} from "./words.js";
import {PagedTable} from "./paged-table.js";

export class BrokersView {

    #report = noReport("Loading …");
    #wanted = "";
    #brokers = new PagedTable(document.querySelector("#protection table"), BROKERS);
    #fixes = new PagedTable(document.querySelector("#fixes table"), FIXES);
    #failovers = new PagedTable(document.querySelector("#takeovers table"), FAILOVERS);

    open(view) {
        this.#wanted = view.broker;
        this.show(this.#report);
        if (view.broker !== "") {
            document.getElementById("broker").scrollIntoView({block: "nearest"});
        }
    }

    show(report) {
        this.#report = report;
        if (document.getElementById("brokers").hidden) {
            return;
        }
        const chosen = report.brokers.find(({broker}) => this.#wanted === "" || broker === this.#wanted);
        const message = report.brokers.length === 0 ? report.conclusion : chosen === undefined ? `No broker is named “${this.#wanted}”.` : "";
        setText(document.querySelector("#protection .message"), message);
        this.#brokers.show(report.brokers);
        this.#fixes.show(report.fixes);
        document.getElementById("fixes").hidden = report.fixes.length === 0;
        document.getElementById("broker").hidden = chosen === undefined;
        if (chosen !== undefined) {
            showBroker(chosen);
            const failovers = failoversOf(report).filter(({broker}) => broker === chosen.broker);
            this.#failovers.show(failovers);
            document.getElementById("takeovers").hidden = failovers.length === 0;
        }
    }
}

function showBroker(broker) {
    const {text, sign, note} = stateCell(broker);
    const [state, caveat] = document.getElementById("broker-status").children;
    setText(document.getElementById("broker-title"), broker.broker);
    setBadge(state, {text, sign});
    setText(caveat, note);
    fillSteps(document.getElementById("broker-facts"), broker.sentences.map((sentence) => ({text: sentence})));
    document.getElementById("replicas").hidden = broker.members.length === 0;
    fillTable(document.querySelector("#replicas table"), broker.members.map((member) => [
        member.address,
        label(member.role),
        label(member.mode),
        member.pluginVersion || "–",
        member.rocketMqVersion || "–",
        member.behindMillis < 0 ? "–" : latency(member.behindMillis / 1_000),
        // A master's state is that of its restart. Only its slaves decide about a failover.
        member.role === "master" && member.state === "PROTECTED" && broker.state !== "PROTECTED"
            ? {...stateCell(member), sign: "still", note: "only in its own restart"}
            : stateCell(member),
    ]));
}
