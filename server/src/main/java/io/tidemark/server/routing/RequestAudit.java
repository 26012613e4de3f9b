package io.tidemark.server.routing;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.PositionList;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.access.Caller;
import io.tidemark.server.access.NoPermissionException;
import io.tidemark.server.audit.AuditEvent;
import io.tidemark.server.audit.AuditLog;
import io.tidemark.server.request.BatchBounds;
import io.tidemark.server.request.RequestExchange;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tells the audit log what operators ask for and what becomes of it, and who is refused for want of a permission. */
public final class RequestAudit {

    /** Of a batch that are told with their offsets; enough for a reset of a topic. */
    private static final int POSITIONS_TOLD_MAX = 100;

    /** Those that say what a request is about. Others may be secrets, or there may be a thousand of them. */
    private static final Set<String> TOLD_FIELDS = Set.of(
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
            FieldName.NODE,
            FieldName.RAFT);

    private final AuditLog log;

    public RequestAudit(AuditLog log) {
        this.log = log;
    }

    /** Tells of a request when it is answered, if it is one to tell of. */
    void watch(ServedRequest served, RemotingCommand request, Caller caller, RequestExchange exchange) {
        if (served.isAudited(request)) {
            Map<String, Object> about = about(served, request);
            exchange.whenAnswered((answer, error) -> answered(served, about, caller, answer, error));
        }
    }

    void refused(ServedRequest served, NoPermissionException refusal) {
        log.tellOnce(new AuditEvent(
                refusal.caller(),
                served.name(),
                Map.of(),
                ErrorKind.NO_PERMISSION.name(),
                Map.of("remark", refusal.remark())));
    }

    private void answered(
            ServedRequest served,
            Map<String, Object> about,
            Caller caller,
            RemotingCommand answer,
            @Nullable ErrorKind error) {
        ExtFields fields = answer.extFields();
        Map<String, Object> told = new LinkedHashMap<>();
        fields.forEach((name, value) -> {
            if (!name.equals(FieldName.REVISION) && !name.equals(FieldName.ERROR_KIND)) {
                told.put(name, value);
            }
        });
        if (answer.remark() != null) {
            told.put("remark", answer.remark());
        }
        AuditEvent event =
                new AuditEvent(caller, served.name(), about, error == null ? AuditEvent.SUCCESS : error.name(), told);
        if (error == ErrorKind.OUTCOME_UNKNOWN || (error == null && !event.isUnfinished())) {
            log.tell(event, AnswerHeader.from(fields).revision());
        } else {
            log.tellOnce(event);
        }
    }

    private static Map<String, Object> about(ServedRequest served, RemotingCommand request) {
        Map<String, Object> about = new LinkedHashMap<>();
        request.extFields().forEach((name, value) -> {
            if (TOLD_FIELDS.contains(name)) {
                about.put(name, bounded(value));
            }
        });
        if (served.isBatch() && !BatchBounds.isTooLarge(request)) {
            CommitOffsetsBody body = CommitOffsetsBody.decode(request.body());
            about.put(FieldName.POSITIONS, body.positions().size());
            about.put("offsets", offsets(body));
        }
        return about;
    }

    /** The first positions, as {@code consumerOffset.json} has them. */
    private static Map<String, Map<Integer, Long>> offsets(CommitOffsetsBody body) {
        PositionList positions = body.positions();
        Map<String, Map<Integer, Long>> offsets = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(positions.size(), POSITIONS_TOLD_MAX); i++) {
            int row = positions.rowOf(i);
            String key = positions.topic(row)
                    + '@'
                    + positions.group(row)
                    + (positions.broker(row).isEmpty() ? "" : '@' + positions.broker(row));
            offsets.computeIfAbsent(bounded(key), first -> new TreeMap<>()).put(positions.queueId(i), body.offset(i));
        }
        return offsets;
    }

    /** No name that counts is longer than a row's key may be. */
    private static String bounded(String text) {
        return text.length() <= RowKey.LENGTH_MAX ? text : text.substring(0, RowKey.LENGTH_MAX) + "...";
    }
}
