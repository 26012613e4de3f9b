package io.tidemark.core.protocol.lag;

import io.tidemark.core.codec.ByteWriter;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The part of a queue report that lists everything to which an offset on the broker can refer. The layout is in
 * {@link QueueDetails}.
 *
 * @param queues the number of queues of each topic
 * @param groups null if the broker creates a group when its first consumer connects
 */
public record BrokerCatalog(
        Map<String, Long> queues, @Nullable Set<String> groups) {

    void encode(ByteWriter out) {
        out.varint(queues.size());
        queues.forEach((topic, count) -> {
            out.text(topic);
            out.varint(count);
        });
        out.varint(groups == null ? 0 : 1);
        if (groups != null) {
            out.varint(groups.size());
            groups.forEach(out::text);
        }
    }

    static BrokerCatalog decode(ReportReader reader) {
        Map<String, Long> queues = reader.byName(reader.count("topics"), at -> at.number("queues"));
        boolean listsGroups = reader.number("listsGroups") != 0;
        return new BrokerCatalog(
                queues,
                listsGroups ? reader.byName(reader.count("groups"), at -> true).keySet() : null);
    }
}
