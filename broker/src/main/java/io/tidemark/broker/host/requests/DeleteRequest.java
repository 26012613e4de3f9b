package io.tidemark.broker.host.requests;

import io.tidemark.broker.host.remoting.Exchange;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.Nullable;

/** The topics or groups that a request deletes: one from its header or, since RocketMQ 5.5.1, a list from its body. Immutable. */
final class DeleteRequest {
    final Set<String> names = new TreeSet<>();

    /** Whether the request asks to delete the offsets of its groups too. */
    final boolean cleansOffsets;

    DeleteRequest(Exchange exchange, String field) {
        int code = exchange.request.getCode();
        boolean isList =
                code == RequestCode.DELETE_TOPIC_IN_BROKER_LIST || code == RequestCode.DELETE_SUBSCRIPTION_GROUP_LIST;
        Map<?, ?> json = isList ? decode(exchange.request.getBody()) : Collections.emptyMap();
        Object list = isList ? json.get(field + "List") : Collections.singleton(exchange.field(field));
        if (list instanceof Collection) {
            ((Collection<?>) list).stream().filter(Objects::nonNull).forEach(name -> names.add(name.toString()));
        }
        Object cleanOffset = isList ? json.get("cleanOffset") : exchange.field("cleanOffset");
        cleansOffsets = Boolean.parseBoolean(String.valueOf(cleanOffset));
    }

    /** Decodes a map, because older releases lack the class of the body and can still receive the request. */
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
