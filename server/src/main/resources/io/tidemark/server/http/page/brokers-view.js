/** Each broker's verdict, and the members and takeovers of one broker: the one in the URL, or else the worst. */

import {ask} from "./ask.js";
import {askEvents} from "./events.js";
import {backOff, repeat} from "./repeat.js";
import {exceptionsOf, factsOf, figure, label, repeatsWithOf, takeoverRows, verdictOf} from "./protection.js";
import {fillSteps, fillTable, setText} from "./rows.js";
import {hrefOf} from "./address.js";
import {latency, number} from "./words.js";
import {shell} from "./text.js";

const NO_BROKER = "No broker reports. Copy the tidemark-broker jar into a broker's lib/ directory, and set tidemarkServers in its broker.conf.";

export class BrokersView {

    #list = document.getElementById("protection");
    #takeovers = document.getElementById("takeovers");
    #verdicts = {why: "The brokers are loading."};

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
        const urgency = (broker) => verdictOf(broker, broker.observing).urgency;
        const brokers = (this.#verdicts.brokers ?? []).toSorted((a, b) => urgency(b) - urgency(a));
        const chosen = brokers.find(({broker}) => this.#wanted === "" || broker === this.#wanted);
        const missing = chosen === undefined && this.#wanted !== "" ? ` No broker is named “${this.#wanted}”.` : "";
        fillTable(this.#list.querySelector("table"), brokers.map(brokerRow), brokers.map(({broker}) => ({key: broker})));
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
        const rows = takeoverRows(history);
        const partial = `Some may be missing. For all of them, run: ${shell`tidemark brokers history ${name}`}`;
        this.#showTakeovers(rows, history.next !== null || !history.complete ? partial : rows.length === 0 ? "None in the history." : "");
    }

    #showTakeovers(rows, message) {
        fillTable(this.#takeovers.querySelector("table"), rows);
        setText(this.#takeovers.querySelector(".message"), message);
    }
}

function totals(brokers) {
    const good = brokers.filter(({verdict}) => verdict === "PROTECTED");
    return brokers.length === 0 ? NO_BROKER : `${number(good.length)} of ${number(brokers.length)} protected.`;
}

function brokerRow(broker) {
    const notes = [exceptionsOf(broker), broker.observing ? "only observes" : "", broker.judgedBy === "restart" ? "no slave; judged by a restart" : ""];
    return [
        {text: broker.broker, href: hrefOf({view: "brokers", broker: broker.broker})},
        {...verdictOf(broker, broker.observing), note: notes.filter((note) => note !== "").join("; ")},
        figure(broker.repeatsWithout),
        repeatsWithOf(broker),
        broker.verdict === "PROTECTED" ? "" : broker.cause,
    ];
}

function showBroker(broker) {
    const {text, sign} = verdictOf(broker, broker.observing);
    const [verdict, cause] = document.getElementById("broker-status").children;
    setText(document.getElementById("broker-title"), broker.broker);
    verdict.dataset.sign = sign;
    setText(verdict, broker.uncovered.length === 0 ? text : `${text}, ${exceptionsOf(broker)}`);
    setText(cause, broker.cause);
    fillSteps(document.getElementById("broker-facts"), factsOf(broker));
    document.getElementById("replicas").hidden = broker.members.length === 0;
    fillTable(document.querySelector("#replicas table"), broker.members.map((member) => [
        member.address,
        {text: label(member.role), note: member.state === "reporting" ? "" : member.state},
        label(member.mode),
        member.pluginVersion || "–",
        member.rocketMqVersion || "–",
        member.behindMillis < 0 ? "–" : latency(member.behindMillis / 1_000),
        // The broker's cause is that of its worst member, and is shown above.
        {...verdictOf(member, broker.observing), note: broker.cause.includes(member.cause) ? "" : `${member.cause} ${member.remedy}`},
    ]));
}
