/**
 * Tracks when each of a group's positions last moved, and whether it moved backwards, while the page polls them. The
 * store records times only per topic. Uses neither the DOM nor a clock.
 */

/** Six times the commit interval of RocketMQ's consumers. */
export const STILL_MILLIS = 30_000;

/**
 * Longer than the polling interval on a slow connection. After a longer gap, as when the page was hidden, the time of a
 * move is unknown.
 */
const UNWATCHED_MILLIS = 80_000;

export class Movement {

    /** By broker, topic and queue. */
    #seen = new Map();

    /** By broker and topic: since when some position of it has been moving. */
    #movingSince = new Map();

    /**
     * Records the current offsets.
     *
     * @param positions from /api/v1/groups/NAME
     * @param now milliseconds since 1970
     * @param nodeTime the same by the node's clock
     * @returns the positions, each with
     *     moved: whether it was seen to move;
     *     stillMillis: time since it moved, or a lower bound from its topic's last move or its first sighting;
     *     silentMillis: time since the last commit to its topic, or 0 when the node does not know;
     *     backBy: the size of its last backward move, or 0;
     *     state: "held" by a reset, "moving", "stalled" while others in its topic move, "still" if its topic is idle, or
     *     "watching" until it has been observed for long enough
     */
    look(positions, now, nodeTime) {
        const looked = positions.map((position) => ({...position, ...this.#remember(position, now, nodeTime)}));
        const moving = new Set(looked.filter(isMoving).map(topicOf));
        this.#movingSince = new Map([...moving].map((topic) => [topic, this.#movingSince.get(topic) ?? now]));
        return looked.map((position) => ({...position, state: this.#stateOf(position, now)}));
    }

    #remember(position, now, nodeTime) {
        const key = JSON.stringify([position.broker, position.topic, position.queueId]);
        const before = this.#seen.get(key);
        const step = before === undefined ? 0 : position.offset - before.offset;
        const unknown = before === undefined || (step !== 0 && now - before.lookedAt > UNWATCHED_MILLIS);
        const seen = {
            offset: position.offset,
            lookedAt: now,
            moved: !unknown && (before.moved || step !== 0),
            stillSince: unknown ? now - since(position.movedMillis, nodeTime) : step === 0 ? before.stillSince : now,
            backBy: step < 0 ? -step : before?.backBy ?? 0,
        };
        this.#seen.set(key, seen);
        return {...seen, stillMillis: now - seen.stillSince, silentMillis: since(position.committedMillis, nodeTime)};
    }

    #stateOf(position, now) {
        if (position.held) {
            return "held";
        }
        if (position.stillMillis < STILL_MILLIS) {
            return position.moved ? "moving" : "watching";
        }
        const topicSince = this.#movingSince.get(topicOf(position));
        if (topicSince === undefined) {
            return "still";
        }
        // A topic that has only just started moving is no evidence that its other queues are stalled.
        return now - topicSince < STILL_MILLIS ? "watching" : "stalled";
    }
}

/**
 * Returns the time since a topic's last move or commit, which is a lower bound for each of its queues.
 *
 * @param millis epoch milliseconds by the nodes' clocks; 0 if unknown, in which case 0 is returned
 */
function since(millis, nodeTime) {
    return millis > 0 ? Math.max(0, nodeTime - millis) : 0;
}

function isMoving(position) {
    return position.moved && position.stillMillis < STILL_MILLIS;
}

function topicOf(position) {
    return JSON.stringify([position.broker, position.topic]);
}
