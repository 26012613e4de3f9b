package io.tidemark.server.handler.lag;

import io.tidemark.advice.GroupAdvice;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.lag.DescribeGroupLagRequestHeader;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagPaging;
import io.tidemark.core.protocol.lag.QueueReportBody.Queue;
import io.tidemark.server.lag.GroupTally;
import io.tidemark.server.lag.LagView;
import io.tidemark.server.lag.NodeLag;
import io.tidemark.server.lag.RowLag;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.request.RequestHandler;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.table.OffsetRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Handles {@code DESCRIBE_GROUP_LAG}: returns a group's lag and status, and one page of its positions. */
public final class DescribeGroupLagHandler implements RequestHandler {
    /** A message of this age can be ahead of a stalled queue's in the work of their consumer. */
    private static final long OLD_MILLIS = 20_000;

    private final BrokerNames brokers;
    private final TableScans scans;
    private final NodeLag lag;

    public DescribeGroupLagHandler(BrokerNames brokers, TableScans scans, NodeLag lag) {
        this.brokers = brokers;
        this.scans = scans;
        this.lag = lag;
    }

    @Override
    public void handle(RemotingCommand request, RequestExchange exchange) {
        DescribeGroupLagRequestHeader header = DescribeGroupLagRequestHeader.from(request.extFields());
        String group = NameFields.requireGroup(request.extFields(), FieldName.CONSUMER_GROUP);
        scans.submit(exchange, header.consistency(), new GroupScan(group, header.paging(), request.extFields()));
    }

    private final class GroupScan implements TableScan {
        private final GroupTally tally;
        private final LagPage<QueueItem> page;
        private final List<QueueItem> withoutOffset = new ArrayList<>();

        /** The number of stalled queues of each consumer, on all pages. */
        private final Map<String, Integer> stalledByConsumer = new HashMap<>();

        /** Likewise, the number of queues that are stalled or have an old message. */
        private final Map<String, Integer> behindByConsumer = new HashMap<>();

        private final int withoutOffsetMax;
        private final boolean large;

        /** Null until the group's first row. */
        private @Nullable LagView view;

        GroupScan(String group, LagPaging paging, ExtFields fields) {
            this.tally = lag.view().tally(group);
            this.page = new LagPage<>(paging, fields);
            this.withoutOffsetMax = paging.after().isEmpty() ? paging.max() : 0;
            this.large = paging.max() > LagPaging.MAX_DEFAULT;
        }

        @Override
        public void row(String key, OffsetRow offsets) {
            if (!RowKey.isOfGroup(key, tally.group())) {
                return;
            }
            if (view == null) {
                view = lag.view();
            }
            RowLag row = view.row(key, offsets);
            tally.add(row);
            for (int i = 0; i < offsets.size(); i++) {
                QueueItem item = new QueueItem(row, i, offsets.queueId(i), row.position(i));
                page.offer(item.standing(), item.lag().lag(), key, item.queueId(), item);
                count(item);
            }
            addQueuesWithoutOffset(row);
        }

        private void count(QueueItem item) {
            boolean isStalled = item.lag().status() == GroupStatus.STALLED;
            if (isStalled) {
                stalledByConsumer.merge(item.consumer(), 1, Integer::sum);
            }
            if (isStalled || item.lag().lagMillis() >= OLD_MILLIS) {
                behindByConsumer.merge(item.consumer(), 1, Integer::sum);
            }
        }

        /**
         * If several of a consumer's queues stall, the consumer or a service behind it is at fault, and not one message. A consumer
         * that has other old messages may not have begun this one.
         */
        private GroupLagBody.Position toPosition(QueueItem item) {
            return item.toPosition(stalledByConsumer.getOrDefault(item.consumer(), 0) == 1
                    && (item.row().isBegun(item.queueId()) || behindByConsumer.getOrDefault(item.consumer(), 0) == 1));
        }

        private void addQueuesWithoutOffset(RowLag row) {
            for (Queue queue : row.queuesWithoutOffset()) {
                QueueItem item = new QueueItem(row, QueueItem.NO_OFFSET, queue.queueId(), row.position(queue));
                count(item);
                if (withoutOffset.size() < withoutOffsetMax && page.admits(item.standing())) {
                    withoutOffset.add(item);
                }
            }
        }

        @Override
        public boolean isLarge() {
            return large;
        }

        @Override
        public void respond(ScanResponder responder) {
            if (view == null) {
                responder.missing(ErrorKind.NOT_FOUND, "the group has no positions");
                return;
            }
            view.addMissingRows(Map.of(tally.group(), tally), key -> true).forEach(this::addQueuesWithoutOffset);
            GroupLagBody body = new GroupLagBody(
                    tally.summary(lag.series(tally.group()), lag.rates(tally.group()), page::shown, view.nowMillis()),
                    page.items().stream().map(this::toPosition).toList(),
                    page.statuses(),
                    page.next(),
                    page.unknown(),
                    withoutOffset.stream()
                            .sorted(Comparator.comparing(item -> item.row().key()))
                            .map(this::toPosition)
                            .toList(),
                    List.of());
            page.respond(
                    responder,
                    responder.revision(),
                    GroupAdvice.addTo(body, brokers.told("")).encode());
        }
    }
}
