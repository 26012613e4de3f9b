package io.tidemark.server.request;

import io.tidemark.core.protocol.RemotingCommand;

/**
 * Identifies RocketMQ clients by the language and version in a request header. Versions are ordinals of RocketMQ's
 * {@code MQVersion}.
 */
public final class ClientVersions {

    private static final int LANGUAGE_CPP = 1;

    private static final int V4_9_5 = 403;
    private static final int V5_0_0 = 413;

    private ClientVersions() {}

    /** Returns whether the sender is the C++ client, or a wrapper of it such as the Python client. */
    static boolean isCpp(RemotingCommand request) {
        return request.languageCode() == LANGUAGE_CPP;
    }

    /** Returns whether the sender is a client of a release before 5.0.0. */
    static boolean isBefore5(RemotingCommand request) {
        return !isBareTransport(request) && request.version() < V5_0_0;
    }

    /** Returns whether the sender predates 4.9.5, and so sends no {@code bname} in its commits. */
    public static boolean commitsWithoutBrokerName(RemotingCommand request) {
        return !isBareTransport(request) && request.version() < V4_9_5;
    }

    /**
     * Returns whether the sender is a Java program that uses RocketMQ's remoting transport directly. Only such a
     * program sends version 0. RocketMQ's Java consumers and tools always send their real version.
     */
    private static boolean isBareTransport(RemotingCommand request) {
        return request.languageCode() == RemotingCommand.LANGUAGE_JAVA && request.version() == 0;
    }
}
