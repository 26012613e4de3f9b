/** One group's positions, their rates, and the movement observed since the group was opened. */

import {ask} from "./ask.js";
import {hrefOf} from "./address.js";
import {fillLinks, fillTable, setText} from "./rows.js";
import {ago, number, rate, timeOfDay} from "./words.js";
import {Movement, STILL_MILLIS} from "./movement.js";

const PAGE_POSITIONS = 100;

/** A group's positions can take megabytes, and the connection may be slow. */
const TIMEOUT_MILLIS = 60_000;

/** The position filters, by their name in the URL. */
const CHOICES = new Map([
    ["", {title: "All", includes: () => true}],
    ["stalled", {title: "Stalled", includes: (position) => position.state === "stalled"}],
    ["back", {title: "Moved backwards", includes: (position) => position.backBy > 0}],
    ["held", {title: "Held by a reset", includes: (position) => position.state === "held"}],
]);

const STATES = {
    held: {text: "Held", note: "until a consumer acquires it", sign: "held"},
    moving: {text: "Moving", sign: "well"},
    stalled: {text: "Stalled", sign: "warning"},
    still: {text: "Idle", note: "the whole topic is idle", sign: "still"},
    watching: {text: "Watching …", sign: "still"},
};

export class GroupView {

    #section = document.getElementById("group");
    #group = "";
    #movement = new Movement();
    #revision = 0;

    open(view) {
        if (view.group === this.#group) {
            return;
        }
        this.#group = view.group;
        this.#movement = new Movement();
        this.#revision = 0;
        const title = document.getElementById("group-title");
        title.textContent = view.group;
        title.focus({preventScroll: true});
        document.getElementById("watched-since").textContent = timeOfDay(Date.now());
        fillTable(this.#section.querySelector("table"), []);
        fillLinks(this.#section.querySelector(".choices"), []);
        fillLinks(this.#section.querySelector(".pages"), []);
        this.#say("Loading …");
    }

    close() {
        this.#group = "";
    }

    async refresh(view, signal) {
        document.getElementById("all-groups").href = hrefOf({search: view.search, after: view.after});
        let page;
        try {
            const path = `/api/v1/groups/${encodeURIComponent(view.group)}`;
            page = await ask(path, {after: view.topics, consistency: "stale"}, signal, TIMEOUT_MILLIS);
        } catch (failure) {
            if (!signal.aborted) {
                if ([401, 403, 404].includes(failure.status)) {
                    fillTable(this.#section.querySelector("table"), []); // deleted, or not this account's to read
                }
                this.#say(`The positions cannot be loaded: ${failure.message}`);
            }
            return;
        }
        if (signal.aborted) {
            return;
        }
        if (page.revision < this.#revision) {
            // Positions from an older revision would look as if they had moved backwards.
            this.#say("The node has restarted and is still catching up.");
            return;
        }
        this.#revision = page.revision;
        this.#show(view, page);
    }

    #show(view, page) {
        const positions = this.#movement.look(page.positions, Date.now(), page.timeMillis);
        const chosen = positions.filter((CHOICES.get(view.show) ?? CHOICES.get("")).includes);
        const from = Math.max(0, Number.parseInt(view.from, 10) || 0);
        fillLinks(this.#section.querySelector(".choices"), [...CHOICES].map(([show, choice]) => ({
            text: `${choice.title} ${number(positions.filter(choice.includes).length)}`,
            href: hrefOf({...view, show, from: ""}),
            current: show === view.show,
        })));
        fillTable(this.#section.querySelector("table"),
            chosen.slice(from, from + PAGE_POSITIONS).map(rowOf));
        const pages = [];
        const next = from + PAGE_POSITIONS;
        if (next < chosen.length) {
            pages.push({text: `Next page of ${number(chosen.length)} positions`, href: hrefOf({...view, from: `${next}`})});
        }
        if (page.next !== null) {
            pages.push({text: "More topics", href: hrefOf({...view, from: "", topics: page.next})});
        }
        if (from > 0 || view.topics !== "") {
            pages.push({text: "First page", href: hrefOf({...view, from: "", topics: ""})});
        }
        fillLinks(this.#section.querySelector(".pages"), pages);
        this.#say(chosen.length > 0 ? "" : "None.");
    }

    #say(text) {
        setText(this.#section.querySelector(".message"), text);
    }
}

function rowOf(position) {
    const state = stateOf(position);
    return [
        {text: position.topic, note: position.broker === "" ? "" : `at ${position.broker}`},
        `${position.queueId}`,
        number(position.offset),
        rate(position.movedPerSecond),
        `${position.moved ? "" : "> "}${ago(position.stillMillis)}`,
        position.backBy > 0 ? {text: state.text, note: `went back by ${number(position.backBy)}`, sign: "back"} : state,
    ];
}

function stateOf(position) {
    // RocketMQ's consumers commit even without new messages, unless they use TidemarkOffsetStore.
    const silent = position.state === "still" && position.silentMillis >= STILL_MILLIS;
    return silent
        ? {...STATES.still, note: `no commit to its topic for ${ago(position.silentMillis)}`}
        : STATES[position.state];
}
