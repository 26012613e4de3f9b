package io.tidemark.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** A small JVM that runs one program other than a node. It ends when it is closed, and with this JVM at the latest. */
public final class JavaProcess implements AutoCloseable {

    private static final int TAIL_LINES = 40;

    private final Path console;
    private final long consoleBytesBefore;
    private final Process process;
    private final Thread endWithThisProcess;

    private JavaProcess(Path console, long consoleBytesBefore, Process process) {
        this.console = console;
        this.consoleBytesBefore = consoleBytesBefore;
        this.process = process;
        this.endWithThisProcess = new Thread(process::destroyForcibly, "end-child");
        Runtime.getRuntime().addShutdownHook(endWithThisProcess);
    }

    /** Starts a program with this JVM's Java and class path. */
    public static JavaProcess start(Path directory, List<String> arguments) {
        return start(directory, System.getProperty("java.class.path"), arguments);
    }

    /** Starts a program with this JVM's Java and another class path. */
    public static JavaProcess start(Path directory, String classPath, List<String> arguments) {
        return start(Path.of(System.getProperty("java.home")), directory, classPath, arguments);
    }

    /**
     * Starts a program.
     *
     * @param directory its home and working directory; its output is appended to console.log there
     * @param arguments JVM options, which override the defaults; the main class or source file; its arguments
     */
    public static JavaProcess start(Path javaHome, Path directory, String classPath, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                javaHome.resolve("bin/java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + directory,
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                classPath));
        command.addAll(arguments);
        return start(directory, new ProcessBuilder(command));
    }

    /** Starts any command, which need not be a JVM, in a directory. Its output is appended to console.log there. */
    public static JavaProcess start(Path directory, ProcessBuilder builder) {
        try {
            Path console = Files.createDirectories(directory).resolve("console.log");
            builder.directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(console.toFile()));
            builder.environment().remove("NAMESRV_ADDR");
            builder.environment().remove("ROCKETMQ_HOME");
            long bytesBefore = Files.exists(console) ? Files.size(console) : 0;
            return new JavaProcess(console, bytesBefore, builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until a condition holds, and fails at once if the process exits. The condition may throw meanwhile. */
    public void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(ClusterNode.PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptions()
                .failFast(() -> {
                    if (!process.isAlive()) {
                        throw new IllegalStateException("the process that writes " + console + " exited with code "
                                + process.exitValue() + ":\n" + lastLines());
                    }
                })
                .until(condition);
    }

    /** Returns the lines that this process has printed, without those of earlier processes in its directory. */
    public List<String> printed() {
        try (InputStream in = Files.newInputStream(console)) {
            in.skipNBytes(consoleBytesBefore);
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the process, for signals and statistics. */
    public Process process() {
        return process;
    }

    /** Sends SIGTERM and waits for the exit. */
    public void stop() throws InterruptedException {
        process.destroy();
        awaitExit();
    }

    /** Waits for the exit, and returns the exit code. */
    public int awaitExit() throws InterruptedException {
        if (!process.waitFor(ClusterNode.PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException("the process that writes " + console + " did not exit:\n" + lastLines());
        }
        return process.exitValue();
    }

    /** Sends SIGKILL and waits for the exit. Closing again has no effect. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        Runtime.getRuntime().removeShutdownHook(endWithThisProcess);
    }

    private String lastLines() {
        List<String> lines = printed();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
    }
}
