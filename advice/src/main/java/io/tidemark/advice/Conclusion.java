package io.tidemark.advice;

import io.tidemark.core.text.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The advice of a {@link SiteReport}. A risk that RocketMQ itself can remove is no reason to switch until it has cost messages.
 *
 * @param most the broker that gains most
 */
record Conclusion(
        List<BrokerSummary> brokers,
        Optional<BrokerSummary> most,
        List<Fix> fixes,
        List<Loss> losses,
        SiteReport.Failovers failovers) {

    private static final String SWITCH = "Switch to the full mode, with three Tidemark nodes: ";
    private static final Duration PILOT_MIN = Duration.ofHours(1);

    /** A site gains little if the mean is below this, and the peak below ten times as much. */
    private static final long LITTLE_MESSAGES = 10;

    /** The same for a broker without a slave, if its consumers restart. It repeats only after a crash, never in a planned handover. */
    private static final long LITTLE_MESSAGES_ALONE = 1_000;

    /** The causes that a drill or a restart brings. They do not change what the full mode would gain. */
    private static final Set<String> REPLICA_IS_DOWN = Set.of(
            "stopped", "vanished", "no-master", "silent-master", "starting", "connecting", "settling", "disconnected");

    String ofFullMode() {
        List<BrokerSummary> unready =
                brokers.stream().filter(broker -> !broker.state().isReady()).toList();
        if (brokers.isEmpty()) {
            return "No broker reports yet. " + SiteReport.BEGIN;
        } else if (!unready.isEmpty()) {
            return "The site is not fully protected: " + obstacle(unready);
        }
        return "Every broker is protected"
                + (losses.stream().anyMatch(Loss::prevented) && losses.stream().noneMatch(Loss::active)
                        ? ", which prevents losses and repeats"
                        : "")
                + most.map(broker -> ": " + gain(broker, "repeats")).orElse("") + "."
                + (losses.stream().anyMatch(Loss::active) ? " Messages can still be lost." + remedies(losses) : "")
                + fixes.stream()
                        .filter(fix -> fix.kind().equals(Fix.NO_SPARE))
                        .findFirst()
                        .map(fix -> " " + fix.problem())
                        .orElse("");
    }

    String ofPilot(List<BrokerFacts> facts) {
        List<BrokerSummary> unready =
                brokers.stream().filter(broker -> isFaulty(broker.state())).toList();
        if (facts.stream()
                .map(BrokerFacts::check)
                .anyMatch(check -> isFaulty(BrokerState.of(check))
                        && !REPLICA_IS_DOWN.contains(check.verdict().kind()))) {
            return "Do not switch yet: " + obstacle(unready);
        }
        return advice() + (unready.isEmpty() ? "" : " At the moment, " + obstacle(unready));
    }

    private static boolean isFaulty(BrokerState state) {
        return !state.isReady() && state != BrokerState.NOT_COVERED;
    }

    /** Has one recommendation: the full mode, or else RocketMQ's own remedies. */
    private String advice() {
        String ways = prevention(losses);
        long periodMillis =
                brokers.stream().mapToLong(BrokerSummary::periodMillis).max().orElse(0);
        String period = "only " + Words.duration(periodMillis);
        if (failovers.rows().stream().anyMatch(this::canSkipAgain)) {
            return SWITCH + "without it, consumers of this site skip messages in a failover.";
        } else if (most.isEmpty() || periodMillis < PILOT_MIN.toMillis()) {
            return "It is too early to conclude: the figures cover " + period + ", and need at least an hour."
                    + (ways.isEmpty() ? "" : " Whatever they show, the full mode " + ways) + remedies(losses);
        }
        boolean isBrief = periodMillis < Duration.ofDays(1).toMillis();
        String repeats = gain(most.get(), "would repeat") + (isBrief ? ", going by " + period : "") + ".";
        if (!ways.isEmpty()) {
            return SWITCH + "it " + ways + " Also, " + repeats;
        } else if (!brokers.stream().allMatch(Conclusion::gainsLittle)) {
            return SWITCH + repeats;
        } else if (isBrief) {
            return "Do not switch yet: the figures show little gain, but cover " + period
                    + " and may miss your busiest hour." + remedies(losses);
        }
        return "This site gains little from the full mode: " + repeats
                + (losses.stream().anyMatch(loss -> loss.kind().equals(Loss.UNKNOWN))
                        ? " That leaves out the losses that are not known."
                        : "")
                + remedies(losses);
    }

    /** Returns what only the full mode does about the losses, as the end of a sentence; or "". */
    static String prevention(List<Loss> losses) {
        long ways = losses.stream()
                .filter(loss -> loss.prevented() && !loss.hasRemedy())
                .map(Loss::kind)
                .distinct()
                .count();
        return ways == 0 ? "" : "prevents " + Words.count(ways, "way") + " to lose messages that no setting removes.";
    }

    /** Whether a failover had skips, and its broker's settings are not known to have removed that risk since. */
    private boolean canSkipAgain(BrokerEvent row) {
        return row.failover() != null
                && row.failover().skips() > 0
                && losses.stream()
                        .filter(loss -> loss.brokers().contains(row.broker()))
                        .anyMatch(loss ->
                                loss.kind().equals(Loss.SKIPS) || loss.kind().equals(Loss.UNKNOWN));
    }

    /** Returns the sentences on the present risks that RocketMQ itself can remove, or "". */
    static String remedies(List<Loss> losses) {
        List<Loss> removable = losses.stream()
                .filter(loss -> loss.active() && loss.hasRemedy())
                .toList();
        if (removable.isEmpty()) {
            return "";
        }
        List<String> remedies = removable.stream().map(Loss::remedy).distinct().toList();
        long ways = removable.stream().map(Loss::kind).distinct().count();
        return " RocketMQ alone can prevent " + Words.count(ways, "way") + " of losing messages, at a cost. "
                + (remedies.size() == 1 ? remedies.get(0) : "Each loss names its remedy.");
    }

    private static boolean gainsLittle(BrokerSummary broker) {
        boolean isAlone = broker.members().size() == 1 && broker.running() != null;
        return isLittle(broker.running(), false) && isLittle(broker.restarted(), isAlone);
    }

    private static boolean isLittle(@Nullable Repeats repeats, boolean isAlone) {
        return repeats == null || isLittle(repeats.meanGain(), repeats.peakWithout() - repeats.peakWith(), isAlone);
    }

    /** Whether it gains little to avoid these repeats. */
    static boolean isLittle(long mean, long peak, boolean isAlone) {
        long messages = isAlone ? LITTLE_MESSAGES_ALONE : LITTLE_MESSAGES;
        return mean < messages && peak < 10 * messages;
    }

    private static String obstacle(List<BrokerSummary> unready) {
        return SiteReport.headline(unready, false) + ", so begin with the first thing to fix.";
    }

    private static String gain(BrokerSummary broker, String verb) {
        return "a failure of " + broker.broker() + "'s master " + verb + " about "
                + Words.count(SiteReport.gain(broker), "fewer message") + " if all consumers restart"
                + peak(broker.restarted())
                + (broker.running() == null
                        ? ""
                        : ", and " + Words.number(broker.running().meanGain()) + " fewer if they keep running");
    }

    /** Names the peak if only that makes the gain more than little. */
    private static String peak(@Nullable Repeats repeats) {
        return repeats == null || repeats.meanGain() >= LITTLE_MESSAGES || isLittle(repeats, false)
                ? ""
                : " (" + Words.number(repeats.peakWithout() - repeats.peakWith()) + " fewer at the peak)";
    }
}
