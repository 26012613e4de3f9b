package io.tidemark.broker.sync.forecast;

import io.tidemark.broker.sync.decision.Comparison;
import io.tidemark.broker.sync.decision.Decision;
import io.tidemark.broker.sync.decision.Difference;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Witness;
import io.tidemark.broker.sync.lineage.DelayOffsets;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.wire.Diagnosis;
import io.tidemark.broker.wire.Forecast;
import io.tidemark.broker.wire.RepeatCount;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.Texts;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A promotion or restart that changes nothing, and yields a {@link Forecast}. Used once, by one thread. */
public final class Rehearsal {
    private final Broker broker;
    private final MessageLog log;
    private final List<String> skippedGroups;

    private @Nullable Risk risk;
    private String cause = "";
    private String remedy = "";
    private long behindMillis = Forecast.NO_FIGURE;
    private boolean hasCompared;
    private final RepeatCount count = new RepeatCount();

    public Rehearsal(Broker broker, List<String> skippedGroups) {
        this.skippedGroups = skippedGroups;
        this.broker = broker;
        this.log = broker.log();
    }

    public void add(Risk found) {
        add(found, "");
    }

    public void add(Risk found, String details) {
        record(found, found.cause, details, found.remedy);
    }

    /** Records that the plug-in's requests fail, with the remedy for that failure. */
    public void addFailure(Diagnosis diagnosis, String details) {
        String why = diagnosis == Diagnosis.OTHER ? "" : ", because " + diagnosis.cause;
        record(Risk.UNREACHABLE, Risk.UNREACHABLE.cause + why, details, diagnosis.remedy);
    }

    /** The first risk counts, because it usually causes the others. */
    private void record(Risk found, String itsCause, String details, String itsRemedy) {
        if (risk == null) {
            risk = found;
            cause = itsCause + (details.isEmpty() ? "." : " (" + details + ").");
            remedy = itsRemedy;
        }
    }

    public void setBehindMillis(long millis) {
        behindMillis = millis;
    }

    /** Records the risks that concern the whole table. */
    public void judge(Evidence evidence) {
        if (evidence.claim.lineage.isEmpty()) {
            add(evidence.claim.mark == 0 ? Risk.NO_LINEAGE : Risk.OLD_FORMAT);
        } else if (!evidence.isComplete() || !evidence.isTrusted()) {
            // A new slave has no log to compare yet.
            add(evidence.log == Evidence.Log.OTHER && log.end() == 0 ? Risk.LAGGING : Risk.of(evidence));
        } else if (!evidence.uncopied.isEmpty()) {
            add(Risk.UNCOPIED, Collections.min(evidence.uncopied));
        }
    }

    /** Decides each position of the rows that the evidence describes. */
    public void compare(Evidence evidence, Witness witness, BrokerOffsets.Lookup table, Collection<Row> stored) {
        judge(evidence);
        hasCompared = true;
        long saved = broker.files().savedDeliveries();
        long delayed = saved < 0 ? 0 : Math.max(0, evidence.lineage.delays.leadOver(DelayOffsets.NONE) - saved);
        count.addOwn(broker.deliveries(delayed), risk != null);
        Comparison comparison = new Comparison(evidence, witness);
        for (Row row : stored) {
            boolean isStorable = !skippedGroups.contains(RowNames.group(row.key()));
            for (int i = 0; i < row.size(); i++) {
                Long own = table.get(row.key(), row.queueId(i));
                if (own != null && own == row.offset(i)) {
                    continue;
                }
                boolean isDeclined = row.held(i)
                        ? !comparison.acceptsChanges(row)
                        : Decision.of(comparison.facts(row.key(), row.queueId(i), own, row.offset(i), false)).difference
                                == Difference.DOUBT;
                long repeats = log.repeats(RowNames.topic(row.key()), row.queueId(i), own, row.offset(i));
                boolean isLeftOut = !isStorable || evidence.uncopied.contains(row.key());
                count(row, row.held(i) ? 0 : repeats, isLeftOut || isDeclined);
                if (!isLeftOut && isDeclined && (own != null || repeats > 0)) {
                    add(Risk.of(evidence));
                }
            }
        }
    }

    /** Counts what a slave's own services would write again. Jars before 0.5.0 publish no cursors for them. */
    public void countOwnWrites(Evidence evidence) {
        count.addOwn(broker.ownRepeats(), risk != null || evidence.lineage.cursors.isEmpty());
    }

    /** Counts the progress from a compared row to a later one that the log does not prove, as far as the log has its messages. */
    public void countUnproven(BrokerOffsets.Lookup table, @Nullable Row compared, Row later) {
        String topic = RowNames.topic(later.key());
        for (int i = 0; i < later.size(); i++) {
            int queueId = later.queueId(i);
            long end = log.clamp(topic, queueId, later.offset(i), Long.MAX_VALUE);
            long repeats = Math.min(
                    log.repeats(topic, queueId, table.get(later.key(), queueId), end),
                    log.repeats(topic, queueId, Rows.offset(compared, queueId), end));
            count(later, repeats, true);
        }
    }

    private void count(Row row, long repeats, boolean alsoWith) {
        String group = RowNames.group(row.key());
        count.add(group, broker.pops(group), repeats, alsoWith);
    }

    public Forecast forecast(Role role, long token) {
        return new Forecast(
                risk == null ? Forecast.Outcome.PROTECTED : risk.outcome,
                risk == null ? "" : Texts.label(risk),
                cause,
                remedy,
                role.label(),
                token,
                behindMillis,
                hasCompared ? count : null,
                skippedGroups);
    }
}
