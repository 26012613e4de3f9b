package io.tidemark.advice;

import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.verdict.Stake;
import io.tidemark.core.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a site's brokers, what to fix, and what Tidemark gains. A node serves it as JSON, and the page and the command line print it.
 *
 * @param timeMillis the nodes' time
 * @param brokers worst first, like {@code fixes}
 * @param mostAtStake the name of the broker that gains most; "" without figures
 * @param leftOut the warning that views of groups and plans of changes need if some brokers have no plug-in; or ""
 * @param method what the figures leave out
 * @param skipped the sentence that leads the report while a skip is open; or ""
 * @param skips the open ones first; empty unless the failovers were read
 */
public record SiteReport(
        long timeMillis,
        String headline,
        String conclusion,
        List<BrokerSummary> brokers,
        List<Fix> fixes,
        String mostAtStake,
        List<Group> topGroups,
        Failovers failovers,
        String leftOut,
        String method,
        List<Loss> losses,
        String skipped,
        List<Skip> skips,
        List<LegendEntry> legend) {
    /** How a broker gets the plug-in. */
    public static final String BEGIN =
            "Run your site's brokers/install on the broker's host, and restart the broker. Without a site, copy the tidemark-broker jar into its lib/ directory, and write tidemarkServers=HOST:PORT,... and tidemarkMode=observe to its conf/tidemark/BROKER_NAME.conf.";

    private static final int GROUPS_MAX = 10;

    /** One group's share of a broker's repeats without Tidemark, if its consumers restart. */
    public record Group(String group, String broker, long mean, long peak) {}

    /**
     * The promotions and restarts in the history.
     *
     * @param rows newest first
     * @param note their totals, and what is missing
     * @param leftOut whether the history could not be read
     */
    public record Failovers(List<BrokerEvent> rows, String note, boolean leftOut) {
        public static final Failovers UNREAD = new Failovers(List.of(), "", false);

        public static Failovers of(List<BrokerEvent.Source> events, boolean complete) {
            List<BrokerEvent> rows = BrokerEvent.join(events).stream()
                    .filter(row -> row.failover() != null)
                    .toList();
            String totals = rows.isEmpty() ? "No failover or restart is recorded." : BrokerEvent.totals(rows);
            return new Failovers(
                    rows,
                    (totals + (complete ? "" : " The history is incomplete, so some may be missing.")).strip(),
                    false);
        }

        public static Failovers unreadable(String why) {
            return new Failovers(List.of(), "The failovers are left out: " + Words.sentence(why), true);
        }
    }

    /** Computes the report without the offsets of skipped messages. */
    public static SiteReport of(long timeMillis, List<BrokerFacts> facts, List<String> retired, Failovers failovers) {
        return of(timeMillis, facts, retired, failovers, SkipHistory.NONE);
    }

    /**
     * Computes the report.
     *
     * @param retired the brokers that have no plug-in on purpose
     */
    public static SiteReport of(
            long timeMillis, List<BrokerFacts> facts, List<String> retired, Failovers failovers, SkipHistory history) {
        List<BrokerSummary> brokers = new ArrayList<>();
        List<Fix> fixes = new ArrayList<>();
        List<Group> groups = new ArrayList<>();
        for (BrokerFacts broker : facts) {
            List<Fix> own = Fix.of(broker);
            fixes.addAll(own);
            brokers.add(BrokerSummary.of(broker, own.size()));
            Stake stake = broker.check().stake();
            if (stake != null) {
                stake.groups()
                        .forEach(group -> groups.add(new Group(
                                group.group(), broker.check().verdict().broker(), group.mean(), group.peak())));
            }
        }
        brokers.sort(Comparator.comparing(BrokerSummary::state).thenComparingLong(broker -> -gain(broker)));
        fixes.sort(Comparator.comparing(Fix::urgency));
        Optional<BrokerSummary> most = brokers.stream()
                .filter(broker -> broker.restarted() != null)
                .max(Comparator.comparingLong(SiteReport::gain));
        boolean isPilot = facts.stream()
                .map(BrokerFacts::check)
                .anyMatch(check -> check.verdict().observing() || BrokerState.of(check) == BrokerState.OBSERVING);
        List<Loss> losses = Loss.of(facts.stream().map(ReplicaSet::of).toList());
        List<Skip> skips = history.skips(timeMillis, facts, failovers);
        Conclusion conclusion = new Conclusion(brokers, most, fixes, losses, failovers);
        return new SiteReport(
                timeMillis,
                headline(brokers, true),
                isPilot ? conclusion.ofPilot(facts) : conclusion.ofFullMode(),
                brokers,
                fixes,
                most.map(BrokerSummary::broker).orElse(""),
                groups.stream()
                        .sorted(Comparator.comparingLong(group -> -group.mean()))
                        .limit(GROUPS_MAX)
                        .toList(),
                failovers,
                leftOut(brokers, retired),
                LegendEntry.NOT_COUNTED,
                losses,
                Skip.headline(skips),
                skips,
                LegendEntry.LEGEND);
    }

    static long gain(BrokerSummary broker) {
        return broker.restarted() == null ? -1 : broker.restarted().meanGain();
    }

    /** @param isCapitalized whether the first word gets a capital letter, unless it is a broker's name */
    static String headline(List<BrokerSummary> brokers, boolean isCapitalized) {
        boolean beginsWithUnknown =
                brokers.stream().allMatch(each -> each.state().compareTo(BrokerState.UNKNOWN) >= 0);
        return brokers.stream()
                .collect(Collectors.groupingBy(BrokerSummary::state, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> same.get(0).state() == BrokerState.UNKNOWN
                        ? (isCapitalized && beginsWithUnknown ? "The" : "the") + " state of "
                                + (same.size() == 1 ? same.get(0).broker() : Words.count(same.size(), "broker"))
                                + " is unknown"
                        : (same.size() == 1
                                        ? same.get(0).broker() + " is "
                                        : Words.count(same.size(), "broker") + " are ")
                                + same.get(0).state().word().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
    }

    private static String leftOut(List<BrokerSummary> brokers, List<String> retired) {
        List<String> names = Stream.concat(
                        brokers.stream()
                                .filter(broker -> broker.state() == BrokerState.NOT_COVERED)
                                .map(BrokerSummary::broker),
                        retired.stream())
                .sorted()
                .toList();
        return names.isEmpty()
                ? ""
                : Words.some(names) + (names.size() == 1 ? " has" : " have")
                        + " no plug-in. If a group also reads there, Tidemark neither shows that lag nor changes those offsets; use mqadmin for them.";
    }

    record Body(SiteReport report) {
        Body {
            Objects.requireNonNull(report, "report");
        }
    }

    record LeftOutBody(LeftOut report) {
        LeftOutBody {
            Objects.requireNonNull(report, "report");
        }
    }

    record LeftOut(String leftOut) {}

    /** Reads only {@link #leftOut}, which spares a short command the set-up of all other decoders. */
    public static String decodeLeftOut(byte[] body) {
        return JsonBody.decode(body, LeftOutBody.class, "not a report on the brokers")
                .report()
                .leftOut();
    }

    /** Reads the report in a response to {@code CHECK_BROKERS}. */
    public static SiteReport decode(byte[] body) {
        return JsonBody.decode(body, Body.class, "not a report on the brokers").report();
    }
}
