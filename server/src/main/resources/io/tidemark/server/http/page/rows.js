/**
 * Fills tables and link lists. Existing elements are updated in place, so that a refresh loses neither the focus nor a
 * selection. All content is set as text with its invisible characters escaped, because much of it comes from users.
 */

import {command} from "./command.js";
import {number} from "./words.js";
import {sparkline} from "./sparkline.js";
import {tooltipOf} from "./terms.js";
import {visible} from "./text.js";

/** The rows that a folded table shows. */
const FOLDED_ROWS = 10;

/**
 * Replaces the rows of a table's body. A column of the class "optional" is hidden while all its cells are "". A table that
 * is followed by a button of the class "unfold" shows only its first rows until that button is pressed.
 *
 * @param rows arrays of cells in column order: a string, {text, note, href, sign}, {lags} for a sparkline, or {command} with an optional text.
 *     The note is shown in small print after the text; a sign, one of those in page.css, makes the text a badge
 * @param data for each row, its data attributes. A row with a "key" keeps its element when the order changes
 */
export function fillTable(table, rows, data = []) {
    const body = table.tBodies[0];
    const focused = document.activeElement;
    const unused = new Map([...body.rows].map((row) => [row.dataset.key, row]));
    const elements = rows.map((cells, i) => {
        const attributes = {key: `${i}`, ...data[i]};
        const row = unused.get(attributes.key) ?? emptyRow(table);
        unused.delete(attributes.key);
        Object.assign(row.dataset, attributes);
        cells.forEach((cell, j) => fillCell(row.cells[j], cell));
        return row;
    });
    unused.forEach((row) => row.remove());
    elements.forEach((row, i) => {
        if (body.rows[i] !== row) {
            body.insertBefore(row, body.rows[i] ?? null);
        }
    });
    if (document.activeElement !== focused) {
        focused.focus({preventScroll: true}); // moving a row loses the focus
    }
    table.hidden = rows.length === 0;
    for (const title of table.tHead.querySelectorAll(".optional")) {
        title.hidden = rows.every((cells) => cells[title.cellIndex] === "");
        elements.forEach((row) => row.cells[title.cellIndex].hidden = title.hidden);
    }
    if (table.nextElementSibling?.matches(".unfold")) {
        fold(elements, table.nextElementSibling);
    }
}

function fold(rows, button) {
    const unfolded = button.ariaExpanded === "true";
    rows.forEach((row, i) => row.hidden = !unfolded && i >= FOLDED_ROWS);
    button.hidden = rows.length <= FOLDED_ROWS;
    setText(button, unfolded ? "Show fewer" : `Show ${number(rows.length - FOLDED_ROWS)} more`);
    button.onclick = () => {
        button.ariaExpanded = `${!unfolded}`;
        fold(rows, button);
        if (unfolded) {
            button.scrollIntoView({block: "nearest"});
        }
    };
}

function emptyRow(table) {
    const row = document.createElement("tr");
    for (const title of table.tHead.rows[0].cells) {
        const cell = row.insertCell();
        cell.className = title.className;
        cell.dataset.title = title.textContent;
    }
    return row;
}

function fillCell(element, cell) {
    const shown = JSON.stringify(cell);
    if (element.shown === shown) {
        return;
    }
    element.shown = shown;
    if (cell.lags !== undefined) {
        element.replaceChildren(sparkline(cell.lags));
    } else if (cell.command !== undefined) {
        element.replaceChildren(visible(cell.text ?? ""), command(cell.command));
    } else {
        fillText(element, typeof cell === "string" ? {text: cell} : cell);
    }
}

function fillText(element, {text, note = "", href = "", sign = ""}) {
    // Keep the link in the DOM: removing it, even briefly, loses the focus.
    const said = href === "" ? document.createTextNode(visible(text)) : link(element.querySelector("a"), text, href);
    [...element.childNodes].filter((node) => node !== said).forEach((node) => node.remove());
    if (sign !== "") {
        const badge = element.appendChild(document.createElement("span"));
        badge.className = "badge";
        badge.dataset.sign = sign;
        badge.append(said);
        setTooltip(badge, text);
    } else if (said.parentNode !== element && text !== "") {
        element.append(said);
    }
    if (note !== "") {
        const small = document.createElement("small");
        setText(small, note);
        element.append(" ", small);
    }
}

/**
 * Makes a list hold these steps and nothing else.
 *
 * @param steps {text, command}; the command is optional
 */
export function fillSteps(list, steps) {
    keepChildren(list, steps.length, () => {
        const item = document.createElement("li");
        item.append(document.createElement("p"), document.createElement("div"));
        return item;
    });
    steps.forEach(({text, command}, i) => {
        setText(list.children[i].firstElementChild, text);
        fillCommand(list.children[i].lastElementChild, command);
    });
}

/** Makes an element hold a command, or nothing if that is undefined. */
export function fillCommand(element, command) {
    fillCell(element, command === undefined ? "" : {command});
}

/** Fills an element of the class "badge". */
export function setBadge(badge, {text, sign}) {
    badge.dataset.sign = sign;
    setText(badge, text);
    setTooltip(badge, text);
}

/** Gives an element the explanation of the term that its text begins with, if there is one. */
export function setTooltip(element, text) {
    const tooltip = tooltipOf(text);
    if (tooltip === "") {
        element.removeAttribute("title");
    } else {
        element.title = tooltip;
    }
}

/**
 * Makes an element hold these links and nothing else.
 *
 * @param links {text, href, current, sign}; the current one is where the reader is
 */
export function fillLinks(element, links) {
    keepChildren(element, links.length, () => document.createElement("a"));
    links.forEach(({text, href, current = false, sign = ""}, i) => {
        link(element.children[i], text, href);
        element.children[i].ariaCurrent = current ? "true" : null;
        if (sign === "") {
            delete element.children[i].dataset.sign;
        } else {
            element.children[i].dataset.sign = sign;
        }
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
    const shown = visible(text);
    if (element.textContent !== shown) {
        element.textContent = shown;
    }
}
