package io.tidemark.failover.run;

import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The positions that earlier rounds left in the table, and the nodes' footprint before the first round. No client commits to
 * those positions again, so they must never change, and no later history would notice if they did.
 */
final class EarlierRounds {

    private final List<Left> rounds = new ArrayList<>();

    /** Null until it is first needed. */
    private @Nullable ProcessFootprint footprint;

    /** A round's positions, with an offset for each. */
    private record Left(List<PositionKey> keys, List<Optional<Long>> offsets) {}

    /** Returns the footprint before the first fault. A new baseline for each round would hide leaks. */
    ProcessFootprint footprint(LocalCluster cluster) throws IOException {
        if (footprint == null) {
            footprint = ProcessFootprint.of(cluster);
        }
        return footprint;
    }

    /** Requires that all earlier positions are unchanged, and adds those of the round that has just ended. */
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
