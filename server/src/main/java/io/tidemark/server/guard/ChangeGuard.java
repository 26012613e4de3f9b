package io.tidemark.server.guard;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.guard.OperatorChange.Target;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.server.verdict.BrokerMembers;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetRow;
import io.tidemark.table.OffsetView;
import io.tidemark.table.RowSelection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link ChangeRules} to an operator's request before it is proposed. Thread-safe; never blocks.
 *
 * <p>A change that passes the rules without a look at the table is proposed at once, so it keeps its place among its connection's
 * writes. Any other change waits for a linearizable scan, so a node that lags or has no leader rejects nothing for a wrong reason. The
 * state machine does not check, so a change can pass just after its broker has detached or begun to observe.
 */
public final class ChangeGuard {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeGuard.class);

    private final BrokerNames names;
    private final BrokerMembers members;
    private final Predicate<String> isForgotten;
    private final NodeLag lag;
    private final TableScans scans;
    private final Committers committers;

    public ChangeGuard(
            BrokerNames names,
            BrokerMembers members,
            Predicate<String> isForgotten,
            NodeLag lag,
            TableScans scans,
            Committers committers) {
        this.names = names;
        this.members = members;
        this.isForgotten = isForgotten;
        this.lag = lag;
        this.scans = scans;
        this.committers = committers;
    }

    /** Proposes a change of listed positions, or rejects its request. */
    public void admit(OperatorChange change, RequestExchange exchange, Runnable propose) {
        check(change, exchange, rejectOr(propose, exchange));
    }

    /** Passes on the objection to a change, if there is one. Fails the exchange instead if the table cannot be read. */
    public void check(OperatorChange change, RequestExchange exchange, Consumer<Optional<ChangeObjection>> result) {
        TableFacts table = new TableFacts(change.targets());
        if (objection(change, table, exchange).isEmpty()) {
            result.accept(Optional.empty());
        } else {
            scan(() -> objection(change, table, exchange), table::add, exchange, result);
        }
    }

    /** Proposes the deletion of some rows, or rejects its request. */
    public void admitDelete(RowSelection rows, RemotingCommand request, RequestExchange exchange, Runnable propose) {
        admit(
                rows,
                row -> true,
                brokers -> OperatorChange.of(ChangeKind.DELETE, request, anyRowOf(brokers, "any", OffsetView.NONE)),
                exchange,
                propose);
    }

    /** Proposes a copy of some rows to another group, or rejects its request. */
    public void admitClone(
            RowSelection rows, String group, RemotingCommand request, RequestExchange exchange, Runnable propose) {
        admit(
                rows,
                row -> !RowKey.isOfDerivedTopic(row),
                brokers -> OperatorChange.of(ChangeKind.CLONE, request, anyRowOf(brokers, group, 0)),
                exchange,
                propose);
    }

    /** The rules for deletes and clones ignore topics and queues, so one position stands for each broker. */
    private static List<Target> anyRowOf(Set<String> brokers, String group, long offset) {
        return brokers.stream()
                .map(broker -> new Target(PositionKey.of(broker, "any", group, 0), offset))
                .toList();
    }

    /** A selection names no rows. Without the scan, one broker would block the groups that exist only on other brokers. */
    private void admit(
            RowSelection rows,
            Predicate<String> isChanged,
            Function<Set<String>, OperatorChange> changeOn,
            RequestExchange exchange,
            Runnable propose) {
        TableFacts unread = new TableFacts(List.of());
        Set<String> covered =
                rows.broker().equals(RowSelection.ANY_BROKER) ? rules().claimedBrokers() : Set.of(rows.broker());
        if (objection(changeOn.apply(covered), unread, exchange).isEmpty()) {
            propose.run();
            return;
        }
        Set<String> affected = new HashSet<>();
        scan(
                () -> objection(changeOn.apply(affected), unread, exchange),
                (row, offsets) -> {
                    if (rows.matches(row) && isChanged.test(row)) {
                        affected.add(RowKey.broker(row));
                    }
                },
                exchange,
                rejectOr(propose, exchange));
    }

    private void scan(
            Supplier<Optional<ChangeObjection>> objection,
            BiConsumer<String, OffsetRow> reader,
            RequestExchange exchange,
            Consumer<Optional<ChangeObjection>> result) {
        scans.submit(exchange, Consistency.LINEARIZABLE, new TableScan() {
            @Override
            public void row(String row, OffsetRow offsets) {
                reader.accept(row, offsets);
            }

            @Override
            public void respond(ScanResponder table) {
                Optional<ChangeObjection> found = objection.get();
                if (found.filter(ChangeObjection::mayPass).isPresent()) {
                    // The topic may have been created just now, or the broker may be reconnecting after an election.
                    lag.afterEarlyReports(() -> decideAgain(objection, exchange, result));
                } else {
                    result.accept(found);
                }
            }

            @Override
            public boolean isLarge() {
                return false;
            }
        });
    }

    private static void decideAgain(
            Supplier<Optional<ChangeObjection>> objection,
            RequestExchange exchange,
            Consumer<Optional<ChangeObjection>> result) {
        try {
            result.accept(objection.get());
        } catch (RuntimeException e) {
            LOG.error("cannot check request code={}", exchange.request().code(), e);
            exchange.fail(ErrorKind.INTERNAL, "internal error, see the node's log");
        }
    }

    private static Consumer<Optional<ChangeObjection>> rejectOr(Runnable propose, RequestExchange exchange) {
        return objection -> objection.ifPresentOrElse(
                found -> exchange.fail(ErrorKind.REFUSED, found.reason().get()), propose);
    }

    private Optional<ChangeObjection> objection(OperatorChange change, TableFacts table, RequestExchange exchange) {
        return rules().objection(change, table, rows -> committers.otherThan(exchange, rows));
    }

    private ChangeRules rules() {
        return new ChangeRules(
                members.states(), members::isForcedToObserve, isForgotten, members.neighbours(), lag.view(), names);
    }
}
