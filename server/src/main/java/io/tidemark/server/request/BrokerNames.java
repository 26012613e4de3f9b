package io.tidemark.server.request;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;

/**
 * Translates between broker names in requests and in row keys, where the default broker is "".
 *
 * @param defaultBroker the broker whose positions are the default table, or ""
 */
public record BrokerNames(String defaultBroker) {

    /**
     * The default broker's name in topic routes when {@code brokerName} is not set. Clients send this name back in
     * requests for that broker's queues.
     */
    static final String UNNAMED = "tidemark";

    /** Returns the broker name to use in a key: "" if the requested name is blank or is the default broker's. */
    public String resolve(String requested) {
        return requested.isBlank() || requested.equals(told("")) ? "" : requested;
    }

    /** Returns the broker name to use in a key, from the request's {@code bname} field. */
    public String resolve(ExtFields fields) {
        return resolve(fields.getOr(FieldName.BROKER_NAME, ""));
    }

    /** Returns the name that clients see for the broker in a row key. The result is never empty. */
    public String told(String broker) {
        if (!broker.isEmpty()) {
            return broker;
        }
        return defaultBroker.isEmpty() ? UNNAMED : defaultBroker;
    }
}
