package io.tidemark.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import io.tidemark.core.version.BuildVersion;
import io.tidemark.raft.thread.Threads;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The entry point of a node: {@value CommandLine#USAGE}. {@link NodeExitCode} lists the exit codes. */
public final class Main {

    /** Shutdown timeout: enough to transfer leadership and snapshot a large table. Supervisors wait 30 s. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(28);

    /** Shutdown timeout after a store fault. There is nothing to save, and a quick exit allows a quick restart. */
    private static final Duration BROKEN_LIMIT = Duration.ofSeconds(2);

    private Main() {}

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.ROOT); // also for the libraries
        if (List.of(arguments).equals(List.of("--version"))) {
            System.out.println("tidemark " + BuildVersion.CURRENT);
            return;
        } else if (arguments.length == 2 && arguments[0].equals("--check")) {
            System.exit(check(Path.of(arguments[1])));
        }
        exit(new ReplicatedStoreFactory(), arguments);
    }

    /** Prints what would stop a start, and returns the exit code. */
    private static int check(Path file) {
        ((LoggerContext) LoggerFactory.getILoggerFactory())
                .getLogger(Logger.ROOT_LOGGER_NAME)
                .setLevel(Level.WARN);
        StartCheck check = StartCheck.of(file, System.getenv());
        check.warnings().forEach(warning -> System.err.println("warning: " + warning));
        check.problems().forEach(System.err::println);
        return check.problems().isEmpty() ? 0 : NodeExitCode.BAD_SETTINGS.code();
    }

    /** Runs a node with a store from this factory, then exits the process. */
    static void exit(StoreFactory storeFactory, String... arguments) {
        disableDnsCache();
        LogEscaper.install((LoggerContext) LoggerFactory.getILoggerFactory());
        Runtime runtime = Runtime.getRuntime();
        StopDeadline deadline = new StopDeadline(STOP_LIMIT, BROKEN_LIMIT, code -> runtime.halt(code.code()));
        NodeProcess node = new NodeProcess(storeFactory, deadline, System.err);
        // After a signal, the JVM exits with 128 + the signal number. Halting in the hook sets the node's own code.
        runtime.addShutdownHook(
                Threads.create("tidemark-stop", () -> runtime.halt(node.stop().code())));
        System.exit(node.run(List.of(arguments)).code());
    }

    /**
     * Makes every lookup reach the system's resolver. By default, the JVM would hide a member's new address for 30 s, and
     * a new name for 10 s. Must run before the first lookup.
     */
    private static void disableDnsCache() {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }
}
