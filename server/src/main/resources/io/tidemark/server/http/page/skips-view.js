/** The messages that groups never received, each with its offsets and the command that delivers them. */

import {commandLine} from "./next-steps.js";
import {dayAndTime} from "./words.js";
import {fillSteps, keepChildren, setBadge, setText} from "./rows.js";

const STATES = {
    OPEN: {text: "Not delivered", sign: "failure"},
    DELIVERED: {text: "Delivered", sign: "still"},
    DISMISSED: {text: "Dismissed", sign: "still"},
    REPLAYED: {text: "Replayed", sign: "still"},
    EXPIRED: {text: "Expired", sign: "still"},
};

/**
 * Fills a panel of the class "skips", which is hidden without any.
 *
 * @param skips entries of the report's "skips"
 */
export function showSkips(panel, skips) {
    panel.hidden = skips.length === 0;
    const list = panel.querySelector("div");
    keepChildren(list, skips.length, () => document.getElementById("skip").content.firstElementChild.cloneNode(true));
    skips.forEach((skip, i) => {
        const item = list.children[i];
        setBadge(item.querySelector(".badge"), STATES[skip.state]);
        setText(item.querySelector("h3 span"), skip.headline);
        setText(item.querySelector(".ranges"), [dayAndTime(skip.timeMillis), ...skip.ranges.map(rangeText)].join(" · "));
        const command = skip.commands.length === 0 ? undefined : skip.commands.map(commandLine);
        fillSteps(item.querySelector("ul"), [...skip.advice.map((text) => ({text})), ...(command ? [{text: "", command}] : [])]);
    });
}

/** Offsets have no separators here, as in the commands. */
function rangeText({queueId, from, to}) {
    return `queue ${queueId}: ${from === to ? `offset ${from}` : `offsets ${from} to ${to}`}`;
}
