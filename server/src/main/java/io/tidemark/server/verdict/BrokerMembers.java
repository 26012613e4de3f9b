package io.tidemark.server.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.advice.BrokerFacts;
import io.tidemark.advice.verdict.Verdicts;
import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.protocol.BodyReader;
import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.RejectedClient;
import io.tidemark.raft.OffsetStore;
import io.tidemark.raft.PeerMessages;
import io.tidemark.raft.StoreStatus;
import io.tidemark.server.access.Rejections;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.BrokerStates;
import io.tidemark.table.Claim;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's knowledge of all brokers' members. Every update is relayed to the other nodes, so that any node can give the
 * verdicts. Thread-safe; never waits for the network or the disk. A parameter {@code broker} is the name in the table.
 */
public final class BrokerMembers {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerMembers.class);

    // A message on these channels has the broker's name, followed by a report, a byte if it has no claim, or a note's
    // text.
    private static final String REPORTS = "member-reports";
    private static final String RETIREMENTS = "member-retirements";
    private static final String TAKEOVERS = "takeovers";

    private static final Duration RELAY_TIMEOUT = Duration.ofSeconds(5);

    /** Enough for about 7,000 healthy members. */
    static final long BYTES_MAX = 8 << 20;

    /** An operator's move is no progress, but a slave's table lacks it until its next copy, which can take a minute. */
    private static final long OPERATED_MILLIS = 65_000;

    /** How long a restarted node may take to replay a broker's claim, or to hear from a member. */
    private static final long START_MILLIS = 60_000;

    private final OffsetStore store;

    private final BrokerNames names;
    private final Rejections rejections;
    private final LongSupplier monotonicMillis;

    /** Null until {@link #start}. */
    private volatile @Nullable PeerMessages peers;

    // Guarded by this.
    private final Map<String, Roster> rosters = new HashMap<>();
    private final Map<String, Takeovers> takeovers = new HashMap<>();
    private final Map<String, Stakes> stakes = new HashMap<>();
    private final Neighbourhood neighbourhood = new Neighbourhood();
    private long expiredAtMillis;
    private long restoredMillis;

    /** Invariant: the sum over {@link #rosters}. */
    private long bytes;

    /** Creates an instance that knows of no rejected client. */
    public BrokerMembers(OffsetStore store, BrokerNames names) {
        this(store, names, new Rejections());
    }

    public BrokerMembers(OffsetStore store, BrokerNames names, Rejections rejections) {
        this(store, names, rejections, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    BrokerMembers(OffsetStore store, BrokerNames names, LongSupplier monotonicMillis) {
        this(store, names, new Rejections(), monotonicMillis);
    }

    private BrokerMembers(OffsetStore store, BrokerNames names, Rejections rejections, LongSupplier monotonicMillis) {
        this.rejections = rejections;
        this.store = store;
        this.restoredMillis = monotonicMillis.getAsLong();
        this.names = names;
        this.monotonicMillis = monotonicMillis;
        this.expiredAtMillis = monotonicMillis.getAsLong();
    }

    /** Starts to exchange updates with the other nodes. Call once, when the store is open. */
    public void start(PeerMessages nodes) {
        serve(nodes, REPORTS, (broker, body) -> {
            if (!keep(broker, MemberReport.decode(body), body.length)) {
                LOG.debug("no capacity for a relayed member report of broker='{}'", broker);
            }
        });
        serve(nodes, RETIREMENTS, (broker, body) -> retireHere(broker, body.length > 0 || isUnclaimed(broker)));
        serve(
                nodes,
                TAKEOVERS,
                (broker, body) -> Takeovers.in(new String(body, UTF_8)).ifPresent(added -> count(broker, added)));
        peers = nodes;
    }

    /** Accepts a member's report. Returns false if this node has no capacity for it. */
    public boolean report(String broker, MemberReport report) {
        byte[] body = report.encode();
        boolean kept = keep(broker, report, body.length);
        if (kept) {
            relay(REPORTS, broker, body);
        }
        return kept;
    }

    /** Stops expecting a broker's stopped and vanished members, or a plug-in on a broker that has none. */
    public void retire(String broker) {
        boolean isUnclaimed = isUnclaimed(broker);
        retireHere(broker, isUnclaimed);
        // Another node may not have applied the removal of the claim yet.
        relay(RETIREMENTS, broker, new byte[isUnclaimed ? 1 : 0]);
    }

    /** Counts a note that the history has recorded, if it is about a takeover. */
    public void noted(String broker, String text) {
        Takeovers.in(text).ifPresent(added -> {
            count(broker, added);
            relay(TAKEOVERS, broker, text.getBytes(UTF_8));
        });
    }

    /** Returns the time since the broker's last {@link #retire}, or -1. */
    public synchronized long retiredMillis(String broker) {
        Roster roster = rosters.get(broker);
        return roster == null ? -1 : roster.retiredMillis(monotonicMillis.getAsLong());
    }

    /** Whether the holder of a broker's claim has reported its clean stop, and nothing since. */
    private boolean hasStopped(BrokerListBody.Broker claim) {
        return holderReports(claim, MemberReport::stopping);
    }

    /** Whether the holder of a broker's claim observes only because its RocketMQ release is untested. */
    public boolean isForcedToObserve(BrokerListBody.Broker claim) {
        return holderReports(claim, report -> report.mode().equals("forced-observe"));
    }

    private synchronized boolean holderReports(BrokerListBody.Broker claim, Predicate<MemberReport> fact) {
        Roster roster = rosters.get(claim.defaultBroker() ? "" : claim.broker());
        return roster != null
                && roster.reports().stream()
                        .anyMatch(report -> fact.test(report)
                                && report.address().equals(claim.owner())
                                && report.forecast().token() == claim.token());
    }

    /** Returns the state of each broker that has a claim. One that has reported a clean stop is detached. */
    public List<BrokerListBody.Broker> states() {
        return BrokerStates.of(store.claims(), names, store.nowMillis()).stream()
                .map(state -> hasStopped(state) ? state.detached() : state)
                .toList();
    }

    /** Returns the brokers that members have found in their RocketMQ clusters, by the names that clients see. */
    public synchronized Set<String> neighbours() {
        return neighbourhood.names();
    }

    /** Returns the retired brokers that a report names without knowing that. */
    public synchronized List<String> newlyRetired(MemberReport report) {
        return neighbourhood.newlyRetired(report);
    }

    /** Returns the totals of every broker that has a claim, by the name that clients see. */
    public synchronized Map<String, Takeovers> takeovers() {
        Map<String, Takeovers> totals = new HashMap<>();
        store.claims()
                .forEach(claim ->
                        totals.put(names.told(claim.broker()), takeovers.getOrDefault(claim.broker(), Takeovers.NONE)));
        return totals;
    }

    /** Returns the verdicts of the brokers that have a claim or a reporting member, or are not covered, sorted by name. */
    public List<BrokerVerdict> verdicts() {
        return checks().stream().map(BrokerCheck::verdict).toList();
    }

    /** As {@link #verdicts}, with the exceptions to each. */
    public List<BrokerCheck> checks() {
        return facts().stream().map(BrokerFacts::check).toList();
    }

    /** As {@link #checks}, with all else that the report needs. */
    public List<BrokerFacts> facts() {
        Map<String, BrokerListBody.Broker> claimed = new HashMap<>();
        BrokerStates.of(store.claims(), names, store.nowMillis())
                .forEach(state -> claimed.put(state.defaultBroker() ? "" : state.broker(), state));
        Set<String> brokers = new HashSet<>(claimed.keySet());
        int voters = (int) store.status().members().stream()
                .filter(StoreStatus.Member::voter)
                .count();
        List<RejectedClient> rejected = rejections.lasting();
        List<BrokerCheck> notCovered;
        synchronized (this) {
            expire();
            brokers.addAll(rosters.keySet());
            notCovered = neighbourhood.notCovered(
                    brokers.stream().map(names::told).collect(Collectors.toSet()), rejected, expiredAtMillis);
        }
        return Stream.concat(
                        brokers.stream().map(broker -> factsOf(broker, claimed.get(broker), rejected, voters)),
                        notCovered.stream().map(check -> new BrokerFacts(check, null, null, 0, List.of(), 0)))
                .sorted(Comparator.comparing(facts -> facts.check().verdict().broker()))
                .toList();
    }

    /** Returns the rejected clients that name a broker. One whose replicas have all been rejected from the start has no verdict. */
    public List<RejectedClient> rejections() {
        return rejections.lasting().stream()
                .filter(rejection -> !rejection.broker().isEmpty())
                .toList();
    }

    /** Returns the brokers that have no plug-in on purpose, given the result of {@link #facts}. */
    public synchronized List<String> retired(List<BrokerFacts> listed) {
        return neighbourhood.retired(
                listed.stream().map(facts -> facts.check().verdict().broker()).collect(Collectors.toSet()));
    }

    synchronized Map<String, Stakes> stakes() {
        return Map.copyOf(stakes);
    }

    synchronized void restore(Map<String, Stakes> saved) {
        stakes.putAll(saved);
        restoredMillis = monotonicMillis.getAsLong();
    }

    private synchronized BrokerFacts factsOf(
            String broker, BrokerListBody.@Nullable Broker claim, List<RejectedClient> rejected, int voters) {
        Roster roster = rosters.getOrDefault(broker, new Roster());
        long before = roster.bytes();
        BrokerCheck check = roster.check(
                names.told(broker),
                claim == null
                        ? null
                        : new Verdicts.Claim(claim.token(), claim.owner(), claim.attached(), claim.observing()),
                rejected,
                monotonicMillis.getAsLong());
        bytes += roster.bytes() - before;
        return stakes.getOrDefault(broker, Stakes.NONE)
                .addTo(check, claim, roster.reports(), voters, store.nowMillis());
    }

    private synchronized boolean keep(String broker, MemberReport report, int bodyBytes) {
        long nowMillis = monotonicMillis.getAsLong();
        if (nowMillis - expiredAtMillis >= Verdicts.FRESH_MILLIS) {
            expire();
        }
        Roster roster = rosters.getOrDefault(broker, new Roster());
        long before = roster.bytes();
        boolean kept = roster.add(report, bodyBytes, BYTES_MAX - bytes, nowMillis);
        bytes += roster.bytes() - before;
        if (kept) {
            rosters.put(broker, roster);
            neighbourhood.add(report, nowMillis);
            if (roster.isTypical(report, nowMillis)
                    && Math.abs(store.nowMillis() - store.operatedMillis(broker)) >= OPERATED_MILLIS) {
                stakes.put(broker, stakes.getOrDefault(broker, Stakes.NONE).plus(report, store.nowMillis()));
            }
        }
        return kept;
    }

    private boolean isUnclaimed(String broker) {
        return store.claims().stream().noneMatch(claim -> claim.broker().equals(broker));
    }

    private synchronized void retireHere(String broker, boolean isUnclaimed) {
        Roster roster = rosters.get(broker);
        if (roster != null) {
            roster.retire(monotonicMillis.getAsLong());
            expire();
        }
        if (isUnclaimed && (roster == null || !roster.hasLiveMember(expiredAtMillis))) {
            neighbourhood.retire(names.told(broker));
        }
    }

    private synchronized void count(String broker, Takeovers added) {
        expire();
        takeovers.put(broker, takeovers.getOrDefault(broker, Takeovers.NONE).plus(added));
    }

    /** Releases the brokers that have neither a claim nor a reporting member. */
    private synchronized void expire() {
        expiredAtMillis = monotonicMillis.getAsLong();
        Set<String> claimed = store.claims().stream().map(Claim::broker).collect(Collectors.toSet());
        rosters.entrySet()
                .removeIf(entry ->
                        !claimed.contains(entry.getKey()) && !entry.getValue().hasLiveMember(expiredAtMillis));
        neighbourhood.expire(expiredAtMillis);
        takeovers.keySet().removeIf(broker -> !claimed.contains(broker) && !rosters.containsKey(broker));
        if (expiredAtMillis - restoredMillis >= START_MILLIS) {
            stakes.keySet().removeIf(broker -> !claimed.contains(broker) && !rosters.containsKey(broker));
        }
        bytes = rosters.values().stream().mapToLong(Roster::bytes).sum();
    }

    private static void serve(PeerMessages nodes, String channel, BiConsumer<String, byte[]> receiver) {
        nodes.serve(channel, message -> {
            BodyReader in = new BodyReader(message);
            String broker = in.text();
            receiver.accept(broker, Arrays.copyOfRange(message, in.position(), message.length));
            return CompletableFuture.completedFuture(new byte[0]);
        });
    }

    private void relay(String channel, String broker, byte[] body) {
        PeerMessages nodes = peers;
        if (nodes == null) {
            return;
        }
        ByteWriter name = new ByteWriter(broker.length() + 2);
        name.text(broker);
        byte[] header = name.take();
        byte[] message = ByteBuffer.allocate(header.length + body.length)
                .put(header)
                .put(body)
                .array();
        for (CompletableFuture<byte[]> response : nodes.askOthers(channel, message, RELAY_TIMEOUT)) {
            var unused = response.exceptionally(cause -> {
                LOG.debug("cannot relay a message on channel={}", channel, cause);
                return new byte[0];
            });
        }
    }
}
