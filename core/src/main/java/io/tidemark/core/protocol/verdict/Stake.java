package io.tidemark.core.protocol.verdict;

import java.util.List;

/**
 * The messages that one failover of a broker would have repeated, without Tidemark and with it, over a period that ends now.
 * At a single moment, the first figure is a point of a sawtooth: it grows until RocketMQ next saves or copies its offsets.
 *
 * @param periodMillis the time since the node's first figure for the broker, at most 7 days
 * @param groups those with the highest means without Tidemark, highest first; empty unless the account may read all groups
 */
public record Stake(
        long periodMillis, long meanWithout, long peakWithout, long meanWith, long peakWith, List<Group> groups) {
    public Stake {
        groups = List.copyOf(groups);
    }

    /** One group's share of the figures without Tidemark. */
    public record Group(String group, long mean, long peak) {}

    Stake withoutGroups() {
        return new Stake(periodMillis, meanWithout, peakWithout, meanWith, peakWith, List.of());
    }
}
