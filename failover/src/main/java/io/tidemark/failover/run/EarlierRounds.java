package io.tidemark.failover.run;

import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.failover.cluster.LocalCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What earlier rounds have left in the table, and what nodes took before the first. Nobody commits to those positions any more, so none of them may ever change,
 * and no history of a later round would tell.
 */
final class EarlierRounds {

    private final List<Left> rounds = new ArrayList<>();

    /** Null until somebody asks. */
    private @Nullable ProcessFootprint footprint;

    /** A round's positions, with an offset for each. */
    private record Left(List<PositionKey> keys, List<Optional<Long>> offsets) {}

    /** What the nodes took before the first injury. Taken anew for each, it would grow with what is never given back. */
    ProcessFootprint footprint(LocalCluster cluster) throws IOException {
        if (footprint == null) {
            footprint = ProcessFootprint.of(cluster);
        }
        return footprint;
    }

    /** Requires that all of them are as they were, and takes those of a round that has just ended. */
    void join(Round round) throws TidemarkException {
        try (TidemarkClient client = round.cluster().client()) {
            for (Left left : rounds) {
                List<Optional<Long>> now = client.fetchAll(left.keys()).offsets();
                for (int i = 0; i < now.size(); i++) {
                    Optional<Long> before = left.offsets().get(i);
                    round.require(
                            now.get(i).equals(before),
                            "%s of an earlier round has %s, and had %s"
                                    .formatted(left.keys().get(i), now.get(i), before));
                }
            }
            List<PositionKey> keys = round.load().positions();
            rounds.add(new Left(keys, client.fetchAll(keys).offsets()));
        }
    }
}
