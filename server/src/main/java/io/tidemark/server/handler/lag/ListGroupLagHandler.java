package io.tidemark.server.handler.lag;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.lag.GroupLagListBody;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.LagPaging;
import io.tidemark.core.protocol.lag.ListGroupLagRequestHeader;
import io.tidemark.server.lag.GroupTally;
import io.tidemark.server.lag.LagView;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.lag.TableTally;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.BrokerScope;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.table.FrozenOffsets;
import io.tidemark.table.OffsetRow;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Handles {@code LIST_GROUP_LAG}: returns groups with their lag and status, one page at a time. */
public final class ListGroupLagHandler implements RequestHandler {
    private final BrokerNames brokers;
    private final TableScans scans;
    private final NodeLag lag;

    public ListGroupLagHandler(BrokerNames brokers, TableScans scans, NodeLag lag) {
        this.brokers = brokers;
        this.scans = scans;
        this.lag = lag;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        ExtFields fields = request.extFields();
        ListGroupLagRequestHeader header = ListGroupLagRequestHeader.from(fields);
        if (!header.topic().isEmpty()) {
            NameFields.requireTopic(fields, FieldName.TOPIC);
        }
        if (!header.brokerName().isEmpty()) {
            NameFields.requireBroker(fields, brokers);
        }
        scans.submit(exchange, header.consistency(), new GroupsScan(header, BrokerScope.of(fields, brokers), fields));
    }

    /**
     * Adds up all matching groups, because the order and the counts depend on all of them. Scans run one after another,
     * and only while they respond, so one set of totals is in memory at a time.
     */
    private final class GroupsScan implements TableScan {
        private final ListGroupLagRequestHeader header;
        private final BrokerScope scope;
        private final String search;
        private final LagPage<GroupTally> page;

        /** A time by which the table kept moved times. A position without such a time has not moved since. */
        private long trackedSinceMillis;

        GroupsScan(ListGroupLagRequestHeader header, BrokerScope scope, ExtFields fields) {
            this.header = header;
            this.scope = scope;
            this.search = header.search().toLowerCase(Locale.ROOT);
            this.page = new LagPage<>(header.paging(), fields);
        }

        @Override
        public boolean looksAtEveryRow() {
            return false;
        }

        @Override
        public void row(String row, OffsetRow offsets) {}

        @Override
        public boolean isLarge() {
            return header.paging().max() > LagPaging.MAX_DEFAULT;
        }

        @Override
        public void respond(ScanResponder responder) {
            boolean allRows = scope.all() && header.topic().isEmpty() && header.idleMillis() == 0;
            Optional<TableTally> sampled =
                    responder.stale() && allRows ? lag.recentIfLarge(responder.table()) : Optional.empty();
            if (sampled.isPresent()) {
                sampled.get().groups().values().stream()
                        .filter(tally -> matches(tally.group()))
                        .forEach(this::offer);
            } else {
                scan(responder.table());
            }
            long nowMillis = lag.view().nowMillis();
            List<GroupLagSummary> groups = page.items().stream()
                    .map(tally -> tally.summary(
                            lag.shortSeries(tally.group()), lag.rates(tally.group()), page::shown, nowMillis))
                    .toList();
            long revision = sampled.map(TableTally::revision).orElse(responder.revision());
            page.respond(
                    responder,
                    revision,
                    new GroupLagListBody(groups, page.statuses(), page.next(), page.unknown()).encode());
        }

        private void scan(FrozenOffsets table) {
            LagView view = lag.view();
            trackedSinceMillis = lag.movesKnownSinceMillis();
            for (GroupTally tally : tally(table, view)) {
                long movedMillis = tally.movedMillis() == 0 ? trackedSinceMillis : tally.movedMillis();
                if (Math.max(0, view.nowMillis() - movedMillis) >= header.idleMillis()) {
                    offer(tally);
                }
            }
        }

        private void offer(GroupTally tally) {
            page.offer(tally.standing(), tally.lag(), tally.group(), 0, tally);
        }

        private boolean matches(String group) {
            return search.isEmpty() || group.toLowerCase(Locale.ROOT).contains(search);
        }

        private Collection<GroupTally> tally(FrozenOffsets table, LagView view) {
            Map<String, GroupTally> tallies = new HashMap<>();
            table.<RuntimeException>forEachRow((row, offsets) -> {
                if (header.idleMillis() > 0 && offsets.movedSeconds() != 0) {
                    trackedSinceMillis = Math.min(trackedSinceMillis, 1_000 * offsets.movedSeconds());
                }
                if (covers(row)) {
                    String group = RowKey.group(row);
                    if (matches(group)) {
                        tallies.computeIfAbsent(group, view::tally).add(view.row(row, offsets));
                    }
                }
            });
            view.addMissingRows(tallies, this::covers);
            return tallies.values();
        }

        private boolean covers(String row) {
            return scope.covers(row) && (header.topic().isEmpty() || RowKey.isOfTopic(row, header.topic()));
        }
    }
}
