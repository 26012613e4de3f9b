package io.tidemark.scenarios.run;

import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.testkit.cluster.ClusterNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** Reads one broker's verdict and takeover records through the Java client. Owned by one thread. */
public final class VerdictWatch {

    /** The time within which the verdict must follow a change. */
    public static final Duration FOLLOW_TARGET = Duration.ofSeconds(20);

    private final TidemarkClient client;
    private final String broker;
    private long takenRevision;

    public VerdictWatch(Tidemark tidemark, String broker) {
        this.client = tidemark.client();
        this.broker = broker;
    }

    public BrokerVerdict read() throws TidemarkException {
        return client.checkBrokers().stream()
                .filter(verdict -> verdict.broker().equals(broker))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(broker + " has no verdict"));
    }

    /** Polls until the verdict meets a condition, and returns it. A timeout names the last verdict. */
    public BrokerVerdict await(String what, Predicate<BrokerVerdict> condition) {
        return Awaitility.await(what)
                .atMost(ClusterNode.PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptions()
                .until(this::read, condition);
    }

    /** Waits for PROTECTED with exactly these members, from reports that arrive after this call. */
    public BrokerVerdict awaitProtected(List<Broker> members) {
        Instant start = Instant.now();
        List<String> addresses = members.stream().map(Broker::address).sorted().toList();
        return await(
                broker + " is PROTECTED with " + addresses,
                verdict -> verdict.verdict() == Verdict.PROTECTED
                        && verdict.members().stream().allMatch(member -> hasReportedSince(member, start))
                        && verdict.members().stream()
                                .map(BrokerVerdict.Member::address)
                                .sorted()
                                .toList()
                                .equals(addresses));
    }

    public static boolean hasReportedSince(BrokerVerdict.Member member, Instant time) {
        return member.reportAgeMillis() >= 0
                && Instant.now().minusMillis(member.reportAgeMillis()).isAfter(time);
    }

    /** Returns the takeovers that the history has recorded since the last call, oldest first. */
    public List<TakeoverRecord> takeRecords() throws TidemarkException {
        List<HistoryEvent> events = client.history().events(HistoryQuery.ofBroker(broker)).items().stream()
                .filter(event -> event.revision() > takenRevision)
                .sorted(Comparator.comparingLong(HistoryEvent::revision))
                .toList();
        events.forEach(event -> takenRevision = event.revision());
        return events.stream()
                .flatMap(event -> TakeoverRecord.in(event.reason()).stream())
                .toList();
    }
}
