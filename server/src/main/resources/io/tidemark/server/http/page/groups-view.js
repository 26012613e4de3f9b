/** The list of groups, paged and filtered according to the URL. */

import {ask} from "./ask.js";
import {currentView, hrefOf} from "./address.js";
import {fillLinks, fillTable, setText} from "./rows.js";
import {ago, number} from "./words.js";

const PAGE_GROUPS = 50;
const TYPING_MILLIS = 200;

export class GroupsView {

    #section = document.getElementById("groups");
    #search = document.getElementById("search");
    #typing = 0;

    /** @param changed called when the search text changes */
    constructor(changed) {
        this.#search.addEventListener("input", () => {
            clearTimeout(this.#typing);
            this.#typing = setTimeout(() => {
                // Replace the history entry, so that each keystroke does not add one.
                history.replaceState(null, "", hrefOf({search: this.#search.value}));
                changed();
            }, TYPING_MILLIS);
        });
        document.addEventListener("keydown", (event) => {
            const typed = event.key === "/" && !event.ctrlKey && !event.metaKey && event.target !== this.#search;
            if (typed && !this.#section.hidden) {
                event.preventDefault();
                this.#search.focus();
            }
        });
    }

    open(view) {
        if (this.#search.value !== view.search) {
            this.#search.value = view.search;
        }
    }

    /** Fetches and shows the page; the previous one stays visible until then. */
    async refresh(view, signal) {
        let page;
        try {
            // A stale read is good enough for display, and works without a leader.
            const fields = {search: view.search, after: view.after, max: PAGE_GROUPS, consistency: "stale"};
            page = await ask("/api/v1/groups", fields, signal);
        } catch (failure) {
            if (signal.aborted) {
                return;
            }
            if (failure.status === 401 || failure.status === 403) {
                this.#offerByName(view);
            } else {
                this.#say(`The groups cannot be shown: ${failure.message}`);
            }
            return;
        }
        if (signal.aborted) {
            return;
        }
        fillTable(this.#section.querySelector("table"), page.groups.map((group) => [
            {text: group.group, href: hrefOf({search: view.search, after: view.after, group: group.group})},
            number(group.topics),
            number(group.positions),
            number(group.brokers),
            since(page, group.movedMillis),
            since(page, group.committedMillis),
        ]));
        fillLinks(this.#section.querySelector(".pages"), [
            // Listed first, so that it keeps the keyboard focus on the next page.
            ...(page.next === null ? [] : [{text: "Next page", href: hrefOf({search: view.search, after: page.next})}]),
            ...(view.after === "" ? [] : [{text: "First page", href: hrefOf({search: view.search})}]),
        ]);
        this.#say(page.groups.length > 0 ? "" : nothing(view));
    }

    /** An account that may not list all groups can still open its own. */
    #offerByName(view) {
        const group = view.search.trim();
        fillTable(this.#section.querySelector("table"), []);
        fillLinks(this.#section.querySelector(".pages"),
            group === "" ? [] : [{text: `Open ${group}`, href: hrefOf({search: view.search, group})}]);
        this.#say("This account may not list all groups. Type a group's full name to open it.");
    }

    #say(text) {
        setText(this.#section.querySelector(".message"), text);
    }
}

/** @param millis epoch milliseconds by the nodes' clocks; 0 if that was before this node loaded its table */
function since(page, millis) {
    return millis === 0 ? "–" : ago(page.timeMillis - millis);
}

function nothing(view) {
    if (view.search !== "") {
        return `No group has “${view.search}” in its name.`;
    }
    return view.after === "" ? "No group has committed an offset yet." : "There are no more groups.";
}
