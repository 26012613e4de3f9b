/** One group: its status, next steps, charts, positions and history. */

import {ask, LONG_TIMEOUT_MILLIS} from "./ask.js";
import {askEvents} from "./events.js";
import {backOff, repeat} from "./repeat.js";
import {ago, agoText, count, number, rate, since} from "./words.js";
import {fillFigures} from "./figures.js";
import {fillLinks, fillSteps, fillTable, setBadge, setText} from "./rows.js";
import {GroupCharts} from "./group-charts.js";
import {HistoryView} from "./history-view.js";
import {currentView, hrefOf, listOf} from "./address.js";
import {isUnknown, lagCell, showsLastCommit, statusCell, statusFields, statusLinks, statusOf, timeLagText, UNKNOWN_LAG_HINT} from "./lag.js";
import {keyOf} from "./history.js";
import {MQADMIN_HINT, shownStep, stepsAfterDeletion} from "./next-steps.js";
import {nextOrder, onSort, orderFields, showOrder} from "./sorting.js";

const PAGE_POSITIONS = 100;

export class GroupView {

    #details = document.getElementById("group-details");
    #positions = document.getElementById("positions");
    #message = document.getElementById("group-message");
    #steps = document.getElementById("steps");
    #charts = new GroupCharts();
    #history = new HistoryView();
    #group = "";

    /** From the last response of /api/v1/groups/NAME: the rates by position, and the number of held positions. */
    #rates = new Map();
    #held = 0;

    constructor() {
        onSort(this.#positions.querySelector("table"), (order) =>
            location.hash = hrefOf({...currentView(), order: nextOrder(currentView().order, order), cursor: ""}));
    }

    /** Starts polling a view, and returns a function that stops it. */
    open(view) {
        if (view.group !== this.#group) {
            this.#group = view.group;
            this.#rates = new Map();
            this.#held = 0;
            this.#showDetails(false);
            this.#charts.clear();
            this.#history.clear();
            setText(document.getElementById("group-title"), view.group);
            setText(this.#message, "Loading …");
        }
        document.getElementById("all-groups").href = hrefOf(listOf(view));
        showOrder(this.#positions.querySelector("table"), ...Object.values(orderFields(view.order)));
        this.#charts.open(view);
        const name = encodeURIComponent(view.group);
        // Separate loops, because history needs a leader and must not delay the status.
        const stops = [
            repeat((signal) => this.#refreshLag(view, name, signal), backOff(2_000, 15_000)),
            repeat((signal) => this.#refreshOffsets(name, signal), backOff(5_000, 30_000)),
            repeat((signal) => this.#refreshHistory(view.group, name, signal), backOff(5_000, 60_000)),
        ];
        return () => stops.forEach((stop) => stop());
    }

    async #refreshLag(view, name, signal) {
        const positions = (status, after, sort) => ask(`api/v1/lag/${name}`,
            {...statusFields(status), after, ...orderFields(sort), max: PAGE_POSITIONS, consistency: "stale"}, signal, LONG_TIMEOUT_MILLIS);
        let page;
        let worst;
        try {
            // The next steps are about the worst positions, which a filter, an order or a later page may leave out.
            const listed = positions(view.show, view.cursor, view.order || "worst");
            [page, worst] = await Promise.all([listed, view.show + view.cursor + view.order === "" ? listed : positions("", "", "worst")]);
        } catch (failure) {
            if (failure.status === 404) {
                await this.#showMissing(name, signal);
            } else if (!signal.aborted) {
                if (failure.status < 500) {
                    this.#showDetails(false); // not this account's to read
                }
                setText(this.#message, `The queues cannot be loaded: ${failure.message}`);
            }
            return;
        }
        if (!signal.aborted) {
            setText(this.#message, "");
            this.#showDetails(true, worst.steps.map(shownStep));
            this.#showSummary(page);
            this.#showPositions(view, page);
            this.#charts.showLag(page);
        }
    }

    async #showMissing(name, signal) {
        let deletion;
        try {
            [deletion] = (await askEvents(`api/v1/history/${name}`, {status: "deleted"}, signal)).events;
        } catch (failure) {
            console.info("the deletion cannot be looked up:", failure.message); // #refreshHistory shows the cause
        }
        if (!signal.aborted) {
            setText(this.#message, deletion === undefined ? "Tidemark has no offsets of this group." : "");
            this.#showDetails(false, deletion === undefined ? [] : stepsAfterDeletion(deletion), "This group was deleted");
        }
    }

    #showDetails(shown, steps = [], title = "Next steps") {
        this.#details.hidden = !shown;
        document.getElementById("group-summary").hidden = !shown;
        this.#steps.hidden = steps.length === 0;
        setText(this.#steps.querySelector("h2"), title);
        fillSteps(this.#steps.querySelector("ul"), steps);
        const uses = (program) => steps.some(({command}) => command?.includes(program));
        this.#steps.querySelector(".for-tidemark").hidden = !uses("tidemark ");
        setText(this.#steps.querySelector(".for-mqadmin"), uses("bin/mqadmin ") ? MQADMIN_HINT : "");
    }

    /** Reads what needs all positions, not only the listed ones: their sum and their rates. */
    async #refreshOffsets(name, signal) {
        let page;
        try {
            page = await ask(`api/v1/groups/${name}`, {consistency: "stale"}, signal, LONG_TIMEOUT_MILLIS);
        } catch (failure) {
            console.info("the offsets cannot be loaded:", failure.message); // #refreshLag shows the cause
            return;
        }
        if (signal.aborted) {
            return;
        }
        this.#rates = new Map(page.positions.map((position) => [keyOf(position), position.movedPerSecond]));
        if (page.next === null) {
            this.#held = page.positions.filter((position) => position.held).length;
            this.#charts.observe(page.timeMillis, page.positions);
        }
    }

    async #refreshHistory(group, name, signal) {
        // Bookmarks also exist while history is turned off.
        const [history, bookmarks] = await Promise.allSettled([
            askEvents(`api/v1/history/${name}`, {}, signal),
            ask("api/v1/bookmarks", {consumerGroup: group}, signal, LONG_TIMEOUT_MILLIS),
        ]);
        if (signal.aborted) {
            return;
        }
        this.#history.showBookmarks(group, bookmarks);
        if (history.status === "rejected") {
            const why = `History is not available: ${history.reason.message}`;
            if (history.reason.status < 500) {
                this.#history.showNoEvents(why);
                this.#charts.showNoHistory();
            } else {
                this.#history.say(why); // temporary, so the loaded events stay
            }
            return;
        }
        await this.#charts.showHistory(group, history.value, this.#history.showEvents(group, history.value), signal);
    }

    #showSummary({summary, timeMillis}) {
        const {key, text, sign, meaning} = statusOf(summary);
        const status = document.getElementById("group-status");
        status.dataset.status = key;
        setBadge(status.firstElementChild, {text, sign});
        setText(status.lastElementChild, meaning);
        fillFigures(this.#details.querySelector(".figures"), figuresOf(summary));
        setText(document.getElementById("group-facts"), [
            `${count(summary.positions, "queue")} in ${count(summary.topics, "topic")} on ${count(summary.brokers, "broker")}.`,
            consumersFact(summary, timeMillis),
            summary.deadLetters > 0 ? `${count(summary.deadLetters, "dead letter")} in total.` : "",
            this.#held === 0 ? "" : `In ${count(this.#held, "queue")}, no consumer has continued from a reset yet.`,
        ].join(" "));
        setText(document.querySelector("#group .unknown-lag"), summary.unknownPositions > 0 && !isUnknown(summary) ? UNKNOWN_LAG_HINT : "");
    }

    #showPositions(view, page) {
        fillLinks(this.#positions.querySelector(".choices"),
            statusLinks(page, view.show, (show) => hrefOf({...view, show, cursor: ""})));
        const positions = positionsOf(page);
        fillTable(this.#positions.querySelector("table"), positions.map((position) => [
            {text: position.topic, note: position.broker === "" ? "" : `at ${position.broker}`},
            `${position.queueId}`,
            statusCell(position),
            lagCell(position),
            timeLagText(position),
            position.offset < 0 ? "none" : number(position.offset),
            position.queueEnd === undefined ? "unknown" : number(position.queueEnd),
            (this.#rates.get(keyOf(position)) ?? null) === null ? "" : rate(this.#rates.get(keyOf(position))),
            agoText(position.movedMillis, page.timeMillis),
            consumerCell(position),
        ]), positions.map((position) => ({key: keyOf(position), status: statusOf(position).key})));
        fillLinks(this.#positions.querySelector(".pages"), [
            ...(page.next === null ? [] : [{text: "Next page", href: hrefOf({...view, cursor: page.next})}]),
            ...(view.cursor === "" ? [] : [{text: "First page", href: hrefOf({...view, cursor: ""})}]),
        ]);
        setText(this.#positions.querySelector(".message"), positions.length > 0 ? "" : "None.");
    }
}

/** Returns a page's positions and its queues without an offset. Those have lag, so they follow the stalled positions. */
function positionsOf({positions, queuesWithoutOffset = []}) {
    return positions.toSpliced(positions.findLastIndex(({status}) => status === "STALLED") + 1, 0, ...queuesWithoutOffset);
}

function figuresOf(summary) {
    const perSecond = (label, value) => value === undefined ? {label, value: "–"} : {label, value: rate(value), unit: "per second"};
    const {text, note} = lagCell(summary);
    return [
        {label: "Lag", value: text, unit: summary.lag === undefined ? "" : summary.lag === 1 ? "message" : "messages", note},
        perSecond("Messages produced", summary.inPerSecond),
        perSecond("Messages consumed", summary.outPerSecond),
        {label: "Time to catch up", ...catchUpOf(summary)},
    ];
}

function catchUpOf({status, lag, catchUpMillis, outPerSecond, consumers}) {
    if (lag === 0) {
        return {value: "Caught up"};
    }
    if (catchUpMillis !== undefined) {
        return {value: ago(catchUpMillis), unit: "at these rates"};
    }
    if (status === "STALLED" || status === "STOPPED" || outPerSecond === undefined || lag === undefined || (consumers === 0 && outPerSecond === 0)) {
        return {value: "–"};
    }
    // A healthy group also has a small lag that never reaches 0.
    return status === "OK" ? {value: "Keeps up"} : {value: "Never", unit: "at these rates"};
}

function consumersFact(summary, nowMillis) {
    if (summary.consumers !== undefined) {
        return `${count(summary.consumers, "consumer")} online.`;
    }
    return showsLastCommit(summary) && summary.committedMillis > 0 ? `Last commit ${since(summary.committedMillis, nowMillis)} ago.` : "";
}

function consumerCell({client, clientAddress = ""}) {
    return client === undefined ? clientAddress : {text: client, note: clientAddress};
}
