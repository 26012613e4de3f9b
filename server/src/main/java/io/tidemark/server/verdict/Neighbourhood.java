package io.tidemark.server.verdict;

import io.tidemark.advice.verdict.Verdicts;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.RejectedClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The brokers that members have found in their RocketMQ clusters, by the names that clients see. Times are from a monotonic
 * clock. Not thread-safe.
 */
final class Neighbourhood {
    /*
     * Each member asks each of its name servers for the brokers of its RocketMQ cluster every 15 s, and its reports name them, in turns if
     * there are many. For two minutes after that, a node lists such a broker with the kind not-covered, unless it has a claim or a
     * reporting member. It counts as observing while only observers name it. After RETIRE_MEMBERS for it, retiredBrokers has its name, in
     * a list with commas. Each member then adds it to its file tidemark.retired, and reports it as retired.
     */

    /** A member of a large cluster takes several reports to name all brokers. */
    private static final long KEPT_MILLIS = 120_000;

    private static final int BROKERS_MAX = 20_000;

    private final Map<String, Neighbour> brokers = new HashMap<>();

    private static final class Neighbour {
        long namedMillis;

        /** Until when it counts as named by a member that does not only observe. */
        long besideFullModeMillis;

        boolean isRetired;

        Neighbour(long nowMillis) {
            besideFullModeMillis = nowMillis;
        }
    }

    void add(MemberReport report, long nowMillis) {
        report.neighbours().forEach((name, isRetired) -> {
            if (brokers.size() < BROKERS_MAX || brokers.containsKey(name)) {
                Neighbour broker = brokers.computeIfAbsent(name, first -> new Neighbour(nowMillis));
                broker.namedMillis = nowMillis;
                broker.isRetired |= isRetired;
                if (!report.mode().equals("observe")) {
                    broker.besideFullModeMillis = nowMillis + KEPT_MILLIS;
                }
            }
        });
    }

    Set<String> names() {
        return Set.copyOf(brokers.keySet());
    }

    void retire(String name) {
        Neighbour broker = brokers.get(name);
        if (broker != null) {
            broker.isRetired = true;
        }
    }

    /** Returns those of a report's neighbours that its member should remember as retired. */
    List<String> newlyRetired(MemberReport report) {
        return report.neighbours().entrySet().stream()
                .filter(named -> !named.getValue())
                .map(Map.Entry::getKey)
                .filter(name -> brokers.containsKey(name) && brokers.get(name).isRetired)
                .toList();
    }

    void expire(long nowMillis) {
        brokers.values().removeIf(broker -> nowMillis - broker.namedMillis >= KEPT_MILLIS);
    }

    /** Returns the retired brokers that are not known to have the plug-in. */
    List<String> retired(Set<String> covered) {
        return brokers.entrySet().stream()
                .filter(broker -> broker.getValue().isRetired && !covered.contains(broker.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the checks of the brokers that are neither known to have the plug-in nor retired. */
    List<BrokerCheck> notCovered(Set<String> covered, List<RejectedClient> rejections, long nowMillis) {
        return brokers.entrySet().stream()
                .filter(broker -> !broker.getValue().isRetired && !covered.contains(broker.getKey()))
                .map(broker -> Verdicts.notCovered(
                        broker.getKey(), nowMillis >= broker.getValue().besideFullModeMillis, rejections))
                .map(verdict -> new BrokerCheck(verdict, List.of()))
                .toList();
    }
}
