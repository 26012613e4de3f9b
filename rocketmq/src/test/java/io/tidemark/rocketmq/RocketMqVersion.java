package io.tidemark.rocketmq;

import io.tidemark.failover.cluster.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A major version of RocketMQ whose programs the tests start as processes. */
enum RocketMqVersion {
    /** The jars that the build copies to target/rocketmq4. Its broker has no setting for a bind address. */
    V4,
    /** The version on the tests' class path. */
    V5;

    /** Starts a program with {@code home} as RocketMQ's home directory. */
    JavaProcess start(Path home, String main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "-Drocketmq.home.dir=" + home,
                "-Drocketmq.log.level=WARN",
                "-Drocketmq.broker.diskSpaceWarningLevelRatio=0.99",
                "-Drocketmq.broker.diskSpaceCleanForciblyRatio=0.99"));
        String classPath = System.getProperty("java.class.path");
        if (this == V4) {
            classPath = withVersion4(classPath);
            command.add("--add-opens=java.base/java.nio=ALL-UNNAMED");
            command.add("--add-opens=java.base/jdk.internal.ref=ALL-UNNAMED");
            command.add("--add-exports=java.base/sun.nio.ch=ALL-UNNAMED");
            Path conf = Files.createDirectories(home.resolve("conf"));
            for (String required : List.of("logback_broker.xml", "logback_tools.xml")) {
                Files.writeString(
                        conf.resolve(required), Files.readString(Path.of("src/test/resources/logback-test.xml")));
            }
        }
        command.add(main);
        command.addAll(List.of(arguments));
        return JavaProcess.start(home, classPath, command);
    }

    private static String withVersion4(String classPath) {
        Stream<String> libraries = Stream.of(classPath.split(File.pathSeparator))
                .filter(entry -> !new File(entry).getName().startsWith("rocketmq-"));
        return Stream.concat(Stream.of(Path.of("target/rocketmq4").toAbsolutePath() + "/*"), libraries)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
