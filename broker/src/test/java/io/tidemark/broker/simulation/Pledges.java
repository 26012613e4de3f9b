package io.tidemark.broker.simulation;

import io.tidemark.advice.verdict.Verdicts;
import io.tidemark.broker.wire.Forecast;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.Verdict;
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
 * Checks that a forecast is true. It asks the members just before their master fails. If one of them said PROTECTED and takes over,
 * it must have what Tidemark had then, whichever {@link Exemption} applies.
 */
final class Pledges {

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
            Event.Kind.NEW_ADDRESS,
            Event.Kind.REJOIN,
            Event.Kind.TIDEMARK_UP);

    private final World world;
    private final Set<Host> pledged = new HashSet<>();
    private final Map<Position, Move> owed = new HashMap<>();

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
        if (FAILURES.contains(kind)
                && master != null
                && (kind == Event.Kind.PROMOTE || host.equals(master.host))
                && world.tidemark.nodes == Setup.Nodes.CURRENT) {
            // Each member is judged as if it were the only successor, which checks more failovers than the whole
            // broker's verdict would.
            for (Host member : world.replicaSet()) {
                if (isProtected(master, member.equals(master.host) ? List.of() : List.of(member))) {
                    pledged.add(member);
                }
            }
            if (kind == Event.Kind.POWER_CUT && world.setup.electsSlaves()) {
                // The verdict is then about the election, and not about a master that returns before it.
                pledged.remove(master.host);
            }
            successor = master.duty.rank + 1;
            Position.ALL.forEach(position -> owed.put(position, world.oracle.protection.stored(position)));
        }
    }

    /** Ends the forecasts after a second fault that is no event of its own. */
    void cancel() {
        pledged.clear();
    }

    private boolean isProtected(SimulatedBroker master, List<Host> slaves) {
        List<MemberReport.Peer> peers = slaves.stream()
                .map(slave -> new MemberReport.Peer(slave.name, world.replicas.isConnected(slave, master), 0))
                .toList();
        List<Verdicts.Heard> reports = new ArrayList<>();
        report(master.host, peers).ifPresent(reports::add);
        slaves.forEach(slave -> report(slave, List.of()).ifPresent(reports::add));
        BrokerVerdict verdict = Verdicts.of(
                "broker-a",
                new Verdicts.Claim(world.tidemark.token(), master.address(), true, master.observes),
                reports,
                true);
        world.trace(() -> "the site forecasts " + verdict.verdict() + ": " + verdict.cause());
        // A protected slave may be up to a second behind, and says so.
        return verdict.verdict() == Verdict.PROTECTED
                && verdict.members().stream().allMatch(member -> member.behindMillis() <= 0);
    }

    private Optional<Verdicts.Heard> report(Host host, List<MemberReport.Peer> peers) {
        SimulatedBroker member = host.broker;
        if (member == null || member.plugin == null || !world.oracle.protection.isInContact(member)) {
            return Optional.empty();
        }
        Forecast own = member.plugin.status().forecast();
        boolean lies = world.setup.bug() == Setup.Bug.RISK_IGNORED;
        MemberReport.Forecast forecast = new MemberReport.Forecast(
                lies ? Verdict.PROTECTED : Verdict.valueOf(own.outcome.name()),
                own.kind,
                own.cause,
                own.remedy,
                own.role,
                own.token,
                lies ? 0 : own.behindMillis,
                own.repeats == null ? -1 : own.repeats.without,
                own.repeats == null ? -1 : own.repeats.with,
                own.skippedGroups);
        return Optional.of(new Verdicts.Heard(
                new MemberReport(
                        member.address(),
                        1,
                        1,
                        false,
                        member.observes ? "observe" : "full",
                        "",
                        "",
                        forecast,
                        host.name,
                        peers,
                        List.of(),
                        Map.of(),
                        Map.of(),
                        null,
                        List.of()),
                0));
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

    /** @throws Violation unless the verdict of a healed site is PROTECTED */
    void requireProtected() {

        if (world.tidemark.nodes == Setup.Nodes.CURRENT
                && !isProtected(Objects.requireNonNull(world.masterHost.broker), world.slaveHosts)) {
            throw new Violation(Violation.Kind.FALSE_FORECAST, "the site is healed, but its verdict is not PROTECTED");
        }
    }
}
