package io.tidemark.server.request;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.InvalidFieldException;

/** Reads topic and group names from requests, and validates them by the same rules as the names in a position. */
public final class NameFields {

    private NameFields() {}

    /**
     * Returns the topic name in a field.
     *
     * @throws InvalidFieldException if the field is missing or is not a valid topic name
     */
    public static String requireTopic(ExtFields fields, String field) {
        String topic = fields.require(field);
        try {
            return RowKey.requireTopic(topic);
        } catch (InvalidPositionException e) {
            throw WireNames.invalid(field, e);
        }
    }

    /**
     * Returns the consumer group name in a field.
     *
     * @throws InvalidFieldException if the field is missing or is not a valid group name
     */
    public static String requireGroup(ExtFields fields, String field) {
        String group = fields.require(field);
        try {
            return RowKey.requireGroup(group);
        } catch (InvalidPositionException e) {
            throw WireNames.invalid(field, e);
        }
    }
}
