package io.tidemark.scenarios.run;

import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.Platform;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** RocketMQ's real {@code mqadmin}, directed at the scenario's name server. */
public final class Mqadmin {

    private final Installation tools;
    private final String nameServer;

    public Mqadmin(Side side, Platform platform) throws IOException {
        this.tools = new Installation(side.directory().resolve("mqadmin"), platform.release(), platform.java());
        this.nameServer = side.stage().nameServer().address();
    }

    /** Runs a command, and requires success. */
    public void run(String... command) throws InterruptedException {
        run(List.of(command), false);
    }

    public void run(List<String> command, boolean mayFail) throws InterruptedException {
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(List.of("-n", nameServer));
        try (JavaProcess mqadmin = tools.start(
                List.of("-Djava.io.tmpdir=" + tools.home()),
                "org.apache.rocketmq.tools.command.MQAdminStartup",
                arguments.toArray(String[]::new))) {
            mqadmin.awaitExit();
            // mqadmin exits with code 0 even if it fails.
            if (!mayFail && mqadmin.printed().stream().anyMatch(line -> line.contains("Exception"))) {
                throw new IllegalStateException("mqadmin " + command + " failed: " + mqadmin.printed());
            }
        }
    }
}
