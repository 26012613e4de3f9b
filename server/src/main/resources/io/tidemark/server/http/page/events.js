/** Loads history's events, and words them as table cells. Does not use the DOM. */

import {ask, askPages, LONG_TIMEOUT_MILLIS} from "./ask.js";
import {count, dayAndTime, label as capitalized, number, since, someOf} from "./words.js";
import {operationsOf} from "./history.js";

/** Bounds the changed positions that are loaded for a list of events. */
const PAGE_CHANGES = 2_000;
const PAGES_MAX = 5;

const OPERATIONS_MAX = 50;
const QUEUES_NAMED_MAX = 8;

const UNDOABLE = ["SET", "RESET", "IMPORT", "DELETE", "CLONE", "UNDO"];
const WHY_NO_UNDO = {BOOKMARK: "It changed no offset.", CLAIM: "It changed no offset.", REWIND: "Undoing it could skip messages."};

/** Returns the newest events of a history path. */
export function askEvents(path, fields, signal) {
    return askPages(path, {...fields, max: PAGE_CHANGES}, "events", PAGES_MAX, signal);
}

/** Adds the brokers' older events to a history that is cut short, so that one large import hides no failover. */
export async function withFailovers(history, fields, signal) {
    if (history.next === null || history.events.length === 0) {
        return history;
    }
    const cutRevision = history.events.at(-1).revision;
    const {events} = await ask("api/v1/history", {...fields, kind: "CLAIM", max: OPERATIONS_MAX}, signal, LONG_TIMEOUT_MILLIS);
    return {...history, cutRevision, events: [...history.events, ...events.filter(({revision}) => revision < cutRevision)]};
}

/**
 * Returns the operations to list, newest first, and a note on what the list lacks.
 *
 * @param history the result of askEvents
 * @param listAll the command that lists all events
 * @param nothing the note if there is no event
 */
export function operationsShown(history, listAll, nothing) {
    const all = operationsOf(history.events.filter(({title}) => title !== ""));
    const truncated = history.next !== null;
    const {cutRevision = history.events.at(-1)?.revision} = history;
    const operations = all.slice(0, OPERATIONS_MAX).map((operation) => ({...operation, partial: truncated && operation.oldestRevision === cutRevision}));
    const notes = history.complete ? [] : ["History is incomplete on this node, so events may be missing."];
    if (truncated || all.length > operations.length) {
        notes.push(`These are the newest events. For all of them, run: ${listAll}`);
    } else if (all.length === 0) {
        notes.push(nothing);
    }
    return {operations, note: notes.join(" ")};
}

/** Returns the cells Event, When, Who, Why and Undo. An operation's label, if it has one, comes first. */
export function eventCells(operation, nowMillis) {
    if (operation.row !== undefined) {
        const {kind, detail} = operation.row;
        return [{text: operation.title}, when(operation.timeMillis, nowMillis), kind === "forget" ? authorOf(operation) : "", detail, ""];
    }
    const {label, changes, partial, undoes, undoneBy} = operation;
    const undo = undoOf(operation);
    // An undo also reverts the positions of the groups that are not listed.
    const unlisted = partial || undo.command === undefined ? 0 : operation.positions - changes.length;
    const details = [
        operation.subject,
        partial ? `at least ${count(changes.length, "queue")}` : describe(changes),
        unlisted > 0 ? `also ${count(unlisted, "queue")} of other groups` : "",
        `revision ${operation.revision}`,
        undoneBy > 0 ? `undone by revision ${undoneBy}` : "",
    ];
    return [
        {
            text: `${label ? `${label}. ` : ""}${capitalized(operation.title)}${undoes > 0 ? ` of revision ${undoes}` : ""}`,
            note: details.filter((detail) => detail !== "").join("; "),
        },
        when(operation.timeMillis, nowMillis),
        authorOf(operation),
        operation.summary ?? (operation.reason || "–"),
        undo,
    ];
}

export function when(millis, nowMillis) {
    return {text: dayAndTime(millis), note: `${since(millis, nowMillis)} ago`};
}

export function authorOf({kind, account, address}) {
    return {
        text: account || (kind === "REWIND" ? "a consumer or broker" : "no account"),
        note: address === "" ? "" : `from ${address}`,
    };
}

/** Returns {command}, or {text} with the reason why the event cannot be undone. */
export function undoOf({kind, revision}) {
    return UNDOABLE.includes(kind) ? {command: `tidemark undo ${revision}`} : {text: WHY_NO_UNDO[kind] ?? "–"};
}

/** Summarizes changes: one in full, and several by their directions. */
function describe(changes) {
    if (changes.length === 1) {
        const [{topic, queueId, before, after}] = changes;
        const change = before < 0 || after < 0
            ? `${number(Math.max(before, after, 0))} ${directionOf(changes[0])}`
            : `${number(before)} → ${number(after)}`;
        return `${topic} queue ${queueId}: offset ${change}`;
    }
    const topics = [...new Set(changes.map(({topic}) => topic))];
    const where = changes.length > QUEUES_NAMED_MAX || topics.length > 1
        ? someOf(topics)
        : `${topics[0]} queues ${[...new Set(changes.map(({queueId}) => queueId))].join(", ")}`;
    return Object.entries(Object.groupBy(changes, directionOf)).map(([direction, some]) => {
        const distance = some.reduce((sum, {before, after}) => sum + Math.abs(after - before), 0);
        const total = direction === "back" || direction === "forward" ? ` by ${count(distance, "message")}` : "";
        return `${count(some.length, "offset")} ${total === "" ? "" : "moved "}${direction}${total}`;
    }).join(", ") + (changes.length > 0 ? ` in ${where}` : "");
}

function directionOf({before, after}) {
    if (before === after) {
        return "unchanged";
    }
    if (before < 0 || after < 0) {
        return before < 0 ? "created" : "deleted";
    }
    return after < before ? "back" : "forward";
}
