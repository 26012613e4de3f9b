/** The legend below every view. It explains the terms that are on the screen, because a phone shows no tooltips. */

import {keepChildren, setText, setTooltip} from "./rows.js";
import {manualHref} from "./address.js";
import {TERMS} from "./terms.js";

/** Gives the tables' headings their tooltips. */
export function explainHeadings() {
    document.querySelectorAll("th").forEach((heading) => setTooltip(heading, heading.textContent));
}

export function showLegend() {
    const texts = [...document.querySelectorAll("#verdict, .view:not([hidden], #manual)")].map(({innerText}) => innerText).join("\n");
    const terms = TERMS.filter(({pattern}) => pattern.test(texts));
    const list = document.querySelector("#legend dl");
    keepChildren(list, terms.length, () => document.getElementById("term").content.firstElementChild.cloneNode(true));
    terms.forEach(({name, meaning, manual}, i) => {
        const link = list.children[i].querySelector("a");
        setText(link, name);
        setText(list.children[i].querySelector("dd"), meaning);
        if (manual === "") {
            link.removeAttribute("href");
        } else {
            link.href = manualHref(...manual.split("#"));
        }
    });
    document.getElementById("legend").hidden = terms.length === 0 || !document.getElementById("manual").hidden;
}
