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
 * @param groups null if the plug-in is of 0.9.0, and the broker creates a group when its first consumer connects
 * @param inexact the groups whose connected consumers cannot follow a reset exactly, each with {@link #PULL} or {@link #BROADCASTING}
 * @param asked the topics that a node has asked about; null if the plug-in is of 0.9.0, which takes no questions
 */
public record BrokerCatalog(
        Map<String, Long> queues,
        @Nullable Set<String> groups,
        Map<String, Long> inexact,
        @Nullable Map<String, TopicFacts> asked) {

    public static final long PULL = 1;
    public static final long BROADCASTING = 2;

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
        if (asked != null) {
            out.varint(inexact.size());
            inexact.forEach((group, kind) -> {
                out.text(group);
                out.varint(kind);
            });
            out.varint(asked.size());
            asked.forEach((topic, facts) -> {
                out.text(topic);
                facts.encode(out);
            });
        }
    }

    /** @param end where the details end */
    static BrokerCatalog decode(ReportReader reader, int end) {
        Map<String, Long> queues = reader.byName(reader.count("topics"), at -> at.number("queues"));
        Set<String> groups = reader.number("listsGroups") == 0
                ? null
                : reader.byName(reader.count("groups"), at -> true).keySet();
        return reader.in().position() >= end
                ? new BrokerCatalog(queues, groups, Map.of(), null)
                : new BrokerCatalog(
                        queues,
                        groups,
                        reader.byName(reader.count("inexact"), at -> at.number("kind")),
                        reader.byName(reader.count("asked"), TopicFacts::decode));
    }
}
