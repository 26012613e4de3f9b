/**
 * What is remembered of a group's positions while the page looks at them: when each last moved, and whether backwards. The store
 * knows that only of each topic. Knows no document and no clock.
 */

/** Six times as long as RocketMQ's consumers take from one commit to the next. */
export const STILL_MILLIS = 30_000;

/** More than from one look to the next over a slow line. While the page is hidden nobody looks, nor knows when something moved. */
const UNWATCHED_MILLIS = 80_000;

export class Movement {

    /** By broker, topic and queue. */
    #seen = new Map();

    /** By broker and topic: since when some position of it has been moving. */
    #movingSince = new Map();

    /**
     * Takes note of positions as they are now.
     *
     * @param positions as /api/v1/groups/NAME tells them
     * @param now milliseconds since 1970
     * @param nodeTime the same by the node's clock
     * @returns the same, each with
     *     moved: whether it was seen to move;
     *     stillMillis: since it did, or else at least since its topic did or it was first seen;
     *     silentMillis: since somebody committed to its topic, or 0 when the node does not know;
     *     backBy: by how much it moved backwards when it last did, or 0;
     *     state: "held" by a reset, "moving", "stalled" while others of its topic go on, "still" with its whole topic, or
     *     "watching" until there was time to know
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
        // A topic that has just woken up says nothing of its other queues.
        return now - topicSince < STILL_MILLIS ? "watching" : "stalled";
    }
}

/**
 * How long ago a position's topic moved or was committed, and so at least every queue of it.
 *
 * @param millis since 1970 by the nodes' clocks; 0 when the node does not know, and then 0 is returned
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
