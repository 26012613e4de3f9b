package io.tidemark.server.request;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.InvalidFieldException;

/** Reads names from requests that are about no single position; they have to keep the rules of positions all the same. */
public final class NameFields {

    private NameFields() {}

    /**
     * The topic that a field names.
     *
     * @throws InvalidFieldException when the field is missing or there can be no such topic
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
     * The consumer group that a field names.
     *
     * @throws InvalidFieldException when the field is missing or there can be no such group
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
