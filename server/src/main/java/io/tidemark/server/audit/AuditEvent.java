package io.tidemark.server.audit;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.server.access.Caller;
import java.util.Map;

/**
 * An audited request and its outcome.
 *
 * @param request its name, as in docs/reference/protocol.md
 * @param about the fields that identify its target, and the positions of a batch; never secrets
 * @param outcome {@code SUCCESS}, or the response's {@code errorKind}
 * @param response the response's remark and fields, except the revision
 */
public record AuditEvent(
        Caller caller, String request, Map<String, Object> about, String outcome, Map<String, Object> response) {

    public static final String SUCCESS = "SUCCESS";

    /**
     * Returns the key by which repeated events are grouped. For a rejected anonymous caller the key omits the remark,
     * which quotes text that the caller could vary to make every rejection distinct. For an unfinished step it omits
     * the numbers in the remark, which report progress.
     */
    AuditEvent identity() {
        if (caller.isAnonymous() && outcome.equals(ErrorKind.NO_PERMISSION.name())) {
            return new AuditEvent(caller, request, Map.of(), outcome, Map.of());
        }
        String remark = String.valueOf(response.get("remark")).replaceAll("\\d+", "");
        return isUnfinished() ? new AuditEvent(caller, request, about, outcome, Map.of("remark", remark)) : this;
    }

    /** Returns whether this was an intermediate step of a change that is still in progress. */
    public boolean isUnfinished() {
        return "false".equals(response.get(FieldName.DONE));
    }
}
