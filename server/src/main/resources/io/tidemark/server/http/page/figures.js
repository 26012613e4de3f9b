/** A row of large figures. */

import {keepChildren, setText} from "./rows.js";

/** @param figures {label, value, unit, note, sign, href}; the last four are optional */
export function fillFigures(row, figures) {
    keepChildren(row, figures.length, () => document.getElementById("figure").content.firstElementChild.cloneNode(true));
    figures.forEach(({label, value, unit = "", note = "", sign = "", href = ""}, i) => {
        const figure = row.children[i];
        Object.entries({label, value, unit, note}).forEach(([part, text]) => setText(figure.querySelector(`.${part}`), text));
        figure.querySelector(".label").dataset.sign = sign;
        if (href === "") {
            figure.removeAttribute("href");
        } else {
            figure.href = href;
        }
    });
}
