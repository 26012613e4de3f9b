package io.tidemark.table.command;

import io.tidemark.core.codec.ByteWriter;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.RowSelection;

/**
 * A {@link RowSelection} as a part of a command's body: which rows a delete removes, or a clone copies.
 *
 * <pre>
 * topicLength, topic         ASCII; 0: any topic
 * groupLength, group         ASCII; 0: any group
 * brokerLength, broker       ASCII; 0: the default table, "*": all brokers
 * </pre>
 */
final class RowSelectionCodec {

    private RowSelectionCodec() {}

    static void write(RowSelection rows, ByteWriter body) {
        body.text(rows.topic());
        body.text(rows.group());
        body.text(rows.broker());
    }

    static RowSelection read(EntryReader body) {
        String topic = body.readAscii("topicLength", 0, RowKey.LENGTH_MAX);
        String group = body.readAscii("groupLength", 0, RowKey.LENGTH_MAX);
        String broker = body.readAscii("brokerLength", 0, RowKey.LENGTH_MAX);
        return new RowSelection(topic, group, broker);
    }
}
