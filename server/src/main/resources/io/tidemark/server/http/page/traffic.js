/**
 * Derives a group's messages per second. "Out" is the growth of its offsets, and "in" is that plus the growth of its lag.
 * Does not use the DOM.
 */

import {keyOf} from "./history.js";

/** Consumers commit every 5 s, so a rate over less time would be mostly noise. */
const SPAN_MIN_MILLIS = 10_000;

/**
 * Returns the sum of a group's offsets over time, as [time, sum, number of positions] points.
 *
 * @param past start: the offsets as of the time "from"; samples: later offsets until loadedMillis, in any order, each
 *     listed only if it moved
 * @param stepMillis the time between samples while offsets move
 * @param events the group's events, in any order
 */
export function offsetSums({from, loadedMillis, start, samples}, stepMillis, events) {
    const offsets = new Map();
    const points = [];
    let sum = 0;
    const set = (position, offset) => {
        const key = keyOf(position);
        sum += Math.max(0, offset) - (offsets.get(key) ?? 0);
        if (offset < 0) {
            offsets.delete(key);
        } else {
            offsets.set(key, offset);
        }
    };
    let last = from;
    // Without a sample, the offsets did not move.
    const pauseUntil = (time) => {
        for (let at = last + stepMillis; offsets.size > 0 && at < time - stepMillis; at += stepMillis) {
            points.push([at, sum, offsets.size]);
        }
        last = time;
    };
    // These offsets give no point, because they were sampled at some time before "from".
    start.forEach((sample) => set(sample, sample.offset));
    const later = [...events, ...samples].filter(({timeMillis}) => timeMillis > from && timeMillis <= loadedMillis);
    for (const [, items] of [...Map.groupBy(later, ({revision}) => revision)].sort(([a], [b]) => a - b)) {
        pauseUntil(items[0].timeMillis);
        const sampled = items.filter((item) => item.changes === undefined);
        items.flatMap((item) => item.changes ?? []).forEach((change) => set(change, change.after));
        sampled.forEach((sample) => set(sample, sample.offset));
        if (sampled.length > 0) {
            points.push([last, sum, offsets.size]);
        }
    }
    pauseUntil(loadedMillis);
    return points;
}

/**
 * Returns [time, out, in] points in messages per second; null is unknown. No rate spans a jump of the offsets, or a
 * change in the number of positions, because neither is traffic.
 *
 * @param sums points as from offsetSums, in time order
 * @param lags [time, lag] points in time order; null is unknown
 * @param jumps the times of events that changed offsets
 * @param windowMillis the time over which a rate is averaged, if the points allow it
 */
export function messageRates(sums, lags, jumps, windowMillis) {
    const jumped = (from, to) => jumps.some((time) => time > from && time <= to);
    const lagAtSums = sums.map(([time]) => lagAt(time, lags, jumped));
    let first = 0;
    return sums.map(([time, sum, positions], i) => {
        const [timeBefore, sumBefore, positionsBefore] = sums[Math.max(0, i - 1)];
        if (sum < sumBefore || positions !== positionsBefore || jumped(timeBefore, time)) {
            first = i;
        }
        while (first < i && time - sums[first + 1][0] >= windowMillis) {
            first++;
        }
        const millis = time - sums[first][0];
        if (millis < SPAN_MIN_MILLIS) {
            return [time, null, null];
        }
        const consumed = sum - sums[first][1];
        const lagKnown = lagAtSums[i] !== null && lagAtSums[first] !== null;
        const produced = Math.max(0, consumed + lagAtSums[i] - lagAtSums[first]);
        return [time, 1_000 * consumed / millis, lagKnown ? 1_000 * produced / millis : null];
    });
}

/** Interpolates the lag at a time. Returns null if it is unknown. */
function lagAt(time, lags, jumped) {
    const next = lags.findIndex(([at]) => at >= time);
    if (lags[next]?.[0] === time) {
        return lags[next][1];
    }
    if (next <= 0) {
        return null;
    }
    const [[from, before], [to, after]] = lags.slice(next - 1, next + 1);
    return before === null || after === null || jumped(from, to) ? null : before + (after - before) * (time - from) / (to - from);
}
