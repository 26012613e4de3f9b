package io.tidemark.broker.simulation;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the oracle knows about how a table relates to Tidemark's offsets. It is saved, copied and lost with the table. */
final class Ancestry {
    /** The era of a table that began empty, and that no master has published. */
    static final int BLANK = 0;

    /** The era of a table that was changed behind the plug-in's back. */
    static final int FOREIGN = -1;

    /** The era of a copy that a slave cannot tell from that of a master without the plug-in. */
    static final int UNCONFIRMED = -2;

    /** Tables of one era differ only by events that the plug-in could see. See {@link Protection}. */
    int era = BLANK;

    /** The logical time at which a master last merged the table, or -1 if it has had commits without ever being merged. */
    int mergedAt;

    /** The same, or the time at which a slave without copies followed a master with it. */
    int relatedAt;

    /** The role in which a broker last could change the table, and when. */
    @Nullable
    Duty writer;

    long writtenMillis;

    /** Whether a slave without copies has brought the table from another era or fork. */
    boolean adopted;

    /**
     * By position, the last commit that is later than this table by cause and effect. A consumer made it at a master while this table's
     * broker ran as a slave in contact with Tidemark, and it passed all earlier offsets.
     */
    final Map<Position, Move> laterCommits = new HashMap<>();

    void written(Duty by, long millis) {
        writer = by;
        writtenMillis = millis;
    }

    Ancestry copy() {
        Ancestry copy = new Ancestry();
        copy.era = era;
        copy.mergedAt = mergedAt;
        copy.relatedAt = relatedAt;
        copy.writer = writer;
        copy.writtenMillis = writtenMillis;
        copy.adopted = adopted;
        copy.laterCommits.putAll(laterCommits);
        return copy;
    }
}
