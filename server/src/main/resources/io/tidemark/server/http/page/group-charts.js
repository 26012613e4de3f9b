/** A group's charts of lag and offsets. They share their time axis and the marks of events. */

import {askPages} from "./ask.js";
import {Chart} from "./chart.js";
import {count, dayAndTime, number} from "./words.js";
import {fillLinks, setText} from "./rows.js";
import {HOUR, MINUTE, RANGES} from "./ranges.js";
import {hrefOf} from "./address.js";
import {lagPoints, lagText, timeLagText} from "./lag.js";
import {offsetSums} from "./history.js";

/** Bounds what one chart loads, at about 1 MB per page. */
const PAGE_SAMPLES = 10_000;
const PAGES_MAX = 3;

/** Nodes take a sample at most once a minute. */
const RELOAD_MILLIS = MINUTE;

const OBSERVED_MAX = 1_000;

const NO_PAST = {loadedMillis: 0, from: Infinity, start: [], samples: []};

export class GroupCharts {

    #lag = new Chart("lag", number, 10);
    #offsets = new Chart("offsets", number);
    #range = RANGES.get("");

    /** The last response of /api/v1/lag/NAME. */
    #current = null;

    /** The loaded samples and the offsets before them. */
    #past = null;

    /** The sums of offsets from history, and those that the page has read itself. The latter work without history. */
    #recorded = [];
    #observed = [];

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

    /** Adds the present sum of offsets. */
    observe(timeMillis, sum) {
        this.#observed = [...this.#observed, [timeMillis, sum]].slice(-OBSERVED_MAX);
        this.#draw();
    }

    showNoHistory() {
        this.#past = null;
        this.#recorded = [];
        this.#marks = [];
        this.#limit = "Without history, offsets are drawn only while this page is open.";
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
        const {from, start, samples, limit} = this.#past;
        this.#recorded = offsetSums(from, this.#range.stepMillis, start, samples, history.events);
        this.#marks = marks;
        this.#limit = limit;
        this.#draw();
    }

    #draw() {
        if (this.#current === null) {
            return;
        }
        const {summary, timeMillis} = this.#current;
        const recordedUntil = this.#recorded.at(-1)?.[0] ?? 0;
        const inRange = ([time]) => time >= timeMillis - this.#range.millis - 2 * RELOAD_MILLIS;
        const sums = [...this.#recorded, ...this.#observed.filter(([time]) => time > recordedUntil)].filter(inRange);
        const lags = [...lagPoints(summary.series).filter(([time]) => time < timeMillis), [timeMillis, summary.lag ?? null]];
        // The axis starts with the data, so that a new group's line is visible.
        const firsts = [sums[0]?.[0], lags.find(([, lag]) => lag !== null)?.[0], this.#marks[0]?.timeMillis];
        const earliest = Math.min(timeMillis - MINUTE, ...firsts.filter((time) => time !== undefined));
        const axis = {
            from: Math.max(timeMillis - this.#range.millis, earliest),
            to: Math.max(timeMillis, sums.at(-1)?.[0] ?? 0),
            marks: this.#marks,
        };
        const waiting = summary.lag > 0 && summary.lagMillis !== undefined;
        this.#lag.show({...axis, points: lags, reading: lagText(summary), note: waiting ? `time lag ${timeLagText(summary)}` : ""});
        this.#offsets.show({...axis, points: sums, note: `in ${count(summary.positions, "position")}`});
        setText(document.getElementById("chart-limits"), [
            this.#marks.some((mark) => mark.timeMillis >= axis.from) ? "The numbered lines are the events below." : "",
            this.#range.millis > HOUR ? "Nodes keep lag for one hour." : "",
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
    const later = await askPages(`/api/v1/samples/${name}`, fields, "samples", PAGES_MAX, signal);
    const from = later.next === null ? sinceMillis : later.samples.at(-1)?.timeMillis ?? history.timeMillis;
    const start = await askPages(`/api/v1/as-of/${name}`, {timeMillis: from}, "samples", PAGES_MAX, signal);
    const loadedMillis = history.timeMillis;
    if (start.next !== null) {
        return {...NO_PAST, loadedMillis, limit: "The group has too many positions to draw its past offsets."};
    }
    let limit = "";
    if (!later.complete || !start.complete) {
        limit = "History is incomplete in this range, so the sum may leave out positions or changes.";
    } else if (later.next !== null) {
        limit = `The group has too many samples to draw its offsets before ${dayAndTime(from)}.`;
    } else if (from > wanted) {
        limit = `History begins on ${dayAndTime(from)}.`;
    }
    return {loadedMillis, from, start: start.samples, samples: later.samples, limit};
}
