/** The recent events of the brokers, and of all groups that the account may read. */

import {askEvents, eventCells, operationsShown, withFailovers} from "./events.js";
import {backOff, repeat} from "./repeat.js";
import {dayAndTime, number} from "./words.js";
import {fillLinks, fillTable, setText} from "./rows.js";
import {hrefOf} from "./address.js";
import {HOUR, RANGES} from "./ranges.js";

const GROUPS_NAMED_MAX = 3;

export class ChangesView {

    #section = document.getElementById("changes");

    /** The node's clock minus the browser's, so that the range is right on a computer whose clock is wrong. */
    #clockDifference = 0;

    /** Starts polling a view, and returns a function that stops it. */
    open(view) {
        const range = RANGES.get(view.range) ?? RANGES.get("");
        fillLinks(this.#section.querySelector(".choices"), [...RANGES].map(([name, each]) =>
            ({text: each.text, href: hrefOf({view: "changes", range: name}), current: each === range})));
        this.#fill([], [], "Loading …");
        return repeat((signal) => this.#refresh(range, signal), backOff(5_000, 60_000));
    }

    async #refresh(range, signal) {
        const sinceMillis = Date.now() + this.#clockDifference - range.millis;
        let history;
        try {
            history = await withFailovers(await askEvents("api/v1/history", {sinceMillis}, signal), {sinceMillis}, signal);
        } catch (failure) {
            if (!signal.aborted) {
                setText(this.#section.querySelector(".message"), `History is not available: ${failure.message}`);
            }
            return;
        }
        if (signal.aborted) {
            return;
        }
        this.#clockDifference = history.timeMillis - Date.now();
        const from = Math.max(sinceMillis, history.knownSinceMillis);
        const {operations, note} = operationsShown(
            history, `tidemark offsets history --since ${range.millis / HOUR}h`, `No changes since ${dayAndTime(from)}.`);
        this.#fill(
            operations.map((operation) => eventCells(operation, history.timeMillis).toSpliced(1, 0, subjectCell(operation))),
            operations.map(({revision}) => ({key: `${revision}`})),
            note);
    }

    #fill(rows, data, message) {
        fillTable(this.#section.querySelector("table"), rows, data);
        setText(this.#section.querySelector(".message"), message);
        this.#section.querySelector(".hint").hidden = !rows.some((cells) => cells.at(-1).command);
    }
}

function subjectCell({groups, row, partial}) {
    if (row !== undefined) {
        return {text: row.broker, href: hrefOf({view: "brokers", broker: row.broker})};
    }
    if (groups.length <= 1) {
        return groups.length === 0 ? "–" : {text: groups[0], href: hrefOf({group: groups[0]})};
    }
    const more = groups.length > GROUPS_NAMED_MAX ? ", …" : "";
    return {text: `${partial ? "at least " : ""}${number(groups.length)} groups`, note: groups.slice(0, GROUPS_NAMED_MAX).join(", ") + more};
}
