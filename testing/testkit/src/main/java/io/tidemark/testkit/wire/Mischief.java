package io.tidemark.testkit.wire;

import java.time.Duration;
import java.util.Random;

/** Chooses the faults for requests in transit, and counts them. Thread-safe. */
public final class Mischief {

    private static final int DELAYED_ONE_IN = 4;
    private static final int DELAY_MILLIS_MAX = 150;
    private static final int REPEATED_ONE_IN = 4;
    private static final int COPIES_MAX = 3;
    private static final int RESPONSE_LOST_ONE_IN = 60;

    /** A lost response stalls a client for seconds, whereas a client continues at once after a broken connection. */
    private static final int SILENT_ONE_IN = 8;

    /** Guarded by this, like the fields below. */
    private Random random = new Random(0);

    private boolean active;
    private long arrived;
    private long newestHandedOn;
    private int delayed;
    private int overtaken;
    private int repeated;
    private int repeatedElsewhere;
    private int responsesLost;
    private int missingResponses;

    /** What happens to a response. */
    enum ResponseFate {
        PASSED_ON,
        /** The client's connection stays open, but gets no response. */
        SWALLOWED,
        /** The client's connection ends instead. */
        CONNECTION_ENDED
    }

    /**
     * The faults for one request.
     *
     * @param copies how many times it reaches a node
     * @param elsewhere whether all copies but the first go to other nodes
     */
    record Fate(Duration delay, int copies, boolean elsewhere, ResponseFate response) {

        static final Fate ORDINARY = new Fate(Duration.ZERO, 1, false, ResponseFate.PASSED_ON);

        boolean isOrdinary() {
            return equals(ORDINARY);
        }
    }

    /** Starts to inject random faults from this seed, and resets the counts. */
    public synchronized void begin(long seed) {
        active = true;
        random = new Random(seed);
        delayed = 0;
        overtaken = 0;
        repeated = 0;
        repeatedElsewhere = 0;
        responsesLost = 0;
        missingResponses = 0;
    }

    /** Stops injecting faults into new requests. */
    public synchronized void end() {
        active = false;
    }

    /** Returns the number of requests that a later request, of any client, overtook. */
    public synchronized int overtaken() {
        return overtaken;
    }

    /** Requests that reached nodes more than once. */
    public synchronized int repeated() {
        return repeated;
    }

    /** Returns the number of responses that a node sent and its client never received. */
    public synchronized int responsesLost() {
        return responsesLost;
    }

    /** Returns the number of copies that got no response within the node's deadline. */
    public synchronized int missingResponses() {
        return missingResponses;
    }

    /** Describes all faults that were injected. */
    @Override
    public synchronized String toString() {
        return "%d requests delayed, %d overtaken, %d repeated, %d of them through another node, %d responses lost"
                .formatted(delayed, overtaken, repeated, repeatedElsewhere, responsesLost);
    }

    synchronized Fate next() {
        if (!active) {
            return Fate.ORDINARY;
        }
        Duration delay =
                oneIn(DELAYED_ONE_IN) ? Duration.ofMillis(1 + random.nextInt(DELAY_MILLIS_MAX)) : Duration.ZERO;
        int copies = oneIn(REPEATED_ONE_IN) ? 2 + random.nextInt(COPIES_MAX - 1) : 1;
        boolean elsewhere = copies > 1 && random.nextBoolean();
        ResponseFate response = ResponseFate.PASSED_ON;
        if (oneIn(RESPONSE_LOST_ONE_IN)) {
            response = oneIn(SILENT_ONE_IN) ? ResponseFate.SWALLOWED : ResponseFate.CONNECTION_ENDED;
        }
        delayed += delay.isZero() ? 0 : 1;
        repeated += copies > 1 ? 1 : 0;
        repeatedElsewhere += elsewhere ? 1 : 0;
        responsesLost += response == ResponseFate.PASSED_ON ? 0 : 1;
        return new Fate(delay, copies, elsewhere, response);
    }

    /** A request has come from its client; returns its number. */
    synchronized long arrives() {
        return ++arrived;
    }

    /** Records that a request is forwarded to its node. */
    synchronized void handedOn(long number) {
        overtaken += number < newestHandedOn ? 1 : 0;
        newestHandedOn = Math.max(newestHandedOn, number);
    }

    synchronized void countMissingResponse() {
        missingResponses++;
    }

    private boolean oneIn(int many) {
        return random.nextInt(many) == 0;
    }
}
