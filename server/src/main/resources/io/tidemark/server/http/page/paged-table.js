/** A table that the page sorts, searches and pages itself. The document holds only the rows of one page. */

import {fillTable, setText} from "./rows.js";
import {number} from "./words.js";
import {onSort, showOrder} from "./sorting.js";

const PAGE_ROWS = 10;
const NAMES = new Intl.Collator("en", {numeric: true});

export class PagedTable {

    #table;
    #pager = document.getElementById("pager").content.firstElementChild.cloneNode(true);
    #columns;
    #items = [];
    #first = 0;
    #order;
    #reversed = false;

    /**
     * @param columns {cells, name, key, orders}. The first three are functions of an item: its cells for fillTable, the text that
     *     a search looks in, and its row's key, by default the name. The orders map each heading's data-sort to a function
     *     that returns an item's number or text. The first order applies until the user chooses another
     */
    constructor(table, columns) {
        this.#table = table;
        this.#columns = {key: columns.name, ...columns};
        [this.#order] = Object.keys(columns.orders);
        table.after(this.#pager);
        onSort(table, (order) => {
            this.#reversed = order === this.#order && !this.#reversed;
            this.#order = order;
            this.#turnTo(0);
        });
        this.#pager.querySelector("input").addEventListener("input", () => this.#turnTo(0));
        this.#pager.querySelector(".previous").addEventListener("click", () => this.#turnTo(this.#first - PAGE_ROWS));
        this.#pager.querySelector(".next").addEventListener("click", () => this.#turnTo(this.#first + PAGE_ROWS));
    }

    /** Replaces the items, and keeps the order, the search and the page. */
    show(items) {
        this.#items = items;
        this.#turnTo(this.#first);
    }

    #turnTo(first) {
        const {cells, name, key} = this.#columns;
        this.#pager.hidden = this.#items.length <= PAGE_ROWS;
        const search = this.#pager.hidden ? "" : this.#pager.querySelector("input").value.trim().toLowerCase();
        const found = this.#sorted(this.#items.filter((item) => name(item).toLowerCase().includes(search)));
        this.#first = Math.max(0, Math.min(first, (Math.ceil(found.length / PAGE_ROWS) - 1) * PAGE_ROWS));
        const page = found.slice(this.#first, this.#first + PAGE_ROWS);
        const end = this.#first + page.length;
        fillTable(this.#table, page.map(cells), page.map((item) => ({key: key(item)})));
        showOrder(this.#table, this.#order, this.#reversed);
        setText(this.#pager.querySelector("span"), end === 0 ? "No match" : `${number(this.#first + 1)}–${number(end)} of ${number(found.length)}`);
        // A button that became disabled would lose the keyboard focus.
        this.#pager.querySelector(".previous").ariaDisabled = `${this.#first === 0}`;
        this.#pager.querySelector(".next").ariaDisabled = `${end === found.length}`;
    }

    #sorted(items) {
        const valueOf = this.#columns.orders[this.#order];
        const descending = "descending" in this.#table.tHead.querySelector(`[data-sort=${this.#order}]`).dataset;
        const sign = descending === this.#reversed ? 1 : -1;
        return items.map((item) => [valueOf(item), item])
            .sort(([a], [b]) => sign * (typeof a === "string" ? NAMES.compare(a, b) : a - b))
            .map(([, item]) => item);
    }
}
