package io.tidemark.broker.host.requests;

import io.tidemark.broker.host.remoting.Exchange;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.jspecify.annotations.Nullable;

/** The topics or groups that a request deletes: one from its header or, since RocketMQ 5.5.1, a list from its body. Immutable. */
final class DeleteRequest {
    final Set<String> names;

    /** Whether the request asks to delete the offsets of its groups too. */
    final boolean cleansOffsets;

    private DeleteRequest(Set<String> names, @Nullable Object cleanOffset) {
        this.names = names;
        this.cleansOffsets = Boolean.parseBoolean(String.valueOf(cleanOffset));
    }

    static DeleteRequest ofHeader(Exchange exchange, String field) {
        return new DeleteRequest(Collections.singleton(exchange.field(field)), exchange.field("cleanOffset"));
    }

    /** Reads a list. The body is decoded as a map, because older releases lack its class and can still receive the request. */
    static DeleteRequest ofBody(byte @Nullable [] body, String member) {
        Map<?, ?> json = decode(body);
        Object list = json.get(member);
        Collection<?> listed = list instanceof Collection ? (Collection<?>) list : Collections.emptyList();
        return new DeleteRequest(
                listed.stream()
                        .filter(Objects::nonNull)
                        .map(Object::toString)
                        .collect(Collectors.toCollection(TreeSet::new)),
                json.get("cleanOffset"));
    }

    private static Map<?, ?> decode(byte @Nullable [] body) {
        try {
            Map<?, ?> json = body == null ? null : RemotingSerializable.decode(body, Map.class);
            return json == null ? Collections.emptyMap() : json;
        } catch (RuntimeException malformed) {
            // The client's error, which the stock processor reports. Passing it on would count as the plug-in's
            // failure.
            return Collections.emptyMap();
        }
    }
}
