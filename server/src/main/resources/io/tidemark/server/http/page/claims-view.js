/** The claims and notices of the masters that use the broker plug-in. */

import {ask} from "./ask.js";
import {keepChildren, setText} from "./rows.js";
import {ago, count, number} from "./words.js";
import {PagedTable} from "./paged-table.js";

const NOTICE_AGE_MAX_MILLIS = 24 * 3_600_000;
const NOTICES_MAX = 10;

export class ClaimsView {

    #section = document.getElementById("claims");
    #brokers = [];
    #defaultName = "";
    #firstRefresh = Promise.withResolvers();
    #table = new PagedTable(this.#section.querySelector("table"), {
        cells: brokerRow,
        name: ({broker}) => broker,
        orders: {
            state: urgency,
            name: ({broker}) => broker,
            write: ({lastWriteAgeMillis}) => lastWriteAgeMillis,
            rejected: ({skipped}) => skipped,
        },
    });

    /** Returns the default broker's name, or "" until it has been listed. */
    defaultName() {
        return this.#defaultName;
    }

    /** Returns the same once the first refresh has ended. */
    async loadedDefaultName() {
        await this.#firstRefresh.promise;
        return this.#defaultName;
    }

    /** Returns the brokers of the last refresh; none if it failed. */
    brokers() {
        return this.#brokers;
    }

    async refresh(signal) {
        let list;
        try {
            list = await ask("/api/v1/brokers", {}, signal);
        } catch (failure) {
            this.#show([], `The brokers cannot be shown: ${failure.message}`);
            return;
        }
        this.#defaultName = list.brokers.find((broker) => broker.defaultBroker)?.broker ?? "";
        this.#show(list.brokers, list.brokers.length > 0 ? totals(list.brokers) : nothing(list));
    }

    #show(brokers, message) {
        this.#brokers = brokers;
        this.#firstRefresh.resolve();
        this.#table.show(brokers);
        setText(this.#section.querySelector(".message"), message);
        const noted = brokers.filter(hasNotice).sort((a, b) => a.noticeAgeMillis - b.noticeAgeMillis);
        this.#showNotices(noted.slice(0, NOTICES_MAX));
        setText(this.#section.querySelector(".hint"),
            noted.length > NOTICES_MAX ? `These are the newest of ${count(noted.length, "notice")}. For all of them, run: tidemark brokers list` : "");
    }

    #showNotices(brokers) {
        const list = this.#section.querySelector("#notices");
        keepChildren(list, brokers.length, () => {
            const item = document.createElement("li");
            item.append(document.createElement("strong"), document.createElement("span"));
            return item;
        });
        brokers.forEach((broker, i) => {
            const [title, text] = list.children[i].children;
            setText(title, `${broker.broker}: ${broker.noticeKind}, ${ago(broker.noticeAgeMillis)} ago`);
            setText(text, broker.notice);
        });
    }
}

function hasNotice(broker) {
    return broker.notice !== undefined && broker.noticeAgeMillis <= NOTICE_AGE_MAX_MILLIS;
}

function urgency(broker) {
    return (broker.attached ? 0 : 2) + (broker.skipped > 0 || hasNotice(broker) ? 1 : 0);
}

function brokerRow(broker) {
    return [
        {text: broker.broker, note: broker.observing ? "observing" : ""},
        broker.attached ? {text: "Attached", sign: "well"} : {text: "Detached", sign: "warning"},
        {text: broker.owner, note: broker.acting ? "slave acting as master" : ""},
        number(broker.epoch),
        ago(broker.lastWriteAgeMillis),
        {text: number(broker.skipped), sign: broker.skipped > 0 ? "warning" : ""},
        number(broker.unseenChanges),
    ];
}

function totals(brokers) {
    return `${number(brokers.filter((broker) => broker.attached).length)} of ${number(brokers.length)} attached.`;
}

function nothing(list) {
    return list.supported
        ? "No master has attached."
        : "Brokers cannot attach until you run “tidemark cluster upgrade”.";
}
