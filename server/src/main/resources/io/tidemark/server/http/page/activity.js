/** Computes rates and percentiles from two samples of /api/v1/activity. Does not use the DOM. */

/** Returns the positions written per second in the whole cluster, or null if the node restarted in between. */
export function commitsPerSecond(before, now) {
    const seconds = (now.timeMillis - before.timeMillis) / 1_000;
    const commits = now.changedPositions - before.changedPositions;
    return seconds > 0 && commits >= 0 ? commits / seconds : null;
}

/** Adds up the latency histograms of several nodes' samples. */
export function sumOf(samples) {
    const total = (countOf) => samples.reduce((sum, {commitSeconds: histogram}) => sum + countOf(histogram), 0);
    return {
        commitSeconds: {
            count: total(({count}) => count),
            buckets: samples[0].commitSeconds.buckets.map(({le}, i) => ({le, count: total(({buckets}) => buckets[i].count)})),
        },
    };
}

/**
 * Estimates a percentile of commit latency, in seconds, from the histogram buckets; null if there were no commits.
 *
 * @param part 0.99 for the 99th percentile
 */
export function commitSeconds(part, before, now) {
    const total = now.commitSeconds.count - before.commitSeconds.count;
    if (total <= 0) {
        return null;
    }
    let lower = {le: 0, count: 0};
    for (const [i, bucket] of now.commitSeconds.buckets.entries()) {
        const upper = {le: bucket.le, count: bucket.count - before.commitSeconds.buckets[i].count};
        if (upper.count >= part * total) {
            const inside = (part * total - lower.count) / (upper.count - lower.count);
            return lower.le + inside * (upper.le - lower.le);
        }
        lower = upper;
    }
    return lower.le;
}
