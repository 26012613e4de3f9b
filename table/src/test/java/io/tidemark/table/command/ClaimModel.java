package io.tidemark.table.command;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.table.BrokerRows;
import io.tidemark.table.BrokerWrite;
import io.tidemark.table.Claim;
import io.tidemark.table.Claimant;
import io.tidemark.table.StoredNotice;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The rules of {@link WriteBrokerOffsets} and the other commands of brokers, for one broker, on plain maps. Has no overflow. */
final class ClaimModel {

    record Value(long offset, boolean held) {}

    final String broker;
    final Map<PositionKey, Value> positions = new TreeMap<>();
    private final Map<PositionKey, Long> unseenPositions = new TreeMap<>();
    private final Map<String, Long> unseenRows = new TreeMap<>();
    private @Nullable Claimant claimant;
    private Claim.Progress progress = Claim.Progress.NONE;
    private String lineage = "";
    private @Nullable StoredNotice notice;
    private boolean observing;
    private long activeMillis;
    long token;
    long sequence;

    ClaimModel(String broker) {
        this.broker = broker;
    }

    Optional<Claim> claim() {
        int unseen = unseenPositions.size() + unseenRows.size();
        return Optional.ofNullable(claimant)
                .map(owner -> new Claim(
                        broker, token, owner, sequence, activeMillis, progress, unseen, 0, lineage, notice, observing));
    }

    /** Returns false if the command is fenced, like the other methods with a result. */
    boolean claim(ClaimBroker command, long revision) {
        if (claimant != null && claimant.session() == command.claimant().session()) {
            return true;
        }
        if (command.previousToken() != token
                || (claimant != null && command.claimant().epoch() < claimant.epoch())) {
            return false;
        }
        claimant = command.claimant();
        token = revision;
        sequence = 0;
        activeMillis = command.timeMillis();
        return true;
    }

    void note(StoredNotice latest) {
        if (claimant != null) {
            notice = latest;
        }
    }

    /** The lineage stays for the next claim. */
    void forget() {
        notice = null;
        observing = false;
        claimant = null;
        token = 0;
        sequence = 0;
        progress = Claim.Progress.NONE;
        unseenPositions.clear();
        unseenRows.clear();
    }

    boolean write(BrokerWrite write, long timeMillis, long revision) {
        if (claimant == null || write.token() != token || write.sequence() <= sequence) {
            return false;
        }
        sequence = write.sequence();
        activeMillis = timeMillis;
        boolean behind = write.seen() >= revision;
        progress = write.hasMark() && !behind
                ? new Claim.Progress(write.mark(), claimant.epoch(), write.logPosition(), write.skipped())
                : new Claim.Progress(
                        progress.mark(),
                        progress.markEpoch(),
                        Math.max(progress.logPosition(), write.logPosition()),
                        progress.skipped());
        observing = write.observing();
        if (!behind || write.lineage().isEmpty()) {
            lineage = write.lineage();
        }
        if (behind) {
            return true;
        }
        unseenPositions.values().removeIf(changed -> changed <= write.seen());
        unseenRows.values().removeIf(changed -> changed <= write.seen());
        BrokerRows rows = write.rows();
        for (int r = 0; r < rows.rows(); r++) {
            String row = rows.key(r);
            boolean anyUnseen =
                    unseenPositions.keySet().stream().anyMatch(key -> key.row().equals(row));
            if (unseenRows.containsKey(row) || (rows.replaces(r) && anyUnseen)) {
                continue;
            }
            if (rows.replaces(r)) {
                positions.keySet().removeIf(key -> key.row().equals(row));
            }
            for (int at = rows.start(r); at < rows.end(r); at++) {
                PositionKey key = new PositionKey(row, rows.queueId(at));
                if (!unseenPositions.containsKey(key)) {
                    positions.put(key, new Value(rows.offset(at), false));
                }
            }
        }
        return true;
    }

    boolean advance(AdvanceBrokerOffsets command, long revision) {
        if (claimant == null || command.token() != token || command.sequence() != sequence) {
            return false;
        }
        BrokerRows rows = command.rows();
        for (int r = 0; r < rows.rows(); r++) {
            if (unseenRows.containsKey(rows.key(r))) {
                continue;
            }
            for (int at = rows.start(r); at < rows.end(r); at++) {
                PositionKey key = new PositionKey(rows.key(r), rows.queueId(at));
                Value before = positions.get(key);
                if (before == null || (!before.held() && before.offset() < rows.offset(at))) {
                    set(key, new Value(rows.offset(at), false), revision);
                }
            }
        }
        return true;
    }

    void set(PositionKey key, Value value, long revision) {
        positions.put(key, value);
        if (claimant != null) {
            unseenPositions.put(key, revision);
        }
    }

    void release(PositionKey key) {
        positions.computeIfPresent(key, (same, value) -> new Value(value.offset(), false));
    }

    void delete(String row, long revision) {
        if (!row(row).isEmpty()) {
            replace(row, Map.of(), revision);
        }
    }

    void copy(String source, String destination, long revision) {
        if (!row(source).isEmpty()) {
            replace(destination, row(source), revision);
        }
    }

    private void replace(String row, Map<Integer, Value> content, long revision) {
        positions.keySet().removeIf(key -> key.row().equals(row));
        content.forEach(
                (queueId, value) -> positions.put(new PositionKey(row, queueId), new Value(value.offset(), false)));
        if (claimant != null) {
            unseenPositions.keySet().removeIf(key -> key.row().equals(row));
            unseenRows.put(row, revision);
        }
    }

    Map<Integer, Value> row(String row) {
        Map<Integer, Value> content = new TreeMap<>();
        positions.forEach((key, value) -> {
            if (key.row().equals(row)) {
                content.put(key.queueId(), value);
            }
        });
        return content;
    }

    /** Returns what a watch reports, by row key; the key of a replacing row is followed by " replace". */
    Map<String, Map<Integer, Value>> changes(long since) {
        Map<String, Map<Integer, Value>> changes = new TreeMap<>();
        unseenRows.forEach((row, revision) -> {
            if (revision > since) {
                changes.put(row + " replace", row(row));
            }
        });
        unseenPositions.forEach((key, revision) -> {
            if (revision > since && !changes.containsKey(key.row() + " replace")) {
                changes.computeIfAbsent(key.row(), row -> new TreeMap<>())
                        .put(key.queueId(), Objects.requireNonNull(positions.get(key)));
            }
        });
        return changes;
    }
}
