package io.tidemark.server.routing;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.BrokerRowsBody;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.PositionList;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.access.Caller;
import io.tidemark.server.audit.AuditEvent;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.request.BatchBounds;
import io.tidemark.server.request.RequestExchange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates audit events. An event records either an audited request and its outcome, or a request whose sender lacks
 * a required permission.
 */
public final class RequestAudit {

    /**
     * Maximum number of a batch's positions that are logged with their offsets. This is enough for the reset of one
     * topic.
     */
    private static final int POSITIONS_LOGGED_MAX = 100;

    /** Maximum number of a broker's deleted rows that are logged by name. */
    private static final int ROWS_LOGGED_MAX = 100;

    /** The request fields that are logged. Other fields may hold secrets, and a request may have thousands. */
    private static final Set<String> LOGGED_FIELDS = Set.of(
            FieldName.TOPIC,
            FieldName.CONSUMER_GROUP,
            FieldName.GROUP_NAME,
            FieldName.GROUP,
            FieldName.SOURCE_GROUP,
            FieldName.DESTINATION_GROUP,
            FieldName.BROKER_NAME,
            FieldName.ALL_BROKERS,
            FieldName.CLEAN_OFFSET,
            FieldName.CONFIG_TYPE,
            FieldName.QUEUE_ID,
            FieldName.OFFSET,
            FieldName.SHIFT,
            FieldName.OWNER,
            FieldName.EPOCH,
            FieldName.ACTING,
            FieldName.PREVIOUS_TOKEN,
            FieldName.TOKEN,
            FieldName.NODE,
            FieldName.RAFT,
            FieldName.NAME,
            FieldName.REASON,
            FieldName.OPERATION,
            FieldName.KIND,
            FieldName.INFORMATIONAL,
            FieldName.TEXT,
            FieldName.UNDOES);

    private final AuditLog log;

    public RequestAudit(AuditLog log) {
        this.log = log;
    }

    /** Logs the request when it completes, if requests of its kind are audited. */
    void watch(ServedRequest served, RemotingCommand request, Caller caller, RequestExchange exchange) {
        if (served.isAudited(request)) {
            Map<String, Object> about = about(served, request);
            exchange.whenResponded((response, error) -> completed(served, about, caller, response, error));
        } else if (served == ServedRequest.READ_OPERATION) {
            // Its handler checks the permissions, after the router has admitted the request.
            exchange.whenResponded((response, error) -> {
                if (error == ErrorKind.NO_PERMISSION) {
                    rejected(served, caller, String.valueOf(response.remark()));
                }
            });
        }
    }

    void rejected(ServedRequest served, Caller caller, String remark) {
        log.tellOnce(new AuditEvent(
                caller, served.name(), Map.of(), ErrorKind.NO_PERMISSION.name(), Map.of("remark", remark)));
    }

    private void completed(
            ServedRequest served,
            Map<String, Object> about,
            Caller caller,
            RemotingCommand response,
            @Nullable ErrorKind error) {
        ExtFields fields = response.extFields();
        Map<String, Object> logged = new LinkedHashMap<>();
        fields.forEach((name, value) -> {
            if (!name.equals(FieldName.REVISION) && !name.equals(FieldName.ERROR_KIND)) {
                logged.put(name, value);
            }
        });
        if (response.remark() != null) {
            logged.put("remark", response.remark());
        }
        AuditEvent event =
                new AuditEvent(caller, served.name(), about, error == null ? AuditEvent.SUCCESS : error.name(), logged);
        if (error == ErrorKind.OUTCOME_UNKNOWN || (error == null && !event.isUnfinished())) {
            log.tell(event, AnswerHeader.from(fields).revision());
        } else {
            log.tellOnce(event);
        }
    }

    private static Map<String, Object> about(ServedRequest served, RemotingCommand request) {
        Map<String, Object> about = new LinkedHashMap<>();
        request.extFields().forEach((name, value) -> {
            if (LOGGED_FIELDS.contains(name)) {
                about.put(name, bounded(value));
            }
        });
        if (served.isBatch() && !BatchBounds.isTooLarge(request)) {
            CommitOffsetsBody body = CommitOffsetsBody.decode(request.body());
            about.put(FieldName.POSITIONS, body.positions().size());
            about.put("offsets", offsets(body));
        }
        if (served == ServedRequest.WRITE_BROKER_OFFSETS) {
            List<String> deleted = BrokerRowsBody.deletedRows(request.body());
            about.put("deletedRows", deleted.size());
            about.put(
                    "rows",
                    deleted.stream()
                            .limit(ROWS_LOGGED_MAX)
                            .map(RequestAudit::bounded)
                            .toList());
        }
        return about;
    }

    /** Returns the first positions of the batch, in the layout of {@code consumerOffset.json}. */
    private static Map<String, Map<Integer, Long>> offsets(CommitOffsetsBody body) {
        PositionList positions = body.positions();
        Map<String, Map<Integer, Long>> offsets = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(positions.size(), POSITIONS_LOGGED_MAX); i++) {
            int row = positions.rowOf(i);
            String key = positions.topic(row)
                    + '@'
                    + positions.group(row)
                    + (positions.broker(row).isEmpty() ? "" : '@' + positions.broker(row));
            offsets.computeIfAbsent(bounded(key), first -> new TreeMap<>()).put(positions.queueId(i), body.offset(i));
        }
        return offsets;
    }

    /** Truncates text to the maximum length of a row key. A valid name is never that long, so it is never truncated. */
    private static String bounded(String text) {
        return text.length() <= RowKey.LENGTH_MAX ? text : text.substring(0, RowKey.LENGTH_MAX) + "...";
    }
}
