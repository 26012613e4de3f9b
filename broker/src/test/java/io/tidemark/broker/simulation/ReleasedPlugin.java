package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.Tidemark;
import io.tidemark.broker.wire.Write;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A model of what a plug-in without lineages leaves in a master's table, in its store and in Tidemark. Its own decisions are
 * not under test; see {@link Exemption#OLDER_RELEASE}.
 */
final class ReleasedPlugin {
    static final String RECORD = "The Tidemark plug-in compares this file's time with that of lock.\n";

    private static final Position MARK = new Position("TIDEMARK_MARK", "CID_RMQ_SYS_TIDEMARK", 0);

    private final SimulatedBroker broker;
    private final Tidemark tidemark;
    private final Environment environment;
    private final long session;
    private final long loadedMark;
    private boolean merged;
    private long sequence;

    ReleasedPlugin(SimulatedBroker broker, Tidemark tidemark, Environment environment, boolean ranWithoutPlugin) {
        this.broker = broker;
        this.tidemark = tidemark;
        this.environment = environment;
        this.session = 1 + (environment.random() >>> 2);
        this.loadedMark = ranWithoutPlugin ? Long.MAX_VALUE : mark();
    }

    private long mark() {
        return Objects.requireNonNullElse(Tables.get(broker.tables.own, MARK), 0L);
    }

    /** Advances the mark, and sends the whole table if Tidemark is reachable. Returns whether it was. */
    boolean run(long epoch) {
        boolean servedOwnOffsets = sequence++ > 0;
        Tables.put(broker.tables.own, MARK, Math.max(environment.wallMillis(), mark() + 1));
        try {
            MasterClaim claim = tidemark.describeClaim();
            if (claim.session != session) {
                tidemark.claim(claim.token, epoch, broker.address(), session, false);
                claim = tidemark.describeClaim();
            }
            RowPage stored = tidemark.list("");
            if (!merged
                    && !servedOwnOffsets
                    && claim.mark >= loadedMark
                    && claim.logPosition <= broker.log().end()) {
                stored.rows.forEach(this::load);
            }
            merged = true;
            Tables.put(broker.tables.own, new Position(MARK.topic(), MARK.group(), 1), 1);
            broker.store.flushed = broker.store.readable;
            long end = broker.log().end();
            tidemark.write(new Write(claim.token, sequence, stored.revision, end, mark(), 0, "", rows(stored), false));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void load(Row row) {
        for (int i = 0; i < row.size(); i++) {
            broker.commit(row.key(), row.queueId(i), row.offset(i));
        }
    }

    private List<Row> rows(RowPage stored) {
        Set<String> names = new TreeSet<>(broker.tables.own.keySet());
        stored.rows.forEach(row -> names.add(row.key()));
        return names.stream()
                .filter(RowNames::isReplicated)
                .map(name -> {
                    SortedMap<Integer, Long> offsets = new TreeMap<>(broker.tables.own.getOrDefault(name, Map.of()));
                    int[] queueIds = offsets.keySet().stream()
                            .mapToInt(Integer::intValue)
                            .toArray();
                    return new Row(
                            name,
                            true,
                            queueIds,
                            offsets.values().stream().mapToLong(Long::longValue).toArray());
                })
                .toList();
    }
}
