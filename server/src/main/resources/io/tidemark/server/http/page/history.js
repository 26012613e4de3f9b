/** Turns events into operations. Does not use the DOM. */

/** Identifies a position within its group. */
export function keyOf({broker, topic, queueId}) {
    return `${broker}/${topic}/${queueId}`;
}

/**
 * Joins the parts of an event that spans pages or groups, and the batches of one command.
 *
 * @param events newest first
 * @returns operations, newest first. Each is its newest event with the changes, groups and positions of all its events,
 *     with the revision of its oldest event, and with undoneBy: the revision of the latest undo of it, or 0
 */
export function operationsOf(events) {
    const latestUndos = new Map(events.toReversed().map(({undoes, revision}) => [undoes, revision]));
    const operationKey = ({operation, revision, kind, account}) => operation === 0 ? `${revision}` : `${operation} ${kind} ${account}`;
    return [...Map.groupBy(events, operationKey).values()].map((parts) => ({
        ...parts[0],
        oldestRevision: parts.at(-1).revision,
        changes: parts.flatMap(({changes}) => changes),
        groups: [...new Set(parts.map(({group}) => group))].filter((group) => group !== ""),
        positions: [...new Map(parts.map(({revision, positions}) => [revision, positions])).values()].reduce((a, b) => a + b),
        undoneBy: Math.max(...parts.map(({revision}) => latestUndos.get(revision) ?? 0)),
    }));
}
