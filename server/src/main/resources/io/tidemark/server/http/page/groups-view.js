/** The list of groups. The node filters, sorts and pages it according to the URL. */

import {ask, LONG_TIMEOUT_MILLIS} from "./ask.js";
import {backOff, repeat} from "./repeat.js";
import {currentView, hrefOf, listOf} from "./address.js";
import {DeletedView} from "./deleted-view.js";
import {fillLinks, fillTable, setText} from "./rows.js";
import {hasDeadLetters, isUnknown, lagCell, movedCell, showsLastCommit, statusCell, statusFields, statusLinks, statusOf, timeLagText, UNKNOWN_LAG_HINT} from "./lag.js";
import {agoText, number} from "./words.js";
import {nextOrder, onSort, orderFields, showOrder} from "./sorting.js";
import {visible} from "./text.js";

const PAGE_GROUPS = 50;
const TYPING_MILLIS = 200;

export class GroupsView {

    #section = document.getElementById("groups");
    #search = document.getElementById("search");
    #filters = [...this.#section.querySelectorAll(".filters [name]")];
    #more = document.getElementById("more-filters");
    #deleted = new DeletedView();
    #typing = 0;

    /** The search that the rows are for, and whether the focus waits for the rows of a newer one. */
    #shownSearch = "";
    #entersList = false;
    #watch;

    /**
     * @param changed called when a filter has changed the URL
     * @param watch the GroupWatch of the health summary
     */
    constructor(changed, watch) {
        this.#watch = watch;
        this.#section.querySelector(".filters").addEventListener("input", () => {
            clearTimeout(this.#typing);
            this.#typing = setTimeout(() => {
                const filters = Object.fromEntries(this.#filters.map(({name, value}) => [name, value]));
                // Replace the history entry, so that each keystroke does not add one.
                history.replaceState(history.state, "", firstPageOf({...currentView(), ...filters}));
                changed();
            }, TYPING_MILLIS);
        });
        onSort(this.#section.querySelector("table"), (sort) => location.hash = firstPageOf({...currentView(), sort: nextOrder(currentView().sort, sort)}));
        this.#more.addEventListener("click", () => this.#more.ariaExpanded = `${this.#more.ariaExpanded !== "true"}`);
        document.addEventListener("keydown", (event) => {
            const typed = event.key === "/" && !event.ctrlKey && !event.metaKey && !event.target.matches("input");
            if (typed && !this.#section.hidden) {
                event.preventDefault();
                this.#search.focus();
            }
        });
        this.#search.addEventListener("keydown", (event) => {
            if (event.key === "ArrowDown") {
                event.preventDefault();
                this.#entersList = true;
                this.#enterList();
            }
        });
    }

    #enterList() {
        if (this.#entersList && visible(this.#shownSearch) === this.#search.value) {
            this.#entersList = false;
            this.#section.querySelector("tbody a, .pages a")?.focus();
        }
    }

    /** Starts polling a view, and returns a function that stops it. The previous rows stay until new ones arrive. */
    open(view) {
        for (const filter of this.#filters) {
            const value = visible(view[filter.name]);
            if (filter.value !== value) {
                filter.value = value;
            }
        }
        if (view.topic + view.broker + view.idle !== "") {
            this.#more.ariaExpanded = "true";
        }
        showOrder(this.#section.querySelector("table"), ...Object.values(orderFields(view.sort)));
        const list = listOf(view);
        const stops = [repeat((signal) => this.#refresh(list, signal), backOff(2_000, 15_000)), this.#deleted.open(list)];
        return () => stops.forEach((stop) => stop());
    }

    async #refresh(view, signal) {
        let page;
        try {
            page = await ask("api/v1/lag", {
                search: view.search.trim(),
                topic: view.topic.trim(),
                bname: view.broker.trim(),
                idleMillis: view.idle,
                ...statusFields(view.status),
                ...orderFields(view.sort),
                after: view.after,
                max: PAGE_GROUPS,
                consistency: "stale", // good enough for display, and works without a leader
            }, signal, LONG_TIMEOUT_MILLIS);
        } catch (failure) {
            if (!signal.aborted) {
                this.#showFailure(view, failure);
            }
            return;
        }
        if (!signal.aborted) {
            this.#show(view, page);
        }
    }

    #show(view, page) {
        if (hrefOf(view) === hrefOf({view: "groups"})) {
            this.#watch.offer(page);
        }
        fillLinks(this.#section.querySelector(".choices"),
            statusLinks(page, view.status, (status) => hrefOf({...view, status, after: ""})));
        this.#fill(view, page, [
            // Listed first, so that it keeps the keyboard focus on the next page.
            ...(page.next === null ? [] : [{text: "Next page", href: hrefOf({...view, sort: view.sort || "worst", after: page.next})}]),
            ...(view.after === "" ? [] : [{text: "First page", href: hrefOf({...view, after: ""})}]),
        ]);
        this.#say(page.groups.length > 0 ? "" : nothing(view));
    }

    #showFailure(view, failure) {
        if (failure.status === 401 || failure.status === 403) {
            // An account that may not list all groups can still open its own.
            const group = view.search.trim();
            this.#fill(view, {groups: []}, group === "" ? [] : [{text: `Open ${group}`, href: hrefOf({...view, group})}]);
            this.#say("This account may not list all groups. Type a group's full name to open it.");
            return;
        }
        if (failure.status === 400) {
            this.#fill(view, {groups: []}, [{text: "Clear the filters", href: hrefOf({view: "groups"})}]);
        }
        this.#say(`The groups cannot be shown: ${failure.message}`);
    }

    #fill(view, {groups, timeMillis}, links) {
        fillTable(this.#section.querySelector("table"), groups.map((group) => [
            {text: group.group, href: hrefOf({...view, group: group.group})},
            statusCell(group),
            lagCell(group),
            timeLagText(group),
            {lags: group.series.lags},
            deadLettersCell(group),
            group.consumers === undefined ? "" : number(group.consumers),
            number(group.positions),
            movedCell(group, timeMillis),
            showsLastCommit(group) ? agoText(group.committedMillis, timeMillis) : "",
        ]), groups.map((group) => ({key: group.group, group: group.group, status: statusOf(group).key})));
        fillLinks(this.#section.querySelector(".pages"), links);
        setText(this.#section.querySelector(".unknown-lag"),
            groups.some((group) => group.unknownPositions > 0 && !isUnknown(group)) ? UNKNOWN_LAG_HINT : "");
        this.#shownSearch = view.search;
        this.#enterList();
    }

    #say(text) {
        setText(this.#section.querySelector(".message"), text);
    }
}

/** Returns the URL of a list's first page, which need not name the default order. */
function firstPageOf(view) {
    return hrefOf({...view, sort: view.sort === "worst" ? "" : view.sort, after: ""});
}

function deadLettersCell(group) {
    if (!(group.deadLetters > 0)) {
        return "";
    }
    const text = number(group.deadLetters);
    return hasDeadLetters(group) ? {text, note: `${number(group.deadLettersPerMinute)} per min`, sign: "warning"} : text;
}

function nothing(view) {
    if (view.after !== "") {
        return "There are no more groups.";
    }
    if (view.topic + view.broker + view.idle + view.status !== "") {
        return "No group matches the filters. A topic or broker needs its full name.";
    }
    return view.search === "" ? "No group has committed an offset yet." : `No group has “${view.search}” in its name.`;
}
