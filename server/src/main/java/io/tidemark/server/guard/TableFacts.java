package io.tidemark.server.guard;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.OffsetRow;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** What the table has of a change's groups. Before a scan has added any row, every position counts as new. */
final class TableFacts {

    /** The brokers on which each group of a target has offsets, apart from those of its retries. */
    private final Map<String, Set<String>> brokersByGroup = new HashMap<>();

    /** The rows of any broker that have the topic and group of a target, by {@code topic@group} and then by broker. */
    private final Map<String, Map<String, OffsetRow>> rows = new HashMap<>();

    TableFacts(List<OperatorChange.Target> targets) {
        targets.forEach(target ->
                brokersByGroup.computeIfAbsent(RowKey.group(target.key().row()), group -> new HashSet<>()));
        targets.forEach(
                target -> rows.computeIfAbsent(RowKey.topicAtGroup(target.key().row()), name -> new HashMap<>()));
    }

    void add(String row, OffsetRow offsets) {
        Set<String> brokers = brokersByGroup.get(RowKey.group(row));
        if (brokers == null) {
            return;
        }
        String broker = RowKey.broker(row);
        if (!RowKey.isOfRetries(row)) {
            brokers.add(broker);
        }
        Map<String, OffsetRow> byBroker = rows.get(RowKey.topicAtGroup(row));
        if (byBroker != null) {
            byBroker.put(broker, offsets);
        }
    }

    /** Whether a row's group has offsets on the row's broker, in any topic. */
    boolean hasGroupOnBrokerOf(String row) {
        return brokersOf(RowKey.group(row)).contains(RowKey.broker(row));
    }

    Set<String> brokersOf(String group) {
        return brokersByGroup.getOrDefault(group, Set.of());
    }

    /** Returns the brokers on which a row's group has offsets in the row's topic, in order. */
    Set<String> brokersLike(String row) {
        return new TreeSet<>(like(row).keySet());
    }

    boolean has(PositionKey key) {
        return find(key).isPresent();
    }

    /** Returns a position's offset if a consumer has committed it, and -1 if the position is held or missing. */
    long committed(PositionKey key) {
        OffsetRow offsets = like(key.row()).get(RowKey.broker(key.row()));
        return offsets == null
                ? -1
                : find(key).filter(i -> !offsets.held(i)).map(offsets::offset).orElse(-1L);
    }

    private Optional<Integer> find(PositionKey key) {
        OffsetRow offsets = like(key.row()).get(RowKey.broker(key.row()));
        return IntStream.range(0, offsets == null ? 0 : offsets.size())
                .filter(i -> offsets != null && offsets.queueId(i) == key.queueId())
                .boxed()
                .findFirst();
    }

    private Map<String, OffsetRow> like(String row) {
        return rows.getOrDefault(RowKey.topicAtGroup(row), Map.of());
    }
}
