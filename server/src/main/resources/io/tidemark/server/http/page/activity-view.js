/** The throughput and latency charts, built from successive samples of the node's activity. */

import {commitSeconds, commitsPerSecond} from "./activity.js";
import {Chart} from "./chart.js";
import {latency, number} from "./words.js";

/** Samples per latency window: few enough to show a spike, and enough for a meaningful percentile. */
const LATENCY_LOOKS = 5;

export class ActivityView {

    #rate = new Chart("rate", number, 10);
    #p99 = new Chart("p99", latency, 0.01);

    /** The latest samples, oldest first. */
    #looks = [];

    /** @param activity the response of /api/v1/activity */
    show(node, activity) {
        const last = this.#looks.at(-1);
        const rate = last === undefined ? null : commitsPerSecond(last, activity);
        if (last !== undefined && rate === null) {
            this.#looks = [];
        }
        const p99 = this.#looks.length === 0 ? null : commitSeconds(0.99, this.#looks[0], activity);
        this.#looks = [...this.#looks, activity].slice(-LATENCY_LOOKS);
        this.#rate.add(rate, "from all clients of the cluster");
        this.#p99.add(p99, p99 === null ? `no recent commits through ${node}` : `for commits through ${node}`);
    }

    /** Adds a gap, because the node did not respond. */
    showGap() {
        this.#rate.add(null, "");
        this.#p99.add(null, "");
    }
}
