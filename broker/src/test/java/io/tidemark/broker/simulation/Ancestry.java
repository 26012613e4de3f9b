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

    /** The same, or the time at which a slave followed a master with it. */
    int relatedAt;

    /** The logical time at which a master last could load Tidemark's offsets into the table. */
    int loadedAt;

    /** The role in which a broker last could change the table, and when. */
    @Nullable
    Duty writer;

    long writtenMillis;

    /** Whether a slave has brought the table from another era or fork, without a copy. */
    boolean adopted;

    /**
     * By position, the last move that is later than this table by cause and effect. Tidemark had it while this table's broker ran as a
     * slave in contact with it. Either the table lacks the row, or a consumer has passed all earlier offsets meanwhile.
     */
    final Map<Position, Move> laterCommits = new HashMap<>();

    /** By position, the last move that a master had to have in this table. No later fault excuses its loss. */
    final Map<Position, Move> included = new HashMap<>();

    void written(Duty by, long millis) {
        writer = by;
        writtenMillis = millis;
    }

    /** Records that a master must have merged the table, and taken these moves into it. */
    void merged(int newEra, int at, Map<Position, Move> taken) {
        era = newEra;
        mergedAt = at;
        relatedAt = at;
        adopted = false;
        laterCommits.clear();
        included.putAll(taken);
        // The broker's own progress is in other files.
        included.keySet().removeIf(Position::isOwn);
    }

    Ancestry copy() {
        Ancestry copy = new Ancestry();
        copy.era = era;
        copy.mergedAt = mergedAt;
        copy.relatedAt = relatedAt;
        copy.loadedAt = loadedAt;
        copy.writer = writer;
        copy.writtenMillis = writtenMillis;
        copy.adopted = adopted;
        copy.laterCommits.putAll(laterCommits);
        copy.included.putAll(included);
        return copy;
    }
}
