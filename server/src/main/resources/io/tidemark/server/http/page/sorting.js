/** Column headings that sort. Such a heading has data-sort, the name of its order, and data-descending if the largest comes first. */

/**
 * Turns the headings that sort into buttons.
 *
 * @param chosen receives the order's name
 */
export function onSort(table, chosen) {
    for (const heading of table.tHead.querySelectorAll("[data-sort]")) {
        const button = document.createElement("button");
        button.append(...heading.childNodes);
        button.addEventListener("click", () => chosen(heading.dataset.sort));
        heading.append(button);
    }
}

/** Marks the heading of the current order. */
export function showOrder(table, name, reversed = false) {
    for (const heading of table.tHead.querySelectorAll("[data-sort]")) {
        const direction = "descending" in heading.dataset === reversed ? "ascending" : "descending";
        heading.ariaSort = heading.dataset.sort === name ? direction : null;
    }
}

// In a table that the node sorts, the URL has the order: "" for worst first, or a name, after "-" if it is reversed.

/** Returns the order after a click on a heading. */
export function nextOrder(current, clicked) {
    return (current || "worst") === clicked ? `-${clicked}` : clicked === "worst" ? "" : clicked;
}

/** Returns an order's query parameters, which are also the last arguments of showOrder. */
export function orderFields(order) {
    return {sort: order.replace("-", "") || "worst", reverse: order.startsWith("-")};
}
