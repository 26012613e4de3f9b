/** Polls the node's report on the brokers, in every view, because the health summary needs it. */

import {ask} from "./ask.js";
import {noReport} from "./protection.js";
import {repeat} from "./repeat.js";

const POLL_MILLIS = 2_000;

/**
 * Starts polling, and returns a function that stops it.
 *
 * @param withFailovers whether the node also reads the history
 */
export function watchReport(withFailovers, changed) {
    return repeat(async (signal) => {
        const report = await ask("/api/v1/report", {report: withFailovers ? "failovers" : "state"}, signal)
            .catch((failure) => noReport(`The brokers cannot be checked: ${failure.message}`));
        if (!signal.aborted) {
            changed(report);
        }
    }, () => POLL_MILLIS);
}
