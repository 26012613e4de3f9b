/** Polls the node's report on the brokers, in every view, because the health summary needs it. */

import {ask} from "./ask.js";
import {backOff, repeat} from "./repeat.js";
import {noReport} from "./protection.js";

/** @param changed receives each report, or a stand-in that says why there is none */
export function watchReport(changed) {
    repeat(async (signal) => {
        // Only the report with the failovers has the skipped messages.
        changed(await ask("api/v1/report", {report: "failovers"}, signal).catch(
            (failure) => noReport(`The brokers cannot be checked: ${failure.message}`)));
    }, backOff(2_000, 10_000));
}
