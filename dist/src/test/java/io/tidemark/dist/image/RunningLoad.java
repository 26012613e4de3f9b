package io.tidemark.dist.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;

/** Controls a {@link Load} in a container. The project's cleanup removes the container. */
final class RunningLoad {

    private final ComposeProject project;
    private final String log;
    private final Process process;

    RunningLoad(ComposeProject project, Class<? extends Load> program) throws IOException {
        this.project = project;
        this.log = program.getSimpleName() + ".log";
        this.process = project.shell(command(program) + " 2>" + log, Duration.ofHours(1))
                .start();
    }

    /** Returns the command that runs a class of these tests in the nodes' network. Its arguments are the nodes. */
    static String command(Class<?> program) {
        return "docker compose run -T application " + program.getName() + " n1:10911 n2:10911 n3:10911";
    }

    /** Waits until commits succeed, checks the offsets, and returns the longest gap since the previous check. */
    Duration check() throws IOException {
        BufferedReader output = process.inputReader(UTF_8);
        if (process.isAlive()) {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        }
        await("commits to succeed; see " + log)
                .atMost(ComposeProject.TIMEOUT)
                .until(() -> output.ready() || !process.isAlive());
        String gap = output.readLine();
        assertThat(gap).as(() -> project.run("tail " + log)).isNotNull();
        return Duration.parse(gap);
    }
}
