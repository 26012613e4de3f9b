/**
 * Fills tables and link lists. Existing elements are updated in place, so that a refresh loses neither the focus nor a
 * selection. All content is set as text, because names come from users.
 */

/**
 * Replaces the rows of a table's body.
 *
 * @param rows arrays of cells in column order: a string, or {text, note, href, sign}. The note is shown in small print
 *     after the text; the sign is one of those in page.css
 */
export function fillTable(table, rows) {
    const titles = [...table.tHead.rows[0].cells];
    const body = table.tBodies[0];
    keepChildren(body, rows.length, () => {
        const row = document.createElement("tr");
        for (const title of titles) {
            const cell = document.createElement("td");
            cell.className = title.className;
            cell.dataset.title = title.textContent;
            row.append(cell);
        }
        return row;
    });
    rows.forEach((cells, i) => cells.forEach((cell, j) => fillCell(body.rows[i].cells[j], cell)));
}

function fillCell(element, cell) {
    const {text, note = "", href = "", sign = ""} = typeof cell === "string" ? {text: cell} : cell;
    const shown = JSON.stringify([text, note, href, sign]);
    if (element.shown === shown) {
        return;
    }
    element.shown = shown;
    // Keep the link in the DOM: removing it, even briefly, loses the focus.
    const said = href === "" ? document.createTextNode(text) : link(element.querySelector("a"), text, href);
    [...element.childNodes].filter((node) => node !== said).forEach((node) => node.remove());
    if (said.parentNode !== element) {
        element.append(said);
    }
    if (sign !== "") {
        const drawn = document.createElement("i");
        drawn.dataset.sign = sign;
        element.prepend(drawn);
    }
    if (note !== "") {
        const small = document.createElement("small");
        small.textContent = note;
        element.append(" ", small);
    }
}

/**
 * Makes an element hold these links and nothing else.
 *
 * @param links {text, href, current}; the current one is where the reader is
 */
export function fillLinks(element, links) {
    keepChildren(element, links.length, () => document.createElement("a"));
    links.forEach(({text, href, current = false}, i) => {
        link(element.children[i], text, href);
        element.children[i].ariaCurrent = current ? "true" : null;
    });
}

/** Gives a list one element for each item. */
export function keepChildren(parent, count, make) {
    while (parent.children.length > count) {
        parent.lastElementChild.remove();
    }
    while (parent.children.length < count) {
        parent.append(make());
    }
}

function link(element, text, href) {
    const anchor = element ?? document.createElement("a");
    setText(anchor, text);
    anchor.href = href;
    return anchor;
}

/** Sets an element's text only if it differs. */
export function setText(element, text) {
    if (element.textContent !== text) {
        element.textContent = text;
    }
}
