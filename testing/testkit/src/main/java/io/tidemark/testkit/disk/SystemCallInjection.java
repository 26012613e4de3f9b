package io.tidemark.testkit.disk;

import static org.awaitility.Awaitility.await;

import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Attaches strace to a node's process, to make system calls slow, fail or kill it. The injection ends when it is closed, or
 * with the process. Meanwhile every call of the node passes through strace, which adds tens of microseconds.
 */
public final class SystemCallInjection implements Closeable {

    /** The calls that force a file to disk. */
    public static final String FSYNC = "fsync,fdatasync";

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The marks that strace adds to the line of a call that it has changed. */
    private static final List<String> MARKS = List.of("(INJECTED)", "(DELAYED)");

    private static final Pattern CALL = Pattern.compile("(?:\\d+ +)?(\\w+)\\(");

    private static final String UNFINISHED = "<unfinished ...>";

    private static final String KILLED = "+++ killed by SIGKILL +++";

    private final Process strace;
    private final Path calls;

    private SystemCallInjection(Process strace, Path calls) {
        this.strace = strace;
        this.calls = calls;
    }

    /** Returns whether strace can attach. It tries, because root in a container may lack the permission. */
    public static boolean isAvailable() {
        try {
            Process traced = new ProcessBuilder("yes")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                // The probe writes continuously, so the first write that strace intercepts ends both.
                List<String> command = new ArrayList<>(List.of("timeout", "10", "strace", "-o", "/dev/null"));
                command.addAll(List.of("-e", "trace=write", "-e", "inject=write:signal=KILL"));
                command.addAll(List.of("-p", Long.toString(traced.pid())));
                return EndedProgram.of(command).isGood();
            } finally {
                traced.destroyForcibly();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Delays each fsync of the node. Returns once the injection is active. */
    public static SystemCallInjection slowFsync(ClusterNode node, Duration delay) throws IOException {
        return into(node, FSYNC, "delay_enter=" + delay.toMillis() + "ms", List.of());
    }

    /**
     * Starts an injection, and returns once it is active.
     *
     * @param which the names of the calls, separated by commas
     * @param what the effect, as strace's {@code inject} takes it, such as {@code error=EIO}
     * @param files limits the injection to calls on these files or their descriptors; empty for all calls
     */
    public static SystemCallInjection into(ClusterNode node, String which, String what, List<Path> files)
            throws IOException {
        List<String> process = List.of("-f", "-p", Long.toString(node.pid()));
        return attach(node, process, which, what, files);
    }

    /**
     * As {@link #into(ClusterNode, String, String, List)}, for one thread, so that the others are not slowed.
     *
     * @param thread a prefix of its name, of which the kernel keeps 15 bytes
     */
    public static SystemCallInjection intoThread(
            ClusterNode node, String thread, String which, String what, List<Path> files) throws IOException {
        return attach(node, List.of("-p", thread(node, thread)), which, what, files);
    }

    private static SystemCallInjection attach(
            ClusterNode node, List<String> process, String which, String what, List<Path> files) throws IOException {
        Path calls = node.logs().resolve("strace.txt");
        Path said = node.logs().resolve("strace.log");
        Files.deleteIfExists(calls);
        Files.deleteIfExists(said);
        List<String> command = new ArrayList<>(List.of("strace", "-y", "-o", calls.toString(), "-e", "trace=" + which));
        command.addAll(process);
        if (!what.isEmpty()) {
            command.addAll(List.of("-e", "inject=" + which + ":" + what));
        }
        files.forEach(file -> command.addAll(List.of("-P", file.toString())));
        Process strace = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        SystemCallInjection injection = new SystemCallInjection(strace, calls);
        try {
            await("strace is attached to " + node)
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> Files.readString(said).contains(" attached") || !strace.isAlive());
            if (!Files.readString(said).contains(" attached")) {
                throw new IllegalStateException("strace cannot be attached to " + node + ": " + Files.readString(said));
            }
            return injection;
        } catch (RuntimeException | Error e) {
            injection.close();
            throw e;
        }
    }

    /** Returns the number of calls affected so far, without those in flight. */
    public int met() {
        return (int) lines().stream().filter(SystemCallInjection::isMet).count();
    }

    /** As {@link #met()}, for calls on files whose paths contain this text. */
    public int met(String path) {
        return metOn(path, lines());
    }

    /** Counts the lines that report an affected call on a file whose path contains {@code path}. */
    static int metOn(String path, List<String> lines) {
        Map<String, String> unfinished = new HashMap<>(); // by thread: a split call's second line names no file
        int met = 0;
        for (String line : lines) {
            String thread = line.substring(0, line.indexOf(' '));
            if (line.endsWith(UNFINISHED)) {
                unfinished.put(thread, line);
            }
            String begun = begins(line) ? line : unfinished.getOrDefault(thread, "");
            if (isMet(line) && begun.contains(path)) {
                met++;
            }
        }
        return met;
    }

    /** Returns the number of calls seen so far, including those that have not returned. */
    public int begun() {
        return (int) lines().stream().filter(SystemCallInjection::begins).count();
    }

    /** Returns whether the injection has killed the process. */
    public boolean hasKilled() {
        await("strace ends with the process").atMost(PATIENCE).until(() -> !strace.isAlive());
        return lines().stream().anyMatch(line -> line.contains(KILLED));
    }

    /** Returns strace's output: all calls seen, and the end of the process. */
    public List<String> lines() {
        try (Stream<String> lines = Files.lines(calls)) {
            return lines.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns false for the second half of a split call, and for lines about signals and exits. */
    static boolean begins(String line) {
        return !call(line).isEmpty();
    }

    /** Returns the name of the call that a line of strace begins, or an empty string. */
    public static String call(String line) {
        Matcher call = CALL.matcher(line);
        return call.lookingAt() ? call.group(1) : "";
    }

    static boolean isMet(String line) {
        return MARKS.stream().anyMatch(line::endsWith);
    }

    /** Detaches strace. Delayed calls return at once. */
    @Override
    public void close() {
        strace.destroy();
        try {
            if (!strace.waitFor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                strace.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            strace.destroyForcibly();
        }
    }

    private static String thread(ClusterNode node, String name) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(node.pid()), "task"))) {
            for (Path thread : threads.toList()) {
                if (Files.readString(thread.resolve("comm")).startsWith(name)) {
                    return thread.getFileName().toString();
                }
            }
        }
        throw new IllegalStateException(node + " has no thread " + name);
    }
}
