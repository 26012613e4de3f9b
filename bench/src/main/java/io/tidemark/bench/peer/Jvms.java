package io.tidemark.bench.peer;

import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The JVMs of a benchmark, which end together. Not thread-safe. */
final class Jvms implements AutoCloseable {

    static final String HOST = "127.0.0.1";
    static final String OWN_CLASS_PATH = System.getProperty("java.class.path");

    private static final int TAIL_LINES = 15;

    /** Starts a system's servers, and returns the load that measures them. */
    interface Launch {
        Contestant.Load start(Jvms servers) throws Exception;
    }

    private final List<JavaProcess> processes = new ArrayList<>();

    private Jvms() {}

    /** Starts a system. If that fails, ends the servers that were already started. */
    static Contestant.Running launch(Launch launch) throws Exception {
        Jvms servers = new Jvms();
        Contestant.Load load;
        try {
            load = launch.start(servers);
        } catch (Exception e) {
            servers.close();
            throw e;
        }
        return new Contestant.Running() {
            @Override
            public Speed measure(Work work, Duration warmUp, Duration counted) throws Exception {
                return load.measure(work, warmUp, counted);
            }

            @Override
            public void close() {
                servers.close();
            }
        };
    }

    /**
     * Runs one JVM to its end, and returns the lines that it printed.
     *
     * @throws IOException if it does not exit with code 0 in time
     */
    static List<String> run(Path directory, String classPath, List<String> arguments, Duration timeout)
            throws IOException, InterruptedException {
        try (Jvms jvms = new Jvms()) {
            JavaProcess jvm = jvms.start(directory, classPath, arguments);
            if (!jvm.process().waitFor(timeout.toSeconds(), TimeUnit.SECONDS)) {
                throw failure("a process did not exit within " + timeout.toSeconds() + " s", jvm);
            }
            if (jvm.process().exitValue() != 0) {
                throw failure("a process exited with code " + jvm.process().exitValue(), jvm);
            }
            return jvm.printed();
        }
    }

    /** Returns an exception that ends with the JVM's last lines. */
    static IOException failure(String message, JavaProcess jvm) {
        List<String> lines = jvm.printed();
        List<String> tail = lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
        return new IOException(message + ": " + String.join("\n", tail));
    }

    /** Returns free loopback addresses, as host:port. */
    static List<String> freeAddresses(int count) throws IOException {
        FreePorts ports = new FreePorts();
        List<String> addresses = new ArrayList<>();
        while (addresses.size() < count) {
            addresses.add(HOST + ":" + ports.next(HOST));
        }
        return addresses;
    }

    /**
     * Starts a JVM with the default compilers and garbage collector. {@link JavaProcess}'s own options favor a fast start,
     * and would distort a measurement.
     *
     * @param arguments JVM options; the main class or source file; its arguments
     */
    JavaProcess start(Path directory, String classPath, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                classPath));
        command.addAll(arguments);
        JavaProcess jvm = JavaProcess.start(directory, new ProcessBuilder(command));
        processes.add(jvm);
        return jvm;
    }

    @Override
    public void close() {
        processes.forEach(JavaProcess::close);
    }
}
