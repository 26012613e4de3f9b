package io.tidemark.broker.simulation;

import io.tidemark.broker.wire.Forecast;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks that a forecast is true. It asks the members just before their master fails. If one of them said PROTECTED and takes over,
 * it must have what Tidemark had then, whichever {@link Exemption} applies.
 */
final class Pledges {
    /** How long after a fault the forecasts may still ignore it. */
    private static final int NOTICE_MILLIS = 8_000;

    private static final Set<Event.Kind> FAILURES =
            EnumSet.of(Event.Kind.STOP, Event.Kind.CRASH, Event.Kind.POWER_CUT, Event.Kind.PROMOTE);
    /** The events that are no second fault. */
    private static final Set<Event.Kind> HARMLESS = EnumSet.of(
            Event.Kind.PASS,
            Event.Kind.PRODUCE,
            Event.Kind.PRODUCE_DELAYED,
            Event.Kind.CONSUME,
            Event.Kind.CONSUME_AND_COMMIT,
            Event.Kind.CONSUME_AND_AWAIT_COMMIT,
            Event.Kind.CONSUME_AND_FAIL,
            Event.Kind.COPY_STORE,
            Event.Kind.BACK_UP_TIDEMARK,
            Event.Kind.START,
            Event.Kind.SET_CLOCK,
            Event.Kind.NEW_ADDRESS);

    private final World world;
    private final Set<Host> pledged = new HashSet<>();
    private final Map<Position, Move> owed = new HashMap<>();

    private long faultMillis = -NOTICE_MILLIS;
    /** The {@link Duty#rank} of the failed master's successor. */
    private int successor;

    Pledges(World world) {
        this.world = world;
    }

    /** Must be called before an event is played on a host. */
    void before(Event.Kind kind, Host host) {
        SimulatedBroker master = world.masterHost.broker;
        if (HARMLESS.contains(kind) || (kind == Event.Kind.PROMOTE && master == null)) {
            return;
        }
        pledged.clear();
        if (!FAILURES.contains(kind)) {
            faultMillis = world.millis;
        } else if (master != null
                && (kind == Event.Kind.PROMOTE || host.equals(master.host))
                && world.millis - faultMillis >= NOTICE_MILLIS
                && isProtected(master)) {
            world.replicaSet().stream()
                    .filter(member -> member.broker != null && isProtected(member.broker))
                    .forEach(pledged::add);
            successor = master.duty.rank + 1;
            Position.ALL.forEach(position -> owed.put(position, world.oracle.protection.stored(position)));
        }
    }

    /** A member that is paused or cut off sends no report, and a node knows which slaves are connected. */
    private boolean isProtected(SimulatedBroker member) {
        if (member.plugin == null
                || member.paused
                || member.deposed
                || member.host.cutOff
                || !world.tidemark.isUp()
                || world.tidemark.nodes != Setup.Nodes.CURRENT
                || (member.isSlave() && member.host.link == Host.Link.DOWN)) {
            return false;
        }
        Forecast forecast = member.plugin.forecast();
        world.trace(() -> member.host.name + " forecasts " + forecast.outcome + " " + forecast.kind);
        // A slave may be a second behind, and says so.
        return forecast.outcome == Forecast.Outcome.PROTECTED && forecast.behindMillis <= 0;
    }

    /** @throws Violation if a consumer repeats messages although its broker has forecast protection */
    void check(Start start) {
        SimulatedBroker broker = start.broker();
        Position position = start.position();
        if (!pledged.contains(broker.host) || broker.duty.rank != successor || world.oracle.resets.mayHold(position)) {
            return;
        }
        world.oracle.coverage.pledgedStarts++;
        long floor = world.oracle.floor(position, start.queue(), owed.getOrDefault(position, Move.NONE));
        if (Math.max(start.own(), Objects.requireNonNullElse(start.offset(), 0L)) < floor) {
            throw start.violation(Violation.Kind.FALSE_FORECAST, "repeats offset " + (floor - 1) + " after PROTECTED");
        }
    }

    /** @throws Violation unless every member of a healed site forecasts protection */
    void requireProtected() {
        faultMillis = -NOTICE_MILLIS;
        for (SimulatedBroker member : world.brokers()) {
            if (world.tidemark.nodes == Setup.Nodes.CURRENT && !isProtected(member)) {
                throw new Violation(
                        Violation.Kind.FALSE_FORECAST,
                        member.host.name + " is healed, but does not forecast protection");
            }
        }
    }
}
