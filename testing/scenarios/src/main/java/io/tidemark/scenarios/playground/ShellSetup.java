package io.tidemark.scenarios.playground;

import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The files with which a user's shell finds the playground: {@code env} and {@code bin/mqadmin}. The playground's directory
 * stands in for RocketMQ's, where the web page's {@code sh bin/mqadmin} must run.
 */
public final class ShellSetup {

    private ShellSetup() {}

    /** Writes the files, and returns the command that prepares a shell. */
    public static String write(Stage stage, Distribution release) throws IOException {
        Path directory = stage.directory().toAbsolutePath();
        Path bin = directory.resolve("bin");
        String nameServer = stage.nameServer().address();
        writeMqadmin(stage, release);
        Files.createSymbolicLink(bin.resolve("tidemark"), Machine.tree().resolve("scripts/tidemark"));
        Files.writeString(
                directory.resolve("env"), """
                export TIDEMARK_SERVERS=%s
                export NAMESRV_ADDR=%s
                export PATH=%s:"$PATH"
                """.formatted(stage.tidemark().servers(), nameServer, quote(bin)));
        return "cd " + quote(directory) + " && . ./env";
    }

    /** Writes only {@code bin/mqadmin}, which asks the stage's name server. */
    public static void writeMqadmin(Stage stage, Distribution release) throws IOException {
        Path directory = stage.directory().toAbsolutePath();
        Path bin = Files.createDirectories(directory.resolve("bin"));
        Installation tools = new Installation(directory.resolve("tools"), release, JavaRuntime.current());
        String nameServer = stage.nameServer().address();
        writeScript(bin.resolve("mqadmin"), """
                export NAMESRV_ADDR=%s ROCKETMQ_HOME=%s
                exec %s %s -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Duser.home="$ROCKETMQ_HOME" \\
                    -Drmq.logback.configurationFile="$ROCKETMQ_HOME/conf/rmq.logback.xml" \\
                    -cp "$ROCKETMQ_HOME/lib/*" org.apache.rocketmq.tools.command.MQAdminStartup "$@"
                """.formatted(
                        nameServer,
                        quote(tools.home()),
                        quote(JavaRuntime.current().home().resolve("bin/java")),
                        String.join(" ", JavaRuntime.current().accessOptions())));
    }

    private static void writeScript(Path file, String commands) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + commands);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static String quote(Path path) {
        return "'" + path.toString().replace("'", "'\\''") + "'";
    }
}
