package io.tidemark.testkit;

import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Starts a program of one RocketMQ release in one home directory. It chooses the Java runtime and the class path. */
@FunctionalInterface
public interface RocketMqLauncher {

    /** The JVM options that RocketMQ 4 needs after Java 8, to unmap files. */
    List<String> MODULE_OPTIONS = List.of(
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "--add-opens=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED");

    /** Starts a program without waiting for it. */
    JavaProcess start(List<String> jvmOptions, String mainClass, String... arguments) throws IOException;

    /** Returns the JVM options that every program needs. They keep a broker writable on a disk that is nearly full. */
    static List<String> commonOptions(Path home) {
        return List.of(
                "-Drocketmq.home.dir=" + home,
                "-Drocketmq.log.level=WARN",
                "-Drocketmq.broker.diskSpaceWarningLevelRatio=0.99",
                "-Drocketmq.broker.diskSpaceCleanForciblyRatio=0.99");
    }
}
