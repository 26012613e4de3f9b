/** Turns events and samples into operations and chart points. Does not use the DOM. */

/** Identifies a position within its group. */
export function keyOf({broker, topic, queueId}) {
    return `${broker}/${topic}/${queueId}`;
}

/**
 * Joins the parts of an event that spans pages or groups, and the batches of one command.
 *
 * @param events newest first
 * @returns operations, newest first. Each is its newest event with the changes, groups and positions of all its events,
 *     and with undoneBy: the revision of the latest undo of it, or 0
 */
export function operationsOf(events) {
    const latestUndos = new Map(events.toReversed().map(({undoes, revision}) => [undoes, revision]));
    const operationKey = ({operation, revision, kind, account}) => operation === 0 ? `${revision}` : `${operation} ${kind} ${account}`;
    return [...Map.groupBy(events, operationKey).values()].map((parts) => ({
        ...parts[0],
        changes: parts.flatMap(({changes}) => changes),
        groups: [...new Set(parts.map(({group}) => group))].filter((group) => group !== ""),
        positions: [...new Map(parts.map(({revision, positions}) => [revision, positions])).values()].reduce((a, b) => a + b),
        undoneBy: Math.max(...parts.map(({revision}) => latestUndos.get(revision) ?? 0)),
    }));
}

/**
 * Returns the sum of a group's offsets over time, as [time, sum] points. An event gives two points, so that it shows
 * as a step.
 *
 * @param from the time of the first point
 * @param stepMillis the time between samples while offsets move
 * @param start the group's offsets as of that time
 * @param samples later offsets, in any order; each is listed only if it moved
 * @param events the group's events, in any order
 */
export function offsetSums(from, stepMillis, start, samples, events) {
    const offsets = new Map();
    let sum = 0;
    const set = (position, offset) => {
        const value = Math.max(0, offset); // -1 means that the position does not exist
        sum += value - (offsets.get(keyOf(position)) ?? 0);
        offsets.set(keyOf(position), value);
    };
    start.forEach((sample) => set(sample, sample.offset));
    const points = start.length > 0 ? [[from, sum]] : [];
    const later = [...events, ...samples].filter(({timeMillis}) => timeMillis > from);
    const revisions = [...Map.groupBy(later, ({revision}) => revision)].sort(([a], [b]) => a - b);
    for (const [, items] of revisions) {
        const changes = items.flatMap((item) => item.changes ?? []);
        const sampled = items.filter((item) => item.changes === undefined);
        // Before the first sample, the positions outside an event are unknown.
        const known = points.length > 0;
        const time = items[0].timeMillis;
        if (known && time - points.at(-1)[0] > 2 * stepMillis) {
            points.push([time - stepMillis, sum]); // no sample, so the offsets did not move
        }
        changes.forEach((change) => set(change, change.before));
        if (known && changes.length > 0) {
            points.push([time, sum]);
        }
        changes.forEach((change) => set(change, change.after));
        sampled.forEach((sample) => set(sample, sample.offset));
        if (known || sampled.length > 0) {
            points.push([time, sum]);
        }
    }
    return points;
}
