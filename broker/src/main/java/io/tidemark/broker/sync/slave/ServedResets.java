package io.tidemark.broker.sync.slave;

import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.lineage.ToolResets;
import io.tidemark.broker.sync.table.Commits;
import io.tidemark.broker.sync.table.EarlyRequests;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.sync.term.Standby;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.Tidemark;
import io.tidemark.broker.wire.Write;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The held resets, and those of admin tools, that a slave serves while its master is down. Once a consumer has taken one, the slave releases the hold, so that the next
 * master does not apply the reset again. Thread-safe, by the lock of the {@link Standby}.
 */
final class ServedResets implements EarlyRequests.Slave {
    private final Standby standby;
    private final Commits commits;

    /** By row name and queue id. */
    private final Map<String, Map<Integer, Offer>> offers = new HashMap<>();

    /** A reset's offset that a query has got. */
    private static final class Offer {
        final long offset;
        final Lineage lineage;
        boolean isTaken;

        Offer(long offset, Lineage lineage) {
            this.offset = offset;
            this.lineage = lineage;
        }
    }

    ServedResets(Standby standby, Commits commits) {
        this.standby = standby;
        this.commits = commits;
    }

    /** Reports that a query gets the offset of a held reset. Its sender may be a tool that only reads. */
    void offer(String row, int queueId, long offset, Lineage lineage) {
        synchronized (standby) {
            Map<Integer, Offer> ofRow = offers.computeIfAbsent(row, first -> new HashMap<>());
            Offer offer = new Offer(offset, lineage);
            Offer earlier = ofRow.put(queueId, offer);
            offer.isTaken = earlier != null && earlier.isTaken && earlier.offset == offset;
        }
    }

    @Override
    public boolean isHeld(String row, int queueId) {
        synchronized (standby) {
            StoredState state = standby.state();
            return state != null && waits(state.rows.get(row), queueId, ToolResets.in(state.claim.lineage));
        }
    }

    private static boolean waits(@Nullable Row stored, int queueId, ToolResets ofTools) {
        return Rows.isHeld(stored, queueId) || ofTools.waitingIn(stored).containsKey(queueId);
    }

    @Override
    public void started(String row, int queueId, long offset) {
        synchronized (standby) {
            Offer offer = offers.getOrDefault(row, Collections.emptyMap()).get(queueId);
            if (offer == null || offer.offset != offset) {
                return;
            }
            offer.isTaken = true;
            standby.witness.servedReset(row, queueId, offer.lineage);
        }
        // The consumer's first commit can take 5 s, and the master may be back by then.
        commits.add(row, queueId, null);
    }

    /** Forgets all offers, because a master has written. It may have reset their positions again. */
    void clear() {
        synchronized (standby) {
            offers.clear();
        }
    }

    /**
     * Releases the resets that consumers have taken in these rows, and returns the claim after that write, or null if none was needed. The write is the master's next one,
     * and changes no offset. It is thus fenced if the master has returned, and leaves alone a reset that no master has received.
     */
    @Nullable
    MasterClaim release(Tidemark tidemark, MasterClaim claim, Set<String> names) throws IOException {
        ToolResets listed = ToolResets.in(claim.lineage);
        ToolResets remaining = listed;
        List<Row> rows = new ArrayList<>();
        for (String name : names) {
            SortedMap<Integer, Long> taken = taken(name);
            if (!taken.isEmpty()) {
                Row stored = tidemark.row(name).rows.stream().findFirst().orElse(null);
                taken.entrySet()
                        .removeIf(reset -> !waits(stored, reset.getKey(), listed)
                                || !Objects.equals(Rows.offset(stored, reset.getKey()), reset.getValue()));
                SortedMap<Integer, Long> ofTools = listed.waitingIn(stored);
                remaining = ofTools.keySet().removeAll(taken.keySet()) ? remaining.with(name, ofTools) : remaining;
            }
            if (!taken.isEmpty()) {
                rows.add(Rows.of(name, false, taken));
            }
        }
        if (rows.isEmpty()) {
            return null;
        }
        List<Row> request = Rows.firstRequest(rows);
        String lineage = remaining.writeInto(claim.lineage);
        tidemark.write(new Write(claim.token, claim.sequence + 1, 0, claim.logPosition, 0, 0, lineage, request, false));
        synchronized (standby) {
            request.forEach(row -> offers.getOrDefault(row.key(), Collections.emptyMap())
                    .keySet()
                    .removeAll(Rows.positions(row).keySet()));
        }
        return claim.with(lineage, claim.logPosition).afterWrite();
    }

    /** Drops the commits of positions at which a tool's reset still waits. Tidemark itself ignores only those of held positions. */
    static void dropOverToolResets(Tidemark tidemark, MasterClaim claim, Map<String, SortedMap<Integer, Long>> commits)
            throws IOException {
        ToolResets listed = ToolResets.in(claim.lineage);
        for (Map.Entry<String, SortedMap<Integer, Long>> row : commits.entrySet()) {
            if (listed.mayHave(row.getKey())) {
                tidemark.row(row.getKey())
                        .rows
                        .forEach(stored -> row.getValue()
                                .keySet()
                                .removeAll(listed.waitingIn(stored).keySet()));
            }
        }
        commits.values().removeIf(Map::isEmpty);
    }

    private SortedMap<Integer, Long> taken(String row) {
        SortedMap<Integer, Long> taken = new TreeMap<>();
        synchronized (standby) {
            offers.getOrDefault(row, Collections.emptyMap()).forEach((queueId, offer) -> {
                if (offer.isTaken) {
                    taken.put(queueId, offer.offset);
                }
            });
        }
        return taken;
    }
}
