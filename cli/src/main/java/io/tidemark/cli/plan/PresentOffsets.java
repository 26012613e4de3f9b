package io.tidemark.cli.plan;

import io.tidemark.cli.output.Progress;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.GroupDescription;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.NodeStatusBody;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** What a cluster holds at present, as far as a plan is about it. Large amounts are read in parts, and told while they are. */
public final class PresentOffsets {

    private static final Comparator<GroupPosition> ORDER = Comparator.comparing(
                    (GroupPosition position) -> position.key().row())
            .thenComparing(position -> position.key().queueId());

    /** Positions in one read: few enough that the answer comes in milliseconds. */
    private static final int READ_POSITIONS_MAX = 4_096;

    private final TidemarkClient client;
    private final Terminal terminal;

    public PresentOffsets(TidemarkClient client, Terminal terminal) {
        this.client = client;
        this.terminal = terminal;
    }

    /** How these positions would move. */
    public List<PlannedMove> movesTo(List<Position> wanted) throws TidemarkException {
        List<PlannedMove> moves = new ArrayList<>(wanted.size());
        try (Progress progress = new Progress(terminal, "reading", wanted.size())) {
            for (int from = 0; from < wanted.size(); from += READ_POSITIONS_MAX) {
                List<Position> part = wanted.subList(from, Math.min(wanted.size(), from + READ_POSITIONS_MAX));
                moves.addAll(movesOfPart(part));
                progress.advance(part.size());
            }
        }
        return moves;
    }

    /** How a few positions would move: at most as many as one read takes. */
    List<PlannedMove> movesOfPart(List<Position> wanted) throws TidemarkException {
        List<PositionKey> keys = wanted.stream().map(Position::key).toList();
        List<Optional<Long>> offsets = client.fetchAll(keys).offsets();
        return IntStream.range(0, wanted.size())
                .mapToObj(i -> PlannedMove.to(wanted.get(i), offsets.get(i).orElse(null)))
                .toList();
    }

    /** The positions that are chosen, in the order of topic, group, broker and queue. */
    public List<GroupPosition> chosen(PositionChoice choice) throws TidemarkException {
        List<GroupPosition> found = new ArrayList<>();
        forEach(choice, found::add);
        found.sort(ORDER);
        return found;
    }

    /**
     * Hands over the positions that are chosen, in any order: one group's, or those of the whole table, which is read once.
     *
     * @return a revision: whatever was acknowledged up to it is in what was handed over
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
