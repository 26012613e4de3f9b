package io.tidemark.scenarios.traffic;

/** How a consumer receives its messages. */
public enum Protocol {
    /** A push consumer that pulls and commits offsets itself, which is RocketMQ's default. */
    PULL,
    /** A push consumer for which the broker keeps the offsets. */
    POP,
    /** A simple consumer of {@code rocketmq-client-java}, connected to the proxy. */
    GRPC
}
