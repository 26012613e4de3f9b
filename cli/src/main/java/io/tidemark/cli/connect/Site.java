package io.tidemark.cli.connect;

import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.RefusedException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.Rejection;
import io.tidemark.core.protocol.verdict.VerdictListBody;
import io.tidemark.core.report.BrokerEvent;
import io.tidemark.core.report.BrokerFacts;
import io.tidemark.core.report.SiteReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A node's verdicts, its report on them, and the brokers whose requests it rejects. */
public record Site(List<BrokerCheck> checks, SiteReport report, List<Rejection> rejections) {
    /** Reads both. A node before 0.6.0 serves no report, so it is then computed here. */
    public static Site read(TidemarkClient client, boolean withFailovers) throws TidemarkException {
        byte[] body = client.reportOnBrokers(withFailovers);
        List<BrokerCheck> checks = VerdictListBody.decode(body).brokers();
        return new Site(
                checks,
                SiteReport.decode(body)
                        .orElseGet(() -> reportOn(
                                checks, withFailovers ? failovers(client, checks) : SiteReport.Failovers.UNREAD)),
                Rejection.decode(body));
    }

    /** Returns the report, which is empty if the node is too old to have verdicts. */
    public static SiteReport readIfServed(TidemarkClient client) throws TidemarkException {
        try {
            return read(client, false).report();
        } catch (RefusedException olderNode) {
            return reportOn(List.of(), SiteReport.Failovers.UNREAD);
        }
    }

    /** Returns the warning about brokers without the plug-in, if there is one. A failed check must not prevent the command. */
    public static Optional<String> leftOut(TidemarkClient client) {
        try {
            return Optional.of(readIfServed(client).leftOut())
                    .filter(text -> !text.isEmpty())
                    .map("Warning: "::concat);
        } catch (TidemarkException e) {
            return Optional.of("Could not check for brokers without the plug-in: " + e.getMessage());
        }
    }

    private static SiteReport reportOn(List<BrokerCheck> checks, SiteReport.Failovers failovers) {
        return SiteReport.of(
                System.currentTimeMillis(),
                checks.stream().map(BrokerFacts::new).toList(),
                List.of(),
                failovers);
    }

    private static SiteReport.Failovers failovers(TidemarkClient client, List<BrokerCheck> checks) {
        List<BrokerEvent.Source> events = new ArrayList<>();
        boolean complete = true;
        try {
            for (BrokerCheck check : checks) {
                String broker = check.verdict().broker();
                HistoryResult<HistoryEvent> read = client.history().events(HistoryQuery.ofBroker(broker));
                read.items().forEach(event -> events.add(source(broker, event)));
                complete &= read.complete() && !read.truncated();
            }
        } catch (TidemarkException e) {
            return SiteReport.Failovers.unreadable(String.valueOf(e.getMessage()));
        }
        return SiteReport.Failovers.of(events, complete);
    }

    /** Converts a broker's event. Nodes of 0.3.0 and older do not name it. Of theirs, only 'brokers forget' is part of an operation. */
    public static BrokerEvent.Source source(String broker, HistoryEvent event) {
        boolean isUnnamed = event.operation() != 0 && !event.reason().startsWith("forget: ");
        return new BrokerEvent.Source(
                event.revision(), event.time().toEpochMilli(), broker, (isUnnamed ? "forget: " : "") + event.reason());
    }

    /** Returns the part about one broker, or all for null. */
    public List<BrokerCheck> checksOf(@Nullable String name) {
        return checks.stream()
                .filter(check -> name == null || check.verdict().broker().equals(name))
                .toList();
    }
}
