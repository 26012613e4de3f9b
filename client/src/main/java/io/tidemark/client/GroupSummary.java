package io.tidemark.client;

import java.time.Instant;
import java.util.Optional;

/**
 * A group that has positions, with totals over all brokers.
 *
 * @param topics the number of topics in which it has positions
 * @param positions the number of positions
 * @param brokers the number of brokers on which it has positions
 * @param lastMove when one of its offsets last changed, by the leader's clock; empty if that was before the queried
 *     node loaded its table
 * @param lastCommit when one of its offsets was last committed or reset, even to the same value; empty like
 *     {@code lastMove}
 */
public record GroupSummary(
        String group,
        int topics,
        long positions,
        int brokers,
        Optional<Instant> lastMove,
        Optional<Instant> lastCommit) {}
