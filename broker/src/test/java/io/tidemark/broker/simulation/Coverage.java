package io.tidemark.broker.simulation;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Counts how much of a run the oracle has checked. Not thread-safe. */
final class Coverage {
    /** The number of times that a consumer has started on a queue. */
    long starts;

    /** The starts without any exemption from the second promise. */
    long protectedStarts;

    /** The starts at which the second promise has demanded more than the twin gave. */
    long startsAheadOfTwin;
    /** The starts on a broker that had forecast protection. */
    long pledgedStarts;

    private final Map<Exemption, Long> exemptions = new EnumMap<>(Exemption.class);

    void count(Exemption exemption) {
        exemptions.merge(exemption, 1L, Long::sum);
    }

    void add(Coverage other) {
        starts += other.starts;
        pledgedStarts += other.pledgedStarts;
        protectedStarts += other.protectedStarts;
        startsAheadOfTwin += other.startsAheadOfTwin;
        other.exemptions.forEach((exemption, count) -> exemptions.merge(exemption, count, Long::sum));
    }

    double protectedPercent() {
        return 100.0 * protectedStarts / starts;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "protection was required at %.1f %% of %d consumer starts, and the twin fell short of it at %d%n"
                        + "%d starts followed a forecast of protection%nexemptions:%n",
                protectedPercent(),
                starts,
                startsAheadOfTwin,
                pledgedStarts));
        for (Exemption exemption : Exemption.values()) {
            text.append("  promise %d  %-26s %9d%n"
                    .formatted(exemption.promise, exemption, exemptions.getOrDefault(exemption, 0L)));
        }
        return text.toString();
    }
}
