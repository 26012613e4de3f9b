package io.tidemark.rocketmq;

import io.tidemark.failover.cluster.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A release of RocketMQ's client. The build copies the older ones to target/clients. */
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
        List<String> classPath =
                new ArrayList<>(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        if (this != CURRENT) {
            classPath.removeIf(entry -> entry.contains("/org/apache/rocketmq/"));
            for (String part : List.of("client", "common", "remoting")) {
                classPath.add(jar("clients/rocketmq-" + part + "-" + version()));
            }
            classPath.add(jar("rocketmq4/rocketmq-logging"));
            classPath.add(jar("rocketmq4/fastjson"));
        }
        List<String> command =
                new ArrayList<>(List.of("-Drocketmq.client.rebalance.waitInterval=1000", main.getName()));
        command.addAll(arguments);
        return JavaProcess.start(directory, String.join(File.pathSeparator, classPath), command);
    }

    private String version() throws IOException {
        return Pattern.compile("<" + Pattern.quote(versionProperty) + ">([^<]+)<")
                .matcher(Files.readString(Path.of("../pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static String jar(String name) throws IOException {
        return Path.of("target", name + ".jar").toRealPath().toString();
    }
}
