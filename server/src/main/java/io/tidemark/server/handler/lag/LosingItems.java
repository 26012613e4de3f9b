package io.tidemark.server.handler.lag;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.server.lag.LagStanding;

/** How a request treats groups or positions that are OK or IDLE, but {@linkplain LagStanding#losing miss messages}. */
enum LosingItems {
    /** They are counted and listed under their status. */
    UNDER_STATUS,
    /** They have a count of their own, and no status filter lists them. */
    APART,
    /** As {@link #APART}, and nothing else is listed. */
    ONLY;

    /** @throws InvalidFieldException if the field has an unknown value */
    static LosingItems from(ExtFields fields) {
        String value = fields.getOr(FieldName.LOSING, "");
        return switch (value) {
            case "" -> UNDER_STATUS;
            case "apart" -> APART;
            case "only" -> ONLY;
            default -> throw InvalidFieldException.bad(FieldName.LOSING, value, "apart or only");
        };
    }

    boolean setsApart(LagStanding standing) {
        return this != UNDER_STATUS
                && standing.losing()
                && !standing.unknown()
                && standing.status().severity() <= GroupStatus.OK.severity();
    }
}
