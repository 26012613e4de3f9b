/** The two charts, from one look at the node's activity after the other. */

import {commitSeconds, commitsPerSecond} from "./activity.js";
import {Chart} from "./chart.js";
import {latency, number} from "./words.js";

/** Few enough for a spike to be seen, and enough for a percentile to mean something. */
const LATENCY_LOOKS = 5;

export class ActivityView {

    #rate = new Chart("rate", number, 10);
    #p99 = new Chart("p99", latency, 0.01);

    /** The last of them, oldest first. */
    #looks = [];

    /** @param activity what /api/v1/activity answered */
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

    /** The node did not answer. */
    showGap() {
        this.#rate.add(null, "");
        this.#p99.add(null, "");
    }
}
