package io.tidemark.rocketmq;

import io.tidemark.testkit.RocketMqLauncher;
import io.tidemark.testkit.cluster.JavaProcess;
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

    /** Returns a launcher with {@code home} as RocketMQ's home directory. */
    RocketMqLauncher in(Path home) {
        return (jvmOptions, main, arguments) -> start(home, jvmOptions, main, arguments);
    }

    private JavaProcess start(Path home, List<String> jvmOptions, String main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(RocketMqLauncher.commonOptions(home));
        String classPath = System.getProperty("java.class.path");
        if (this == V4) {
            classPath = withVersion4(classPath);
            command.addAll(RocketMqLauncher.MODULE_OPTIONS);
            Path conf = Files.createDirectories(home.resolve("conf"));
            for (String required : List.of("logback_broker.xml", "logback_tools.xml")) {
                Files.writeString(
                        conf.resolve(required), Files.readString(Path.of("src/test/resources/logback-test.xml")));
            }
        }
        command.addAll(jvmOptions);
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
