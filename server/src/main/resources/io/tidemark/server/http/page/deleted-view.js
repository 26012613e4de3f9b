/** The deleted groups that match the search, below the list of groups. */

import {askPages} from "./ask.js";
import {authorOf, undoOf, when} from "./events.js";
import {backOff, repeat} from "./repeat.js";
import {fillTable, setText} from "./rows.js";
import {hrefOf} from "./address.js";

const PAGE_GROUPS = 20;
const PAGES_MAX = 3;

export class DeletedView {

    #section = document.getElementById("deleted");

    /** Starts polling a view, and returns a function that stops it. */
    open(view) {
        this.#section.hidden = true;
        return view.search.trim() === "" ? () => {} : repeat((signal) => this.#refresh(view, signal), backOff(10_000, 60_000));
    }

    async #refresh(view, signal) {
        const fields = {status: "deleted", search: view.search.trim(), max: PAGE_GROUPS};
        let history;
        try {
            history = await askPages("api/v1/history", fields, "events", PAGES_MAX, signal);
        } catch (failure) {
            // 409 means a cluster without history. The list of groups explains a 400.
            if (!signal.aborted && failure.status !== 409 && failure.status !== 400) {
                this.#show(view, {events: []}, `Deleted groups cannot be searched: ${failure.message}`);
            }
            return;
        }
        if (!signal.aborted) {
            this.#show(view, history, history.next === null ? "" : "Only the newest deletions were searched. Type more of the name.");
        }
    }

    #show(view, {events, timeMillis}, message) {
        fillTable(this.#section.querySelector("table"), events.map((event) => [
            {text: event.group, href: hrefOf({...view, group: event.group})},
            when(event.timeMillis, timeMillis),
            authorOf(event),
            event.reason || "–",
            undoOf(event),
        ]), events.map(({group}) => ({key: group})));
        setText(this.#section.querySelector(".message"), message);
        this.#section.querySelector(".hint").hidden = events.length === 0;
        this.#section.hidden = events.length === 0 && message === "";
    }
}
