package io.tidemark.broker.simulation;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts how much of a run the oracle has checked. Not thread-safe.
 *
 * <p>A consumer's start is <i>at stake</i> if it precedes the {@link Finale}, and the stock twin repeats messages whose commit has had
 * the time to reach Tidemark. Only such a start shows whether the plug-in protects amid faults.
 */
final class Coverage {
    /** The number of times that a consumer has started on a queue. */
    long starts;

    /** The starts on a broker that had forecast protection. */
    long pledgedStarts;

    private long startsAtStake;

    /** The starts at stake without any exemption from the second promise. */
    private long requiredStarts;

    private final Map<Exemption, Long> exemptions = new EnumMap<>(Exemption.class);
    private final Map<Exemption, Long> exemptAtStake = new EnumMap<>(Exemption.class);

    /** The exempt starts at stake that the plug-in has protected nevertheless. A high share shows a wide exemption. */
    private final Map<Exemption, Long> protectedAnyway = new EnumMap<>(Exemption.class);

    void count(Exemption exemption) {
        exemptions.merge(exemption, 1L, Long::sum);
    }

    void countAtStake(@Nullable Exemption exemption, boolean isProtected) {
        startsAtStake++;
        if (exemption == null) {
            requiredStarts++;
        } else {
            exemptAtStake.merge(exemption, 1L, Long::sum);
            protectedAnyway.merge(exemption, isProtected ? 1L : 0L, Long::sum);
        }
    }

    void add(Coverage other) {
        starts += other.starts;
        pledgedStarts += other.pledgedStarts;
        startsAtStake += other.startsAtStake;
        requiredStarts += other.requiredStarts;
        add(exemptions, other.exemptions);
        add(exemptAtStake, other.exemptAtStake);
        add(protectedAnyway, other.protectedAnyway);
    }

    private static void add(Map<Exemption, Long> sums, Map<Exemption, Long> counts) {
        counts.forEach((exemption, count) -> sums.merge(exemption, count, Long::sum));
    }

    /** Returns the share of the starts at stake at which the oracle has required protection. */
    double requiredPercent() {
        return 100.0 * requiredStarts / startsAtStake;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "protection was required at %.1f %% of the %d starts amid faults at which stock repeats%n"
                        + "%d of all %d consumer starts followed a forecast of protection%n"
                        + "promise  exemption                       used  at stake  protected anyway%n",
                requiredPercent(),
                startsAtStake,
                pledgedStarts,
                starts));
        for (Exemption exemption : Exemption.values()) {
            text.append("%7d  %-26s %9d %9d %17d%n"
                    .formatted(
                            exemption.promise,
                            exemption,
                            exemptions.getOrDefault(exemption, 0L),
                            exemptAtStake.getOrDefault(exemption, 0L),
                            protectedAnyway.getOrDefault(exemption, 0L)));
        }
        return text.toString();
    }
}
