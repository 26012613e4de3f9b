package io.tidemark.scenarios.rocketmq;

import io.tidemark.testkit.RocketMqJars;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A RocketMQ release that the scenarios run. Thread-safe. */
public enum Distribution {
    /** A broker that the plug-in does not support. */
    V4_5("server", "rocketmq45.version"),
    /** Broker and name server. */
    V4_9_3("server", "rocketmq493.version"),
    /** Broker, name server and {@code mqadmin}. */
    V4_9("server", "rocketmq4.version"),
    /** Broker, name server and controller. */
    V5_1("server", "rocketmq51.version"),
    /** Broker, name server and controller. */
    V5_3("server", "rocketmq53.version"),
    /** Broker, name server and controller of 5.5.0, whose slaves fail to copy their master's offsets. */
    V5_5("server", "rocketmq550.version"),
    /** Broker, name server and controller. */
    V5_5_1("server", "rocketmq.version"),
    /** Broker container and broker. */
    CONTAINER("container", "rocketmq53.version"),
    /** Proxy and broker. */
    PROXY("proxy", "rocketmq550.version"),
    /** RocketMQ's examples, with its own benchmark. */
    EXAMPLE("example", "rocketmq550.version"),
    GRPC_CLIENT("grpc-client", "rocketmq-client-java.version");

    private final String profile;
    private final String versionProperty;

    Distribution(String profile, String versionProperty) {
        this.profile = profile;
        this.versionProperty = versionProperty;
    }

    /** Returns the version that the root pom.xml pins, such as 5.5.0. */
    public String version() {
        return RocketMqJars.pinned(versionProperty);
    }

    /** Returns the jars, and downloads them first if necessary. */
    public List<Path> jars() throws IOException {
        return RocketMqJars.of(profile, version());
    }
}
