package io.tidemark.broker.simulation;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Checks where a broker starts to deliver delayed messages or retries against where its stock twin starts, by the rules of {@link Oracle}.
 * A message counts as delivered only on a log that has one of its copies.
 */
final class DelayOracle {
    private final World world;
    private final Position position;
    private final Map<Message, Long> dueMillis = new HashMap<>();
    private final Map<Message, List<Message>> copies = new HashMap<>();

    /** The messages that RocketMQ's own files have passed on a log without their copies, until they are delivered. */
    private final Map<Message, Exemption> passed = new HashMap<>();

    /** The values of {@link Delays#putBack} that a broker has started to deliver from. */
    private final Set<Integer> followed = new HashSet<>(Set.of(0));

    /** The logical time at which an operator last restored Tidemark, which brings back the offsets from before a file was put back. */
    int restoredAt;

    DelayOracle(World world, Position position) {
        this.position = position;
        this.world = world;
    }

    void scheduled(Message message, long millis) {
        dueMillis.put(message, millis + SimulatedDelayLevels.DELAY_MILLIS);
    }

    private boolean isDue(Message message, long millis) {
        return Objects.requireNonNull(dueMillis.get(message)) <= millis;
    }

    /** Lets a broker write a copy of each due message to a topic, and returns its new offsets. */
    Delays deliver(SimulatedBroker broker, List<Message> queue, Delays table, boolean isFirst, String topic) {
        if (isFirst) {
            check(broker, queue, table);
            followed.add(table.putBack());
        }
        int due = (int)
                queue.stream().filter(message -> isDue(message, world.millis)).count();
        int next = (int) table.own();
        for (; next < due; next++) {
            copies.computeIfAbsent(queue.get(next), key -> new ArrayList<>()).add(world.append(broker.store, topic, 0));
        }
        boolean moved = next > table.own();
        if (moved) {
            Move move = Move.NONE.then(world.newId(), Move.Kind.COMMIT, (long) due, broker.store, position);
            world.oracle.protection.moved(broker, position, move);
        }
        return new Delays(next, Math.max(due, table.twin()), 0, moved ? broker.store.last() : table.dependency());
    }

    private boolean isDelivered(Message message, Store store) {
        return copies.getOrDefault(message, List.of()).stream().anyMatch(store::has);
    }

    private boolean wasDeliveredBefore(Message message, int id) {
        return copies.getOrDefault(message, List.of()).stream().anyMatch(copy -> copy.id() < id);
    }

    /** Records the offsets that RocketMQ has loaded from its file. */
    void loaded(Store store, List<Message> queue, Delays file) {
        long strayEnd = store.has(file.dependency()) ? 0 : file.own();
        for (int at = 0; at < Math.max(file.twin(), strayEnd); at++) {
            if (!isDelivered(queue.get(at), store)) {
                passed.put(
                        queue.get(at),
                        at < file.twin() ? Exemption.TWIN_PASSED_MESSAGE : Exemption.OFFSET_OUTLIVED_LOG);
            }
        }
    }

    /** @throws Violation if the broker starts to deliver at an offset that breaks a promise */
    private void check(SimulatedBroker broker, List<Message> queue, Delays table) {
        Oracle oracle = world.oracle;
        Start start = new Start(broker, position, queue, table.own(), (int) table.own(), (int) table.twin());
        world.trace(start::toString);
        Set<Exemption> used = EnumSet.noneOf(Exemption.class);
        Optional.ofNullable(oracle.protection.exemption(broker, position)).ifPresent(used::add);
        long floor = oracle.floor(position, queue, oracle.protection.owed(broker, position));
        // One offset cannot both return to the operator's file and pass what another master has delivered since.
        boolean owesLater = queue.stream()
                .limit(floor)
                .anyMatch(
                        message -> isDelivered(message, broker.store) && !wasDeliveredBefore(message, table.putBack()));
        boolean isPutBack = !followed.contains(table.putBack()) && table.putBack() > restoredAt && !owesLater;
        for (int at = 0; at < queue.size(); at++) {
            boolean delivered = isDelivered(queue.get(at), broker.store);
            boolean putBack = isPutBack && wasDeliveredBefore(queue.get(at), table.putBack());
            if (at >= start.twin() && at < start.own() && (putBack || !delivered)) {
                Exemption exemption = passed.get(queue.get(at));
                if (putBack || exemption == null) {
                    throw delivered
                            ? start.violation(Violation.Kind.FILE_NOT_FOLLOWED, "does not repeat offset " + at)
                            : start.violation(Violation.Kind.SKIPS, "skips offset " + at);
                }
                used.add(exemption);
            } else if (delivered && at >= start.own() && at < start.twin()) {
                throw start.violation(Violation.Kind.REPEATS, "repeats offset " + at);
            } else if (delivered && at >= start.own() && at < floor && !putBack) {
                throw start.violation(Violation.Kind.UNPROTECTED, "needlessly repeats offset " + at);
            }
        }
        used.forEach(oracle::exempt);
    }
}
