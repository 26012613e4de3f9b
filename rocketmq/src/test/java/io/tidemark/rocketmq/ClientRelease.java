package io.tidemark.rocketmq;

import io.tidemark.testkit.RocketMqJars;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A release of RocketMQ's client on which running groups are moved. */
enum ClientRelease {
    /** Has neither namespaces nor a lite pull consumer. */
    V4_5("rocketmq45.version"),
    V4_9("rocketmq4.version"),
    V5_1("rocketmq51.version"),
    V5_2("rocketmq52.version"),
    V5_3_2("rocketmq532.version"),
    CURRENT("rocketmq.version");

    private final String versionProperty;

    ClientRelease(String versionProperty) {
        this.versionProperty = versionProperty;
    }

    List<ConsumerKind> kinds() {
        return Stream.of(ConsumerKind.values())
                .filter(kind -> this != V4_5 || !(kind.isLite() || kind.hasNamespace()))
                .toList();
    }

    /** Starts a program of the tests with this client. */
    JavaProcess start(Path directory, Class<?> main, List<String> arguments) throws IOException {
        return start(RocketMqJars.pinned(versionProperty), directory, main, arguments);
    }

    /** Starts it with any release. Of a library that Tidemark brings too, such as Netty, the program gets Tidemark's version. */
    static JavaProcess start(String version, Path directory, Class<?> main, List<String> arguments) throws IOException {
        List<String> classPath =
                new ArrayList<>(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        classPath.removeIf(entry -> entry.contains("/org/apache/rocketmq/"));
        RocketMqJars.of("client", version).forEach(jar -> classPath.add(jar.toString()));
        List<String> command =
                new ArrayList<>(List.of("-Drocketmq.client.rebalance.waitInterval=1000", main.getName()));
        command.addAll(arguments);
        return JavaProcess.start(directory, String.join(File.pathSeparator, classPath), command);
    }
}
