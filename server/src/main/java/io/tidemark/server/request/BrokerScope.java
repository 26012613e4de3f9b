package io.tidemark.server.request;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;

/**
 * The brokers to which a request from RocketMQ's tools applies. If the request has a {@code bname} field, it applies to
 * that broker. Otherwise it applies to all brokers. The tools name no broker because they expect each broker to have
 * its own address, whereas a node serves all brokers.
 *
 * @param broker the broker name as in a row key, where "" means the default broker. Also "" when {@code all} is true
 */
public record BrokerScope(String broker, boolean all) {

    /** Reads the scope from a request's fields. */
    public static BrokerScope of(ExtFields fields, BrokerNames names) {
        return new BrokerScope(names.resolve(fields), isAll(fields));
    }

    /** Returns whether a request with these fields covers all brokers. */
    public static boolean isAll(ExtFields fields) {
        return fields.getOr(FieldName.BROKER_NAME, "").isBlank();
    }

    /** Returns whether the row with this key belongs to a covered broker. */
    public boolean covers(String row) {
        return all || RowKey.isOfBroker(row, broker);
    }
}
