package io.tidemark.scenarios.rocketmq;

import java.io.IOException;

/** A RocketMQ release, with the Java on which the single-broker scenarios run it. */
public enum Platform {
    V4_9(Distribution.V4_9, 8),
    V5_1(Distribution.V5_1, 8),
    V5_3(Distribution.V5_3, 11),
    V5_5(Distribution.V5_5, Runtime.version().feature()),
    V5_5_1(Distribution.V5_5_1, Runtime.version().feature());

    private final Distribution release;
    private final int javaMajor;

    Platform(Distribution release, int javaMajor) {
        this.release = release;
        this.javaMajor = javaMajor;
    }

    public Distribution release() {
        return release;
    }

    public JavaRuntime java() throws IOException {
        return this == V5_5 || this == V5_5_1 ? JavaRuntime.current() : JavaRuntime.find(javaMajor);
    }

    public String label() {
        return release.version() + " on Java " + javaMajor;
    }
}
