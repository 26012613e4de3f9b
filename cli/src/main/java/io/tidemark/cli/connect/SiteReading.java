package io.tidemark.cli.connect;

import io.tidemark.advice.BrokerEvent;
import io.tidemark.advice.SiteReport;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.RejectedClient;
import io.tidemark.core.protocol.verdict.VerdictListBody;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A node's verdicts, its report on them, and the brokers whose requests it rejects. */
public record SiteReading(List<BrokerCheck> checks, SiteReport report, List<RejectedClient> rejections) {
    public static SiteReading read(TidemarkClient client, boolean withFailovers) throws TidemarkException {
        byte[] body = client.reportOnBrokers(withFailovers);
        return new SiteReading(
                VerdictListBody.decode(body).brokers(), SiteReport.decode(body), RejectedClient.decode(body));
    }

    /** Returns the warning about brokers without the plug-in, if there is one. A failed check must not prevent the command. */
    public static Optional<String> leftOut(TidemarkClient client) {
        try {
            return Optional.of(SiteReport.decodeLeftOut(client.reportOnBrokers(false)))
                    .filter(text -> !text.isEmpty())
                    .map("Warning: "::concat);
        } catch (TidemarkException e) {
            return Optional.of("Could not check for brokers without the plug-in: " + e.getMessage());
        }
    }

    /** Converts a broker's event. Those that 0.3.0 and older have stored have no name. Of those, only 'brokers forget' is part of an operation. */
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
