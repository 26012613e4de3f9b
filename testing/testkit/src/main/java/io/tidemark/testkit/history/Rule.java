package io.tidemark.testkit.history;

/** The rules that a history must satisfy, with their descriptions. */
public enum Rule {
    /** Rules of every checker. */
    FROM_NOWHERE("a read returns only what a client tried to commit to that position"),
    REFUSED_APPLIED("a commit that got a definite error is never read"),
    SEEN_BEFORE_BEGUN("no read that ended before a commit began returns what it commits"),

    /** Rules of {@link RevisionOrderChecker}. */
    REAL_TIME("an operation that began after another one had returned has no smaller revision, a commit a greater one"),
    NEWEST_WRITE("a read returns the newest acknowledged commit at or below its revision"),
    BEYOND_REVISION("a read returns nothing that was committed at a greater revision than its own"),
    READS_DISAGREE("reads between the same two changes of a position return the same"),
    TORN_BATCH("a batch is applied as a whole or not at all"),
    UNKNOWN_VANISHED("a commit of unknown outcome that was read stays until something newer is committed"),
    UNKNOWN_REAPPEARED("a commit of unknown outcome that was overwritten is not applied again"),

    /** Rules of {@link ZoneChecker}. */
    FORWARD_ZONES_OVERLAP("a position does not have two values at the same time"),
    BACKWARD_ZONE_INSIDE_FORWARD("a position that has one value all the time does not change meanwhile"),

    /** Rules of {@link MonotoneChecker}. */
    BELOW_ACKNOWLEDGED("no read that began after a commit was acknowledged returns less"),
    ABOVE_ATTEMPTED("no read returns more than the last commit that was tried"),

    /** The rule of {@link ReadYourWritesChecker}. */
    READ_YOUR_WRITES("a linearizable read sees the successful commits that were sent before it on its connection"),

    /** Rules of the checkers for claims. */
    SUPERSEDED_TOKEN("no write is accepted under a token that another claim has superseded"),
    OLD_SEQUENCE("no write is accepted unless its sequence number is above the claim's"),
    EPOCH_FELL("the epoch of a broker's claim never falls"),
    CLAIM_CHAIN("each claim replaces the claim whose token it names, and stays until it is replaced"),
    WRONGLY_FENCED("a write with the current token and a new sequence number is not fenced"),
    WRITE_LOST("a read returns the newest write or change that was applied at or below its revision"),

    /** Rules of the checkers for the watch. */
    CHANGE_MISSED("a watch returns every acknowledged change between its two revisions, or asks for a relist"),
    CHANGE_UNDONE("no write undoes a change that its sender had not seen"),
    MIRROR_DIFFERS("a mirror that is kept through the watch equals the table in the end");

    private final String says;

    Rule(String says) {
        this.says = says;
    }

    /** What must hold, as a sentence without its full stop. */
    public String says() {
        return says;
    }
}
