/** The throughput and latency charts, built from successive samples of the node's activity. */

import {commitSeconds, commitsPerSecond, sumOf} from "./activity.js";
import {Chart} from "./chart.js";
import {latency, number} from "./words.js";

/** Samples per latency window: few enough to show a spike, and enough for a meaningful percentile. */
const LATENCY_LOOKS = 5;

/** A node that a load balancer has not picked for this long no longer counts towards the latency. */
const FORGOTTEN_MILLIS = 15_000;

/** The time axis starts at one minute, so that the line is visible early. */
const SHOWN_MILLIS = {least: 60_000, most: 300_000};

/** A chart of the values of the last few minutes. */
class RecentChart {

    #chart;
    #points = [];

    constructor(chart) {
        this.#chart = chart;
    }

    /** Appends a value at the browser's current time; null leaves a gap. */
    add(value, note) {
        const now = Date.now();
        this.#points = [...this.#points, [now, value]].filter(([time]) => time >= now - SHOWN_MILLIS.most);
        const from = Math.min(this.#points[0][0], now - SHOWN_MILLIS.least);
        this.#chart.show({points: this.#points, from, to: now, reading: value === null ? "–" : "", note});
    }
}

export class ActivityView {

    #rate = new RecentChart(new Chart("rate", number, 10));
    #p99 = new RecentChart(new Chart("p99", latency, 0.01));

    /** The latest samples of each node, oldest first. A node's counters begin at its own start. */
    #looks = new Map();

    /** @param activity the response of /api/v1/activity */
    show(activity) {
        const earlier = this.#looks.get(activity.node) ?? [];
        const rate = earlier.length === 0 ? null : commitsPerSecond(earlier.at(-1), activity);
        this.#looks.set(activity.node, [...(rate === null ? [] : earlier), activity].slice(-LATENCY_LOOKS - 1));
        const recent = [...this.#looks.values()].filter((looks) => activity.timeMillis - looks.at(-1).timeMillis < FORGOTTEN_MILLIS);
        const p99 = commitSeconds(0.99, sumOf(recent.map((looks) => looks[0])), sumOf(recent.map((looks) => looks.at(-1))));
        const nodes = `node${recent.length === 1 ? "" : "s"} ${recent.map(([{node}]) => node).sort().join(", ")}`;
        this.#rate.add(rate, "on all nodes together");
        this.#p99.add(p99, p99 === null ? `no recent commits through ${nodes}` : `for commits through ${nodes}`);
    }

    /** Adds a gap, because the node did not respond. */
    showGap() {
        this.#rate.add(null, "");
        this.#p99.add(null, "");
    }
}
