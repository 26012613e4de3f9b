package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.FakeConsumers;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.reset.ResetStatus;
import io.tidemark.broker.wire.QueueCause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plays one batch of changes in a {@link World} whose broker throws: resets of a push group, its retry topic and a POP group, and the delete
 * of a third group. Each change must take effect exactly once, or be reported as lost and take no effect.
 */
final class ExceptionSimulation {
    private static final int MESSAGES = 620;
    private static final long OFFSET = 100;
    private static final long TARGET = 40;
    private static final int FAULT_SLICES = 200;
    private static final int HEALED_SLICES = 250;
    private static final Position RETRIES = Position.ofRetries(Position.FROM_FIRST);
    private static final Position DELETED = Position.ofGroup(Position.FROM_LAST).get(0);
    private static final List<Position> RESET = Stream.of(
                    Position.ofGroup(Position.FROM_FIRST), Position.ofGroup(Position.POP), List.of(RETRIES))
            .flatMap(List::stream)
            .toList();
    private static final Pattern LOSS = Pattern.compile("notice=(?:dropped|failed)-changes.* names=([^;)]*)");

    /** When the broker gets the changes. */
    enum Moment {
        ATTACHED,
        /** In the merge after a restart. */
        QUEUED,
        /** Before a restart, after which it must load the resets that no consumer has followed. */
        HELD,
        /** In the merge after a promotion. */
        PROMOTED
    }

    /** All that a seed decides. */
    record Case(BrokerFault.Plan plan, Moment moment, ResetSetup.Release release) {
        /** The even seeds go through all methods, and the odd ones through those that can fail for one row. */
        static Case of(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            List<String> methods = seed % 2 == 0 ? BrokerFault.METHODS : BrokerFault.ROW_METHODS;
            List<BrokerFault.Span> spans = List.of(BrokerFault.Span.values());
            return new Case(
                    new BrokerFault.Plan(
                            methods.get((int) (seed / 2 % methods.size())),
                            pick(seed % 2 == 0 ? spans.subList(0, 3) : spans, random),
                            random.nextInt(pick(List.of(1, 1, 4, 12, 100), random)),
                            random.nextBoolean(),
                            pick(
                                    Stream.concat(RESET.stream(), Stream.of(DELETED))
                                            .toList(),
                                    random)),
                    pick(List.of(Moment.values()), random),
                    pick(List.of(ResetSetup.Release.values()), random));
        }

        private static <T> T pick(List<T> choices, SplittableRandom random) {
            return choices.get(random.nextInt(choices.size()));
        }
    }

    final BrokerFault fault;

    /** The names in the broker's notices of lost changes: rows, and positions as {@code row/queueId}. */
    final Set<String> reported = new HashSet<>();

    private final Case drawn;
    private final World world;
    private final List<CountingReader> readers = new ArrayList<>();
    private final Client client = FakeConsumers.pushConsumer("consumer");

    /** The targets of a request 220 that the consumer has yet to handle, by queue id. */
    private final Map<Integer, Long> requested = new HashMap<>();

    ExceptionSimulation(Case drawn, @Nullable List<String> trace) {
        this.drawn = drawn;
        this.world = new World(
                drawn.moment == Moment.PROMOTED ? Setup.PLAIN.with(Setup.Replication.CONTROLLER) : Setup.PLAIN, trace);
        this.fault = new BrokerFault(drawn.plan, () -> world.millis);
        world.fault = fault;
        world.warnings = this::warned;
        RESET.stream()
                .filter(position -> !position.equals(RETRIES))
                .filter(position -> drawn.release != ResetSetup.Release.V4_9 || !pops(position))
                .forEach(position -> readers.add(new CountingReader(position, OFFSET)));
    }

    private static boolean pops(Position position) {
        return position.group().equals(Position.POP);
    }

    private void warned(String message) {
        Matcher loss = LOSS.matcher(message);
        if (loss.find()) {
            reported.addAll(List.of(loss.group(1).split(",", -1)));
        } else if (message.contains("has ignored the reset")) {
            world.fail(new Violation(Violation.Kind.FALSE_NOTICE, message));
        }
    }

    /** @throws Violation if the plug-in breaks a promise */
    void play() {
        world.replicaSet().forEach(world::start);
        connect();
        SimulatedBroker first = master();
        for (Position position : Position.ALL) {
            if (position.group().equals(Position.FROM_FIRST)) {
                Stream.generate(() -> position)
                        .limit(MESSAGES)
                        .forEach(queue -> world.append(first.store, queue.topic(), queue.queueId()));
            }
        }
        Stream.concat(RESET.stream(), DELETED.ofSameRow().stream())
                .forEach(position -> first.tables.putOwn(position, OFFSET, first.store));
        pass(60, false);
        deliverChanges();
        pass(FAULT_SLICES, true);
        fault.heal();
        pass(HEALED_SLICES, true);
        pass(20, false);
        check();
    }

    private void deliverChanges() {
        if (drawn.moment == Moment.QUEUED || drawn.moment == Moment.PROMOTED) {
            world.stop(world.masterHost);
        }
        RESET.forEach(position -> world.tidemark.reset(position, TARGET));
        world.tidemark.delete(DELETED.group());
        if (drawn.moment == Moment.HELD) {
            pass(20, false);
            world.stop(world.masterHost);
            requested.clear();
        }
        if (drawn.moment == Moment.PROMOTED) {
            fault.arm();
            world.promote(world.slaveHosts.get(0));
        }
        world.start(world.masterHost);
        connect();
        fault.arm();
    }

    private SimulatedBroker master() {
        return Objects.requireNonNull(world.masterHost.broker);
    }

    private void connect() {
        SimulatedConsumers consumers = master().consumers;
        consumers.usesServerSide = drawn.release == ResetSetup.Release.SERVER_SIDE;
        consumers.canAssign = drawn.release != ResetSetup.Release.V4_9;
        consumers.registered.clear();
        consumers.registered.add(client);
        consumers.peers.put(client.link, new SimulatedConsumers.Peer() {
            @Override
            public void endLongPoll(int queueId) {}

            @Override
            public void receiveReset(Map<Integer, Long> offsets) {
                requested.putAll(offsets);
            }
        });
    }

    private void pass(int slices, boolean reads) {
        for (int slice = 0; slice < slices; slice++) {
            if (reads) {
                readers.forEach(reader -> read(reader, new ConsumerRequests(master())));
            }
            world.passSlice();
        }
    }

    private void read(CountingReader reader, ConsumerRequests broker) {
        if (pops(reader.position)) {
            reader.pop(broker);
        } else if (requested.containsKey(reader.position.queueId())) {
            reader.restartAt(requested.remove(reader.position.queueId()), broker, client);
        } else {
            reader.pull(broker, client);
        }
    }

    private boolean isReported(Position position) {
        return reported.contains(position.row()) || reported.contains(position.toString());
    }

    private void check() {
        SimulatedBroker master = master();
        Map<String, Map<Integer, ResetStatus>> statuses =
                Objects.requireNonNull(master.plugin).events().resets().statuses();
        for (Position position : RESET) {
            ResetStatus status = statuses.getOrDefault(position.row(), Map.of()).get(position.queueId());
            boolean isLost = status != null && status.sign.cause == QueueCause.RESET_LOST;
            require(isLost == isReported(position), position, "has the status " + (status == null ? "" : status.sign));
            if (readers.stream().noneMatch(reader -> reader.position.equals(position))) {
                long stored = new ConsumerRequests(master).stored(position);
                require(stored == (isLost ? OFFSET : TARGET), position, "is at " + stored);
                require(world.tidemark.offset(position) == stored, position, "has another offset in Tidemark");
            }
        }
        for (CountingReader reader : readers) {
            List<Long> expected = isReported(reader.position) ? List.of() : List.of(TARGET);
            require(reader.rewinds.equals(expected), reader.position, "has moved back to " + reader.rewinds);
            require(reader.isStoredIn(world.tidemark), reader.position, "is frozen in Tidemark");
        }
        boolean exists = master.tables.own.containsKey(DELETED.row());
        require(exists == isReported(DELETED), DELETED, exists ? "still exists" : "is deleted");
        require(exists == (world.tidemark.offset(DELETED) >= 0), DELETED, "has another offset in Tidemark");
        Stream.concat(RESET.stream(), Stream.of(DELETED))
                .forEach(position -> require(!isReported(position) || mayBeLost(position), position, "was not hit"));
    }

    /** One exception loses nothing, and a permanent one only the changes that it concerns. */
    private boolean mayBeLost(Position position) {
        BrokerFault.Plan plan = drawn.plan;
        boolean namesTopics = plan.method().startsWith("MessageLog.");
        return plan.isPermanent()
                ? position.row().equals(plan.victim().row())
                        || (namesTopics && position.topic().equals(plan.victim().topic()))
                : plan.span() != BrokerFault.Span.ONCE;
    }

    private void require(boolean holds, Position position, String otherwise) {
        if (!holds) {
            throw new Violation(
                    Violation.Kind.RESET_NOT_FOLLOWED, position + " " + otherwise + "; reported as lost: " + reported);
        }
    }
}
