package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.RequestExchange;

/**
 * Handles the requests by which RocketMQ's clients register at a broker, and tools query those clients. Nodes do not
 * track clients: registrations are acknowledged and discarded, and no client is ever reported as connected.
 */
public final class ClientHandlers {

    private ClientHandlers() {}

    /**
     * Acknowledges a request without doing anything. Handles 34 (heartbeat), 35 (unregister a client), 46 (check a
     * subscription; there are no messages to filter), 216 (delete a topic from a name server; routes are derived from
     * positions) and 102 (delete a name server's key-value setting; nodes store none).
     */
    public static void accept(RemotingCommand request, RequestExchange exchange) {
        exchange.succeed(ExtFields.EMPTY);
    }

    /** Handles request 203, which lists a group's connections. */
    public static void connections(RemotingCommand request, RequestExchange exchange) {
        String group = NameFields.requireGroup(request.extFields(), FieldName.CONSUMER_GROUP);
        exchange.fail(ErrorKind.NOT_ONLINE, "the consumer group[" + group + "] not online");
    }

    /** Handles request 38, which lists a group's clients. */
    public static void ofGroup(RemotingCommand request, RequestExchange exchange) {
        String group = NameFields.requireGroup(request.extFields(), FieldName.CONSUMER_GROUP);
        exchange.fail(ErrorKind.REFUSED, "no consumer for this group, " + group);
    }
}
