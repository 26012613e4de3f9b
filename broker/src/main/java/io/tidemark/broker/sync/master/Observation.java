package io.tidemark.broker.sync.master;

import io.tidemark.broker.sync.decision.Decision;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.forecast.Repeats;
import io.tidemark.broker.sync.lineage.DelayOffsets;
import io.tidemark.broker.sync.table.StoredOffsets;
import io.tidemark.broker.sync.table.TableCopy;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.wire.Row;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Counts the messages that a new master repeats only because it observes. */
final class Observation {
    private final Evidence evidence;
    private final DelayOffsets delays;
    private long consumed;

    /**
     * @param baseline the broker's table when it became master
     * @param late whether the full mode would have stopped waiting for Tidemark by now
     */
    Observation(Context context, StoredOffsets stored, Evidence evidence, TableCopy baseline, boolean late) {
        this.evidence = evidence;
        this.delays = late ? DelayOffsets.NONE : evidence.delaysToTake();
        for (Row row : stored.rows.values()) {
            for (int i = 0; i < row.size(); i++) {
                int queueId = row.queueId(i);
                Long own = baseline.get(row.key(), queueId);
                boolean kept = late && !Objects.equals(own, context.ownOffset(row.key(), queueId));
                boolean takes =
                        !kept && !row.held(i) && evidence.decide(row.key()).takes(own, row.offset(i));
                Long taken = takes ? evidence.provenOffset(row.key(), queueId, row.offset(i), 0) : null;
                if (taken != null) {
                    consumed += Repeats.between(context.log, row.key(), queueId, own, taken);
                }
            }
        }
    }

    /**
     * @param facts see {@link Takeover#facts}
     * @param loaded the delay offsets that the broker loaded, or null if it does not deliver
     */
    String describe(String facts, @Nullable DelayOffsets loaded) {
        String event = facts.isEmpty() ? "" : facts + "avoided=0 outcome=observed ";
        if (evidence.log == Decision.Log.SAME && evidence.table == Decision.Table.REPLACED) {
            return "cannot tell what tidemarkMode=full would have saved, because the broker's offsets were replaced since it last"
                    + " saved them with the plug-in (" + event + evidence + ")";
        }
        long delayed = loaded == null ? 0 : delays.leadOver(loaded);
        return "tidemarkMode=full would have saved " + (consumed + delayed) + " repeated messages (" + event
                + "consumed=" + consumed + " delayed=" + delayed + " " + evidence + ")";
    }
}
