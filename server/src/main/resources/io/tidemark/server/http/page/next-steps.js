/** What to do about a group. The node words the steps. Does not use the DOM. */

import {authorOf, undoOf} from "./events.js";
import {dayAndTime} from "./words.js";
import {shell} from "./text.js";

export const MQADMIN_HINT = "Run mqadmin in RocketMQ's directory, with NAMESRV_ADDR set.";

/** Returns a step of /api/v1/lag/NAME as {text, command}. */
export function shownStep({text, command}) {
    return {text, command: command.length === 0 ? undefined : commandLine(command)};
}

/** Turns the unquoted words of a node's command into a line for a shell. */
export function commandLine(words) {
    const line = words.map((word) => shell`${word}`).join(" ");
    // The page does not know the name servers. The shell stops with a message if the variable is not set.
    return words[0] === "mqadmin" ? `sh bin/${line} -n "\${NAMESRV_ADDR:?}"` : line;
}

/** Returns the step for a deleted group, given the event that deleted it. */
export function stepsAfterDeletion(event) {
    const {text, note} = authorOf(event);
    const by = [event.account === "" ? "" : ` by ${text}`, note === "" ? "" : ` ${note}`].join("");
    const why = event.reason === "" ? "" : ` Reason: “${event.reason}”.`;
    const {command} = undoOf(event);
    const restore = command === undefined ? "" : " To restore its offsets:";
    return [{text: `It was deleted on ${dayAndTime(event.timeMillis)}${by}.${why}${restore}`, command}];
}
