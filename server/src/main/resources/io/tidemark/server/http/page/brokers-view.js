/** Each broker's verdict, and the members and takeovers of one broker: the one in the URL, or else the worst. */

import {ask} from "./ask.js";
import {askEvents, when} from "./events.js";
import {backOff, repeat} from "./repeat.js";
import {
    caveatSentences, caveatsOf, exceptionsOf, isReady, memberStateOf, NO_BROKER, othersOf, protectedCount, roleOf, stateOf, verdictCell, worstFirst,
} from "./protection.js";
import {figure, label, latency, number} from "./words.js";
import {fillSteps, fillTable, setText} from "./rows.js";
import {hrefOf} from "./address.js";
import {joinTakeovers, outcomeOf} from "./takeovers.js";
import {PagedTable} from "./paged-table.js";
import {periodOf, stakeCells, stakeSentence, stakeWith, stakeWithout} from "./stake.js";
import {shell} from "./text.js";

/** The orders of a PagedTable of verdicts. */
export const VERDICT_ORDERS = {
    verdict: (broker) => stateOf(broker).urgency,
    name: ({broker}) => broker,
    without: stakeWithout,
    with: stakeWith,
};

export class BrokersView {

    #list = document.getElementById("protection");
    #takeovers = document.getElementById("takeovers");
    #verdicts = {why: "The brokers are loading."};
    #brokersTable = new PagedTable(this.#list.querySelector("table"), {cells: brokerRow, name: ({broker}) => broker, orders: VERDICT_ORDERS});
    #takeoversTable = new PagedTable(this.#takeovers.querySelector("table"), {
        cells: takeoverRow,
        name: ({note}) => `${note.from} ${note.to}`,
        key: ({revision}) => `${revision}`,
        orders: {time: ({timeMillis}) => timeMillis, repeats: ({note}) => note.repeats || 0, skips: ({note}) => note.skips || 0},
    });

    /** The broker in the URL; null while the view is closed. */
    #wanted = null;

    /** The broker whose takeovers are polled. */
    #followed;
    #stopFollowing = () => {};

    /** Returns {brokers} from the last refresh, or {why} if it failed. */
    verdicts() {
        return this.#verdicts;
    }

    /** Runs in every view, because the health summary needs the verdicts. */
    async refresh(signal) {
        try {
            this.#verdicts = await ask("/api/v1/verdicts", {}, signal);
        } catch (failure) {
            this.#verdicts = {why: `The brokers cannot be checked: ${failure.message}`};
        }
        this.#show();
    }

    /** Shows a view, and returns a function that stops its polling. */
    open(view) {
        this.#wanted = view.broker;
        this.#show();
        if (view.broker !== "") {
            document.getElementById("broker").scrollIntoView({block: "nearest"});
        }
        return () => {
            this.#wanted = null;
            this.#follow(undefined);
        };
    }

    #show() {
        if (this.#wanted === null) {
            return;
        }
        const brokers = worstFirst(this.#verdicts.brokers ?? []);
        const chosen = brokers.find(({broker}) => this.#wanted === "" || broker === this.#wanted);
        const missing = chosen === undefined && this.#wanted !== "" ? ` No broker is named “${this.#wanted}”.` : "";
        this.#brokersTable.show(brokers);
        setText(this.#list.querySelector(".message"), this.#verdicts.why ?? totals(brokers) + missing);
        document.getElementById("broker").hidden = chosen === undefined;
        if (chosen !== undefined) {
            showBroker(chosen);
        }
        this.#follow(chosen?.broker);
    }

    #follow(name) {
        if (name === this.#followed) {
            return;
        }
        this.#stopFollowing();
        this.#followed = name;
        if (name !== undefined) {
            this.#showTakeovers([], "Loading …");
            this.#stopFollowing = repeat((signal) => this.#refreshTakeovers(name, signal), backOff(5_000, 60_000));
        }
    }

    async #refreshTakeovers(name, signal) {
        let history;
        try {
            history = await askEvents(`/api/v1/brokers/history/${encodeURIComponent(name)}`, {}, signal);
        } catch (failure) {
            if (!signal.aborted) {
                this.#showTakeovers([], `History is not available: ${failure.message}`);
            }
            return;
        }
        if (signal.aborted) {
            return;
        }
        const rows = joinTakeovers(history.events).filter(({note}) => note?.isTakeover).map((event) => ({...event, nowMillis: history.timeMillis}));
        const partial = `Some may be missing. For all of them, run: ${shell`tidemark brokers history ${name}`}`;
        this.#showTakeovers(rows, history.next !== null || !history.complete ? partial : rows.length === 0 ? "None in the history." : "");
    }

    #showTakeovers(rows, message) {
        this.#takeoversTable.show(rows);
        setText(this.#takeovers.querySelector(".message"), message);
    }
}

function totals(brokers) {
    const others = othersOf(brokers);
    return brokers.length === 0 ? NO_BROKER : `${number(protectedCount(brokers))} of ${number(brokers.length)} protected${others && `; ${others}`}.`;
}

function brokerRow(broker) {
    return [
        {text: broker.broker, href: hrefOf({view: "brokers", broker: broker.broker})},
        verdictCell(broker),
        ...stakeCells(broker),
        periodOf(broker),
        isReady(broker) ? "" : broker.cause,
    ];
}

function takeoverRow({note, timeMillis, nowMillis}) {
    const avoided = (value) => ({text: figure(value), note: note.observed && value >= 0 ? "would have" : ""});
    return [
        label(note.event === "promotion" ? "failover" : note.event || "start"),
        when(timeMillis, nowMillis),
        note.from || "–",
        note.to || "–",
        avoided(note.repeats),
        avoided(note.skips),
        {...outcomeOf(note), note: note.observed && note.repeats >= 0 ? "" : note.sentence},
    ];
}

function factsOf(broker) {
    const stake = stakeSentence(broker);
    const scope = `This counts consumers that restart or rebalance${exceptionsOf(broker).length === 0 ? "" : ", and leaves out the exceptions below"}.`;
    return [broker.remedy, stake && `${stake} ${scope}`, ...caveatSentences(broker)].filter((text) => text !== "").map((text) => ({text}));
}

function showBroker(broker) {
    const {text, sign} = stateOf(broker);
    const [verdict, cause] = document.getElementById("broker-status").children;
    setText(document.getElementById("broker-title"), broker.broker);
    verdict.dataset.sign = sign;
    setText(verdict, caveatsOf(broker) === "" ? text : `${text}, ${caveatsOf(broker)}`);
    setText(cause, broker.cause);
    fillSteps(document.getElementById("broker-facts"), factsOf(broker));
    document.getElementById("replicas").hidden = broker.members.length === 0;
    document.getElementById("takeovers").hidden = broker.kind === "not-covered";
    fillTable(document.querySelector("#replicas table"), broker.members.map((member) => [
        member.address,
        {text: label(roleOf(member, broker)), note: member.state === "reporting" ? "" : member.state},
        label(member.mode),
        member.pluginVersion || "–",
        member.rocketMqVersion || "–",
        member.behindMillis < 0 ? "–" : latency(member.behindMillis / 1_000),
        // The broker's cause is that of its worst member, and is shown above.
        {...memberStateOf(member, broker), note: broker.cause.includes(member.cause) ? "" : `${member.cause} ${member.remedy}`},
    ]));
}
