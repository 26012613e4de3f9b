package io.tidemark.client.reset;

import io.tidemark.client.BrokerQueues;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.Credentials;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.Objection;
import io.tidemark.client.Operation;
import io.tidemark.client.RefusedException;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.TlsOptions;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Resets a group to a time, undoes a change, and waits for the outcome of either. Thread-safe.
 *
 * <pre>{@code
 * Resets resets = new Resets(client);
 * Change reset = resets.toTime("billing", "orders", deployed, "replay after a bad deploy");
 * List<ResetOutcome> outcomes = resets.await(reset, Duration.ofSeconds(30));
 * resets.undo(reset.revision(), "the wrong group");
 * }</pre>
 */
public final class Resets {

    private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(5);

    /** Time for a change to reach its broker, and for the broker's report to arrive. An earlier report may be about an earlier reset. */
    private static final Duration TRANSIT = Duration.ofSeconds(1);

    private static final Duration PAUSE = Duration.ofMillis(250);

    private final TidemarkClient client;
    private final Optional<TlsOptions> brokerTls;
    private final Optional<Credentials> brokerAccount;

    /** The only broker to change, by its name in position keys. */
    private final Optional<String> broker;

    private final boolean risksSkipsOrRepeats;

    /** For brokers without TLS and ACL. */
    public Resets(TidemarkClient client) {
        this(client, Optional.empty(), Optional.empty());
    }

    /** @param brokerAccount an account in the brokers' ACL, not one of Tidemark's */
    public Resets(TidemarkClient client, Optional<TlsOptions> brokerTls, Optional<Credentials> brokerAccount) {
        this(client, brokerTls, brokerAccount, Optional.empty(), false);
    }

    private Resets(
            TidemarkClient client,
            Optional<TlsOptions> brokerTls,
            Optional<Credentials> brokerAccount,
            Optional<String> broker,
            boolean risksSkipsOrRepeats) {
        this.broker = broker;
        this.risksSkipsOrRepeats = risksSkipsOrRepeats;
        this.client = client;
        this.brokerTls = brokerTls;
        this.brokerAccount = brokerAccount;
    }

    /** Returns resets that change only one broker; "" is the default broker. Otherwise a change reaches every broker of its topics, or none. */
    public Resets onBroker(String name) {
        return new Resets(client, brokerTls, brokerAccount, Optional.of(name), risksSkipsOrRepeats);
    }

    /** Returns resets with the permission of {@link Operation#riskSkipsOrRepeats}. */
    public Resets riskSkipsOrRepeats() {
        return new Resets(client, brokerTls, brokerAccount, broker, true);
    }

    private Operation operation(String reason) {
        Operation operation =
                risksSkipsOrRepeats ? client.operation(reason).riskSkipsOrRepeats() : client.operation(reason);
        return broker.isPresent() ? operation : operation.onEveryBroker();
    }

    private boolean isChosen(String row) {
        return broker.map(name -> RowKey.isOfBroker(row, name)).orElse(true);
    }

    /**
     * Moves a group to the first message stored at or after a time, atomically, in each readable queue of a topic.
     *
     * @throws IllegalStateException if the group has no position in the topic, or if one of its brokers is not attached. Nothing is changed
     * @throws RefusedException if the nodes reject the change
     */
    public Change toTime(String group, String topic, Instant time, String reason) throws TidemarkException {
        Set<String> rows = client.describeGroup(group).positions().stream()
                .map(GroupPosition::key)
                .map(PositionKey::row)
                .filter(row -> RowKey.topic(row).equals(topic))
                .filter(this::isChosen)
                .collect(Collectors.toCollection(TreeSet::new));
        broker.ifPresent(name -> rows.add(RowKey.of(name, topic, group)));
        List<BrokerStatus> brokers = client.listBrokers().brokers();
        List<PlannedMove> targets = new ArrayList<>();
        for (String row : rows) {
            try (BrokerQueues queues =
                    BrokerQueues.open(address(brokers, RowKey.broker(row)), BROKER_TIMEOUT, brokerTls, brokerAccount)) {
                for (int queue = 0, readable = queues.readableQueues(topic); queue < readable; queue++) {
                    targets.add(
                            new PlannedMove(new PositionKey(row, queue), null, queues.offsetAt(topic, queue, time)));
                }
            }
        }
        if (targets.isEmpty()) {
            throw new IllegalStateException(
                    "the group " + group + " has no position in a readable queue of " + topic + ". Check both names.");
        }
        List<PlannedMove> moves = fromPresent(targets, any -> {});
        return new Change(operation(reason).reset(PlannedMove.written(moves)).revision(), moves, System.nanoTime());
    }

    private static ServerAddress address(List<BrokerStatus> brokers, String name) {
        return brokers.stream()
                .filter(broker -> broker.attached() && name.equals(broker.defaultBroker() ? "" : broker.name()))
                .findFirst()
                .map(broker -> ServerAddress.parseRocketMq(broker.owner()))
                .orElseThrow(
                        () -> new IllegalStateException(
                                "only a broker knows the times of its messages, but "
                                        + (name.isEmpty() ? "the default broker" : name)
                                        + " is not attached. Start its master with the broker plug-in in the full mode, or change each broker by itself, with onBroker and mqadmin."));
    }

    /**
     * Restores the offsets from before a set, reset, import, delete, clone or undo, also of positions that have moved since. An undo of over
     * about 60,000 positions takes several batches. If one fails, finish it with {@code tidemark undo --skip-invalid}.
     *
     * @throws IllegalStateException if the revision is no such change, the history lacks a part of it, or nothing is left to restore. Nothing is changed
     * @throws RefusedException if the nodes reject the undo, for example of a replay that the group has read
     */
    public Change undo(long revision, String reason) throws TidemarkException {
        UndoPlan plan = new UndoPlan(revision, client.history().operation(revision));
        plan.obstacle().or(plan::shortfall).ifPresent(why -> {
            throw new IllegalStateException(why);
        });
        List<PlannedMove> moves =
                fromPresent(
                                plan.inverse().stream()
                                        .filter(move -> isChosen(move.key().row()))
                                        .toList(),
                                any -> {})
                        .stream()
                        .filter(PlannedMove::changes)
                        .toList();
        if (moves.isEmpty()) {
            throw new IllegalStateException(
                    "revision " + revision + " has nothing to restore: its positions have their earlier offsets.");
        }
        Operation undoing = operation(reason);
        Optional<Objection> objection = PlanCheck.objection(plan.toCheck(undoing), HistoryEvent.Kind.UNDO, moves);
        if (objection.isPresent()) {
            throw new RefusedException(objection.get().reason());
        }
        return new Change(plan.restore(undoing.onItsBrokers(), moves, (batch, at) -> {}), moves, System.nanoTime());
    }

    /**
     * Waits until the brokers have reported what has become of a change, or until the timeout. A group without running consumers keeps the state
     * {@code WAITING}, and prolongs the wait only until its brokers have the change. Brokers report every 5 s.
     *
     * @return the last outcome of each position that the change has set
     */
    public List<ResetOutcome> await(Change change, Duration timeout) throws TidemarkException, InterruptedException {
        Map<String, List<PlannedMove>> groups = change.moves().stream()
                .filter(move -> move.to() != null)
                .collect(Collectors.groupingBy(move -> RowKey.group(move.key().row())));
        Map<String, List<ResetOutcome>> outcomes = new TreeMap<>();
        long began = System.nanoTime();
        while (true) {
            for (Map.Entry<String, List<PlannedMove>> group : groups.entrySet()) {
                outcomes.put(group.getKey(), read(group.getKey(), group.getValue(), change));
            }
            if (!groups.isEmpty() && hasReachedBrokers(change)) {
                groups.keySet()
                        .removeIf(group ->
                                outcomes.getOrDefault(group, List.of()).stream().noneMatch(ResetOutcome::isOpen));
            }
            if (groups.isEmpty() || Duration.ofNanos(System.nanoTime() - began).compareTo(timeout) >= 0) {
                return outcomes.values().stream().flatMap(List::stream).toList();
            }
            Thread.sleep(PAUSE.toMillis());
        }
    }

    /** Until a broker has a change, that change would overrule a later one that an admin tool makes at the broker. */
    private boolean hasReachedBrokers(Change change) throws TidemarkException {
        return client.listBrokers().brokers().stream()
                .filter(status -> status.attached() && status.unseenChanges() > 0)
                .map(status -> status.defaultBroker() ? "" : status.name())
                .noneMatch(name -> change.moves().stream()
                        .anyMatch(move -> RowKey.isOfBroker(move.key().row(), name)));
    }

    private List<ResetOutcome> read(String group, List<PlannedMove> moves, Change change) throws TidemarkException {
        // Taken before the read, so that a slow response makes no report seem newer.
        Duration ageMax =
                Duration.ofNanos(System.nanoTime() - change.appliedNanos()).minus(TRANSIT);
        Set<PositionKey> keys = moves.stream().map(PlannedMove::key).collect(Collectors.toSet());
        boolean isNew = moves.stream().anyMatch(PlannedMove::isNew);
        return client.lag().group(group).stream()
                .flatMap(found -> found.positions().stream())
                .filter(position -> keys.contains(position.key()))
                .map(position -> new ResetOutcome(
                        position,
                        position.reportAge()
                                .filter(age -> age.compareTo(ageMax) <= 0)
                                .isPresent(),
                        isNew))
                .toList();
    }

    /**
     * Returns the same moves, starting from the current offsets.
     *
     * @param progress gets the number of positions of each read
     */
    public List<PlannedMove> fromPresent(List<PlannedMove> wanted, IntConsumer progress) throws TidemarkException {
        List<PlannedMove> moves = new ArrayList<>(wanted.size());
        while (moves.size() < wanted.size()) {
            List<PlannedMove> part = Batches.next(wanted, moves.size(), Batches.POSITIONS_MAX);
            List<Optional<Long>> offsets = client.fetchAll(
                            part.stream().map(PlannedMove::key).toList())
                    .offsets();
            IntStream.range(0, part.size())
                    .forEach(i -> moves.add(new PlannedMove(
                            part.get(i).key(),
                            offsets.get(i).orElse(null),
                            part.get(i).to())));
            progress.accept(part.size());
        }
        return moves;
    }
}
