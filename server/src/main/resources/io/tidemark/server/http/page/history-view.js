/** A group's events and bookmarks, each with the command that returns to the earlier offsets. */

import {dayAndTime} from "./words.js";
import {eventCells, operationsShown, when} from "./events.js";
import {fillTable, setText} from "./rows.js";
import {shell} from "./text.js";

export class HistoryView {

    #events = document.getElementById("events");
    #bookmarks = document.getElementById("bookmarks");

    /** Forgets the previous group. */
    clear() {
        this.showNoEvents("Loading …");
        this.#bookmarks.hidden = true;
    }

    showNoEvents(why) {
        this.#fill([], [], why);
    }

    /**
     * Shows the newest events.
     *
     * @param history the response of /api/v1/history/NAME
     * @returns the events' marks for the charts, oldest first
     */
    showEvents(group, history) {
        const {operations, note} = operationsShown(
            history, shell`tidemark offsets history --group ${group}`, `No events since ${dayAndTime(history.knownSinceMillis)}.`);
        const shown = operations.map((operation, i) => ({...operation, label: `${operations.length - i}`}));
        this.#fill(
            shown.map((operation) => eventCells(operation, history.timeMillis)),
            shown.map(({revision}) => ({key: `${revision}`})),
            note);
        return shown.toReversed();
    }

    /**
     * Shows the bookmarks that cover the group, newest first.
     *
     * @param result the settled request for /api/v1/bookmarks
     */
    showBookmarks(group, {value: list, reason: failure}) {
        const bookmarks = list?.bookmarks.toSorted((a, b) => b.revision - a.revision) ?? [];
        fillTable(this.#bookmarks.querySelector("table"), bookmarks.map((bookmark) => [
            {text: bookmark.name, note: `${bookmark.group === "" ? "all groups" : "this group"}, revision ${bookmark.revision}`},
            when(bookmark.timeMillis, list.timeMillis),
            bookmark.account || "–",
            bookmark.reason || "–",
            {command: shell`tidemark offsets reset --group ${group} --all-topics --to-bookmark ${bookmark.name}`},
        ]), bookmarks.map(({name}) => ({key: name})));
        const failed = failure !== undefined;
        setText(this.#bookmarks.querySelector(".message"), failed ? `Bookmarks are not available: ${failure.message}` : "");
        this.#bookmarks.hidden = bookmarks.length === 0 && !failed;
    }

    say(message) {
        setText(this.#events.querySelector(".message"), message);
    }

    #fill(rows, data, message) {
        fillTable(this.#events.querySelector("table"), rows, data);
        this.say(message);
        this.#events.querySelector(".hint").hidden = rows.length === 0;
    }
}
