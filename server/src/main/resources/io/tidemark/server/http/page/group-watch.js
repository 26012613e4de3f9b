/** Polls the worst groups for the health summary, in every view. */

import {ask, LONG_TIMEOUT_MILLIS} from "./ask.js";
import {backOff, repeat} from "./repeat.js";

const WORST_GROUPS = 50;
const POLL_MILLIS = {least: 3_000, most: 15_000};

export class GroupWatch {

    #changed;
    #offeredAt = -Infinity;
    #stop;

    /** @param changed receives {listing}, a first page of /api/v1/lag with the worst groups, or {why} it has none */
    constructor(changed) {
        this.#changed = changed;
        this.#stop = repeat((signal) => this.#refresh(signal), backOff(POLL_MILLIS.least, POLL_MILLIS.most));
    }

    /** Takes such a page from the list of groups. The summary then agrees with the list, and needs no scan of its own. */
    offer(listing) {
        this.#offeredAt = performance.now();
        this.#changed({listing});
    }

    async #refresh(signal) {
        if (performance.now() - this.#offeredAt < POLL_MILLIS.least) {
            return;
        }
        const fields = {sort: "worst", max: WORST_GROUPS, consistency: "stale"};
        try {
            this.#changed({listing: await ask("api/v1/lag", fields, signal, LONG_TIMEOUT_MILLIS)});
        } catch (failure) {
            if (failure.status === 403) {
                this.#stop(); // each rejection is written to the audit log
                this.#changed({why: "This account may not list all groups."});
            } else {
                this.#changed({why: `The groups cannot be loaded: ${failure.message}`});
            }
        }
    }
}
