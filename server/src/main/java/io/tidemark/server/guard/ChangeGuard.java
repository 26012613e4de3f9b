package io.tidemark.server.guard;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.ChangeTerms;
import io.tidemark.core.protocol.ChangeTerms.Reach;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.guard.OperatorChange.Target;
import io.tidemark.server.lag.Inquiries;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NodeStore;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.server.verdict.BrokerMembers;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetRow;
import io.tidemark.table.OffsetView;
import io.tidemark.table.RowSelection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link ChangeRules} to an operator's request before it is proposed. Thread-safe; never blocks.
 *
 * <p>A change that passes the rules by the brokers' last reports alone is proposed at once, so it keeps its place among its connection's
 * writes. Any other change waits for a linearizable scan, so a node that lags or has no leader rejects nothing for a wrong reason, and may
 * wait for its brokers to report again. The state machine does not check, so a change can pass just after its broker has detached.
 */
public final class ChangeGuard {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeGuard.class);

    /** For how long a topic's facts spare the next request a question. A command sends its change just after its check. */
    private static final Duration FACTS_AGE = Duration.ofSeconds(2);

    /** A master that is in contact again writes within this time. */
    private static final long RECONNECT_MILLIS = 1_500;

    private final NodeStore store;
    private final BrokerNames names;
    private final BrokerMembers members;
    private final NodeLag lag;
    private final TableScans scans;
    private final PastReader history;

    public ChangeGuard(NodeStore store, BrokerNames names, BrokerMembers members, NodeLag lag, TableScans scans) {
        this.store = store;
        this.names = names;
        this.members = members;
        this.lag = lag;
        this.scans = scans;
        this.history = new PastReader(store);
    }

    /** Proposes a change of listed positions, or rejects its request. */
    public void admit(OperatorChange change, RequestExchange exchange, Runnable propose) {
        check(
                change,
                exchange,
                objection -> objection.ifPresentOrElse(
                        found -> exchange.fail(ErrorKind.REFUSED, found.reason().get()), propose));
    }

    /** Passes on the objection to a change, if there is one. Fails the exchange instead if the table or the history cannot be read. */
    public void check(OperatorChange change, RequestExchange exchange, Consumer<Optional<ChangeObjection>> result) {
        history.read(change, exchange, past -> guarded(exchange, () -> check(change, past, exchange, result)));
    }

    private void check(
            OperatorChange change, Past past, RequestExchange exchange, Consumer<Optional<ChangeObjection>> result) {
        TableFacts table = new TableFacts(change.targets());
        ChangeRules unread = rules(change, past, FACTS_AGE);
        if (!unread.needsTable()
                && unread.objection(table).isEmpty()
                && unread.questions(Optional.empty()).isEmpty()) {
            result.accept(Optional.empty());
            return;
        }
        scan(exchange, table::add, () -> {
            ChangeRules rules = rules(change, past, FACTS_AGE);
            Optional<ChangeObjection> found = rules.objection(table);
            Optional<ChangeObjection> doubt = found.filter(ChangeObjection::mayPass);
            Map<String, Set<String>> questions = rules.questions(doubt);
            if (doubt.isEmpty() && (found.isPresent() || questions.isEmpty())) {
                result.accept(found);
            } else {
                var unused = reports(questions)
                        .thenRun(() -> guarded(
                                exchange,
                                () -> result.accept(rules(change, past, FACTS_AGE.plus(Inquiries.TIMEOUT))
                                        .objection(table))));
            }
        });
    }

    /** Waits for the facts of some topics. Without a broker to ask, one may be reconnecting after an election. */
    private CompletableFuture<?> reports(Map<String, Set<String>> questions) {
        return questions.isEmpty()
                ? new CompletableFuture<Boolean>().completeOnTimeout(false, RECONNECT_MILLIS, TimeUnit.MILLISECONDS)
                : CompletableFuture.allOf(questions.entrySet().stream()
                        .map(question -> lag.inquiries().ask(question.getKey(), question.getValue()))
                        .toArray(CompletableFuture<?>[]::new));
    }

    /** Proposes the deletion of some rows, or rejects its request. */
    public void admitDelete(RowSelection rows, RemotingCommand request, RequestExchange exchange, Runnable propose) {
        admit(
                OperatorChange.of(ChangeKind.DELETE, request, List.of()),
                rows,
                row -> Optional.of(new Target(new PositionKey(row, 0), OffsetView.NONE)),
                exchange,
                propose);
    }

    /** Proposes a copy of some rows to another group, or rejects its request. */
    public void admitClone(
            RowSelection rows, String group, RemotingCommand request, RequestExchange exchange, Runnable propose) {
        admit(
                OperatorChange.of(ChangeKind.CLONE, request, List.of()),
                rows,
                row -> RowKey.isOfDerivedTopic(row)
                        ? Optional.empty()
                        : Optional.of(new Target(PositionKey.of(RowKey.broker(row), RowKey.topic(row), group, 0), 0)),
                exchange,
                propose);
    }

    /** A selection names no rows, so a scan finds them. The rules for deletes and clones ignore queues, so one position stands for each row. */
    private void admit(
            OperatorChange change,
            RowSelection rows,
            Function<String, Optional<Target>> targetOf,
            RequestExchange exchange,
            Runnable propose) {
        if (store.claims().isEmpty()
                && change.kind() == ChangeKind.DELETE
                && !change.terms().reach().isWhole()) {
            propose.run();
            return;
        }
        ChangeTerms terms =
                change.terms().reach() == Reach.UNSTATED && rows.broker().equals(RowSelection.ANY_BROKER)
                        ? change.terms().reaching(rows.topic().isEmpty() ? Reach.GROUPS : Reach.TOPICS)
                        : change.terms();
        List<Target> targets = new ArrayList<>();
        scan(
                exchange,
                (row, offsets) -> {
                    if (rows.matches(row)) {
                        targetOf.apply(row).ifPresent(targets::add);
                    }
                },
                () -> admit(new OperatorChange(change.kind(), terms, 0, targets), exchange, propose));
    }

    private void scan(RequestExchange exchange, BiConsumer<String, OffsetRow> reader, Runnable then) {
        scans.submit(exchange, Consistency.LINEARIZABLE, new TableScan() {
            @Override
            public void row(String row, OffsetRow offsets) {
                reader.accept(row, offsets);
            }

            @Override
            public void respond(ScanResponder table) {
                then.run();
            }

            @Override
            public boolean isLarge() {
                return false;
            }
        });
    }

    /** A future or a history thread would keep an exception to itself, and leave the request without a response. */
    private static void guarded(RequestExchange exchange, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            LOG.error("cannot check request code={}", exchange.request().code(), e);
            exchange.fail(ErrorKind.INTERNAL, "internal error, see the node's log");
        }
    }

    private ChangeRules rules(OperatorChange change, Past past, Duration factsAge) {
        return new ChangeRules(change, past, new Site(names, members, store::isForgotten, lag, factsAge));
    }
}
