package io.tidemark.server.remoting;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;

/**
 * The brokers that a request of RocketMQ's tools covers: the one in {@code bname}, or else all of them. The tools name no
 * broker, because they expect one address for each; a node stands for all brokers at once.
 *
 * @param broker the named broker as in a row's key; "" for the default broker, and with {@code all}
 */
record BrokerScope(String broker, boolean all) {

    /** Reads the scope from a request's fields. */
    static BrokerScope of(ExtFields fields, BrokerNames names) {
        return new BrokerScope(names.resolve(fields), isAll(fields));
    }

    /** Returns whether a request with these fields covers all brokers. */
    static boolean isAll(ExtFields fields) {
        return fields.getOr(FieldName.BROKER_NAME, "").isBlank();
    }

    /** Returns whether the row with this key belongs to a covered broker. */
    boolean covers(String row) {
        return all || RowKey.isOfBroker(row, broker);
    }
}
