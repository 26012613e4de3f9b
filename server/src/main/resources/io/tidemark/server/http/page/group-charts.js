/** A group's charts of lag and traffic. They share their time axis and the marks of events. */

import {askPages} from "./ask.js";
import {Chart} from "./chart.js";
import {dayAndTime, number, rate} from "./words.js";
import {fillLinks, setText} from "./rows.js";
import {HOUR, MINUTE, RANGES} from "./ranges.js";
import {hrefOf} from "./address.js";
import {lagPoints, lagText, timeLagText} from "./lag.js";
import {messageRates, offsetSums} from "./traffic.js";

/** Bounds what one chart loads, at about 1 MB per page. */
const PAGE_SAMPLES = 10_000;
const PAGES_MAX = 3;

/** Nodes take a sample at most once a minute. */
const RELOAD_MILLIS = MINUTE;

const OBSERVED_MAX = 1_000;

const NO_PAST = {loadedMillis: 0, from: Infinity, start: [], samples: []};

export class GroupCharts {

    #lag = new Chart("lag", number, 10);
    #traffic = new Chart("traffic", rate, 1, ["consumed", "produced"]);
    #range = RANGES.get("");

    /** The last response of /api/v1/lag/NAME. */
    #current = null;

    /** The loaded samples and the offsets before them. */
    #past = null;

    /** The sums of offsets from history, and those that the page has read itself. The latter work without history. */
    #recorded = [];
    #observed = [];

    /** The times of the events that changed offsets. */
    #jumps = [];

    #marks = [];
    #limit = "";

    /** Forgets the previous group. */
    clear() {
        this.#current = null;
        this.#observed = [];
        this.showNoHistory();
        this.#limit = "";
    }

    open(view) {
        const range = RANGES.get(view.range) ?? RANGES.get("");
        if (range !== this.#range) {
            this.#range = range;
            this.#past = null;
        }
        fillLinks(document.getElementById("ranges"), [...RANGES].map(([name, each]) =>
            ({text: each.text, href: hrefOf({...view, range: name}), current: each === range})));
    }

    /** @param current the response of /api/v1/lag/NAME */
    showLag(current) {
        this.#current = current;
        this.#draw();
    }

    /** Adds the present sum of the offsets of all positions. */
    observe(timeMillis, positions) {
        const sum = positions.reduce((total, {offset}) => total + offset, 0);
        this.#observed = [...this.#observed, [timeMillis, sum, positions.length]].slice(-OBSERVED_MAX);
        this.#draw();
    }

    showNoHistory() {
        this.#past = null;
        this.#recorded = [];
        this.#jumps = [];
        this.#marks = [];
        this.#limit = "Without history, rates are drawn only while this page is open.";
        this.#draw();
    }

    /**
     * Loads the samples if they are due, and draws them with the events.
     *
     * @param history the response of /api/v1/history/NAME
     */
    async showHistory(group, history, marks, signal) {
        if (this.#past === null || history.timeMillis - this.#past.loadedMillis >= RELOAD_MILLIS) {
            const past = await loadPast(group, this.#range, history, signal)
                .catch((failure) => ({...NO_PAST, limit: `Past offsets cannot be loaded: ${failure.message}`}));
            if (signal.aborted) {
                return;
            }
            this.#past = past;
        }
        this.#recorded = offsetSums(this.#past, this.#range.stepMillis, history.events);
        this.#jumps = history.events.filter(({changes}) => changes.length > 0).map(({timeMillis}) => timeMillis);
        this.#marks = marks;
        this.#limit = this.#past.limit;
        this.#draw();
    }

    #draw() {
        if (this.#current === null) {
            return;
        }
        const {summary, timeMillis} = this.#current;
        const recordedUntil = this.#recorded.at(-1)?.[0] ?? 0;
        // A sum that is newer than the lag waits for the next lag.
        const inRange = ([time]) => time <= timeMillis && time >= timeMillis - this.#range.millis - 2 * RELOAD_MILLIS;
        const sums = [...this.#recorded, ...this.#observed.filter(([time]) => time > recordedUntil)].filter(inRange);
        const lags = [...lagPoints(summary.series).filter(([time]) => time < timeMillis), [timeMillis, summary.lag ?? null]];
        // The axis starts with the data, so that a new group's line is visible.
        const firsts = [sums[0]?.[0], lags.find(([, lag]) => lag !== null)?.[0], this.#marks[0]?.timeMillis];
        const earliest = Math.min(timeMillis - MINUTE, ...firsts.filter((time) => time !== undefined));
        const axis = {
            from: Math.max(timeMillis - this.#range.millis, earliest),
            to: timeMillis,
            marks: this.#marks,
        };
        const waiting = summary.lag > 0 && summary.lagMillis !== undefined;
        this.#lag.show({...axis, points: lags, reading: lagText(summary), note: waiting ? `time lag ${timeLagText(summary)}` : ""});
        // The window is a little shorter than a step, because samples are not exactly a step apart.
        const rates = messageRates(sums, summary.unknownPositions > 0 ? [] : lags, this.#jumps, 0.9 * this.#range.stepMillis);
        // The figures above have the present rates if a broker reports them. The chart then gives a value only under the pointer.
        const measured = summary.unknownPositions > 0 ? "" : "\u00a0";
        const isDrawn = (rates.at(-1)?.[1] ?? null) !== null;
        this.#traffic.show({...axis, points: rates, reading: isDrawn ? measured : "–", note: isDrawn ? "" : "the chart needs more samples"});
        setText(document.getElementById("chart-limits"), [
            this.#marks.some((mark) => mark.timeMillis >= axis.from) ? "The numbered lines are the events below." : "",
            this.#range.millis > HOUR ? "Lag and produced messages are known for one hour." : "",
            this.#limit,
        ].join(" ").trim());
    }
}

/** Loads the newest samples of a range, and the offsets as of the time where they begin. */
async function loadPast(group, range, history, signal) {
    const name = encodeURIComponent(group);
    const wanted = history.timeMillis - range.millis;
    // History may lack the entries of its own first millisecond.
    const sinceMillis = Math.max(wanted, history.knownSinceMillis + 1);
    const fields = {sinceMillis, stepMillis: range.stepMillis, max: PAGE_SAMPLES};
    const later = await askPages(`api/v1/samples/${name}`, fields, "samples", PAGES_MAX, signal);
    const from = later.next === null ? sinceMillis : later.samples.at(-1)?.timeMillis ?? history.timeMillis;
    const start = await askPages(`api/v1/as-of/${name}`, {timeMillis: from}, "samples", PAGES_MAX, signal);
    const loadedMillis = history.timeMillis;
    if (start.next !== null) {
        return {...NO_PAST, loadedMillis, limit: "The group has too many queues to draw its past rates."};
    }
    let limit = "";
    if (!later.complete || !start.complete) {
        limit = "History is incomplete in this range, so the rates may leave out queues or changes.";
    } else if (later.next !== null) {
        limit = `The group has too many samples to draw its rates before ${dayAndTime(from)}.`;
    } else if (from > wanted) {
        limit = `History begins on ${dayAndTime(from)}.`;
    }
    return {loadedMillis, from, start: start.samples, samples: later.samples, limit};
}
