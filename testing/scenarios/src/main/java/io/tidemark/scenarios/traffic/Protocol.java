package io.tidemark.scenarios.traffic;

/** How a consumer receives its messages. */
public enum Protocol {
    /** A push consumer that pulls and commits offsets itself, which is RocketMQ's default. */
    PULL,
    /** As {@link #PULL}, but the consumer locks each queue and processes its messages in order. */
    ORDERLY,
    /** A lite pull consumer with its defaults: one timer commits to its memory, and another sends the offsets. */
    LITE_PULL,
    /** A lite pull consumer that sends its offsets as soon as it has processed a poll. */
    LITE_PULL_TUNED,
    /** A push consumer for which the broker keeps the offsets. */
    POP,
    /** A simple consumer of {@code rocketmq-client-java}, connected to the proxy. */
    GRPC,
    /** A simple consumer of {@code rocketmq-client-nodejs}, connected to the proxy. */
    NODEJS
}
