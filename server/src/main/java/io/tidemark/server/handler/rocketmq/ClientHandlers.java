package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.RequestExchange;

/**
 * What RocketMQ's clients tell a broker of themselves, and tools ask it about them. Nodes keep no account of clients:
 * whatever is told is taken note of by nobody, and nobody is known to be connected.
 */
public final class ClientHandlers {

    private ClientHandlers() {}

    /**
     * Requests 34 (heartbeat), 35 (a client leaves), 46 (whether a subscription can be served: there are no messages to
     * choose from), 216 (a topic is taken off a name server: routes come from positions) and 102 (a name server's
     * key-value setting is deleted: nodes store none).
     */
    public static void accept(RemotingCommand request, RequestExchange exchange) {
        exchange.succeed(ExtFields.EMPTY);
    }

    /** Request 203: the connections of a group. */
    public static void connections(RemotingCommand request, RequestExchange exchange) {
        String group = NameFields.requireGroup(request.extFields(), FieldName.CONSUMER_GROUP);
        exchange.fail(ErrorKind.NOT_ONLINE, "the consumer group[" + group + "] not online");
    }

    /** Request 38: the clients of a group. */
    public static void ofGroup(RemotingCommand request, RequestExchange exchange) {
        String group = NameFields.requireGroup(request.extFields(), FieldName.CONSUMER_GROUP);
        exchange.fail(ErrorKind.REFUSED, "no consumer for this group, " + group);
    }
}
