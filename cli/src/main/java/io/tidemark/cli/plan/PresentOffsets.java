package io.tidemark.cli.plan;

import io.tidemark.cli.output.Progress;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.GroupDescription;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.client.reset.Resets;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.NodeStatusBody;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reads the cluster's current offsets for a plan. Large reads are split into parts and show progress. */
public final class PresentOffsets {

    private static final Comparator<GroupPosition> ORDER = Comparator.comparing(
                    (GroupPosition position) -> position.key().row())
            .thenComparing(position -> position.key().queueId());

    /** Up to this many groups are read one by one, which needs no permission for other groups. */
    static final int GROUPS_MAX = 100;

    private final TidemarkClient client;
    private final Terminal terminal;

    public PresentOffsets(TidemarkClient client, Terminal terminal) {
        this.client = client;
        this.terminal = terminal;
    }

    /** Returns the moves from the current offsets to these positions. */
    public List<PlannedMove> movesTo(List<Position> wanted) throws TidemarkException {
        return fromPresent(
                wanted.stream().map(position -> PlannedMove.to(position, null)).toList());
    }

    /** Returns the same moves, starting from the current offsets. */
    public List<PlannedMove> fromPresent(List<PlannedMove> wanted) throws TidemarkException {
        try (Progress progress = new Progress(terminal, "reading", wanted.size())) {
            return new Resets(client).fromPresent(wanted, progress::advance);
        }
    }

    /** Passes those of these positions that exist to a consumer, in no defined order. */
    public void find(List<PositionKey> keys, Consumer<GroupPosition> found) throws TidemarkException {
        Set<PositionKey> wanted = new HashSet<>(keys);
        Consumer<GroupPosition> taker = position -> {
            if (wanted.remove(position.key())) {
                found.accept(position);
            }
        };
        Set<String> groups = keys.stream().map(key -> RowKey.group(key.row())).collect(Collectors.toSet());
        if (groups.size() > GROUPS_MAX) {
            client.forEachPosition(taker);
            return;
        }
        for (String group : groups) {
            client.describeGroup(group).positions().forEach(taker);
        }
    }

    /** Returns the id of the cluster that has the offsets. */
    public String clusterId() throws TidemarkException {
        return client.clusterStatus().nodes().stream()
                .flatMap(node -> node.status().stream())
                .map(NodeStatusBody::clusterId)
                .filter(id -> !id.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Returns the selected positions, ordered by topic, group, broker and queue. */
    public List<GroupPosition> chosen(PositionChoice choice) throws TidemarkException {
        List<GroupPosition> found = new ArrayList<>();
        forEach(choice, found::add);
        found.sort(ORDER);
        return found;
    }

    /**
     * Passes the selected positions to a consumer, in no defined order. Reads one group, or scans the table once.
     *
     * @return a revision; the positions reflect every commit up to it
     */
    public long forEach(PositionChoice choice, Consumer<GroupPosition> taker) throws TidemarkException {
        if (choice.group().isPresent()) {
            GroupDescription group = client.describeGroup(choice.group().get());
            choice.of(group.positions()).forEach(taker);
            return group.revision();
        }
        long total =
                client.clusterStatus().leader().map(NodeStatusBody::positions).orElse(0L);
        try (Progress progress = new Progress(terminal, "reading", total)) {
            return client.forEachPosition(position -> {
                if (choice.matches(position.key())) {
                    taker.accept(position);
                }
                progress.advance(1);
            });
        }
    }
}
