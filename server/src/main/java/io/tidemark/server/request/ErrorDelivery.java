package io.tidemark.server.request;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.ResponseCode;

/**
 * How an error is delivered to the client. RocketMQ's clients before 5.0 and its C++ client interpret any error code
 * for request 14 (offset query) as "never committed" (-1), and skip to the end of the queue. To prevent that, the node
 * delivers the error in a way that makes the client's offset store return -2, which means "unknown, try again".
 */
public enum ErrorDelivery {
    /** The response carries the error's code. */
    CODE,

    /** No response is sent, and the connection is closed. */
    DISCONNECT,

    /**
     * The response is a success with the offset -2, which the C++ client's offset store passes on. Disconnecting does
     * not help with that client: its {@code MQClientAPIImpl::queryConsumerOffset} treats a missing response like an
     * error code.
     */
    UNKNOWN_OFFSET;

    private static final String UNKNOWN = "-2";

    /** Chooses the delivery of an error for the sender of a request. */
    public static ErrorDelivery of(RemotingCommand request, ErrorKind error) {
        if (request.code() != RequestCode.QUERY_CONSUMER_OFFSET || error == ErrorKind.NOT_FOUND) {
            return CODE;
        }
        if (ClientVersions.isCpp(request)) {
            return UNKNOWN_OFFSET;
        }
        return ClientVersions.isBefore5(request) ? DISCONNECT : CODE;
    }

    /** Builds the response of {@link #UNKNOWN_OFFSET}; it keeps the error's kind and remark. */
    public static RemotingCommand unknownOffset(RemotingCommand request, ErrorKind error, String remark) {
        ExtFields fields = AnswerHeader.error(error).toFields().with(FieldName.OFFSET, UNKNOWN);
        return RemotingCommand.response(request, ResponseCode.SUCCESS, remark, fields);
    }
}
