package io.tidemark.server.request;

import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.table.RowSelection;

/**
 * Builds the row selection of a request.
 *
 * @param brokers resolves broker names
 * @param groupField the name of the request's group field, for error messages
 */
public record SelectedRows(BrokerNames brokers, String groupField) {

    /**
     * Selects the rows of a topic, a group or both.
     *
     * @param topic the topic name, or "" for any
     * @param group the group name, or "" for any
     * @param allBrokers whether to select all brokers instead of {@code broker}
     * @throws InvalidFieldException if a name breaks RocketMQ's rules; the message names the field
     */
    public RowSelection of(String topic, String group, String broker, boolean allBrokers) {
        if (broker.equals(RowSelection.ANY_BROKER)) {
            throw InvalidFieldException.bad(
                    FieldName.BROKER_NAME, broker, "a single broker name, or " + FieldName.ALL_BROKERS + "=true");
        }
        try {
            return new RowSelection(topic, group, allBrokers ? RowSelection.ANY_BROKER : brokers.resolve(broker));
        } catch (InvalidPositionException e) {
            throw WireNames.invalid(e, groupField);
        }
    }
}
