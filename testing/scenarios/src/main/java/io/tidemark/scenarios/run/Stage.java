package io.tidemark.scenarios.run;

import static java.util.Objects.requireNonNull;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Build;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.NameServer;
import io.tidemark.scenarios.rocketmq.PluginWarning;
import io.tidemark.scenarios.rocketmq.Remoting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import org.jspecify.annotations.Nullable;

/** One run of a scenario: its directory, report, name server and Tidemark cluster. Closing it ends all its processes. */
public final class Stage implements AutoCloseable {

    /** What a scenario does on one side. */
    public interface Script<T> {
        T run(Side side) throws Exception;
    }

    private final Path directory;
    private final Options options;
    private final Report report;
    private final Deque<AutoCloseable> owned = new ConcurrentLinkedDeque<>();
    private final Set<String> allowedWarnings = ConcurrentHashMap.newKeySet();
    private final Remoting remoting = new Remoting();
    private @Nullable NameServer nameServer;
    private @Nullable Tidemark tidemark;

    public Stage(Path directory, Options options, Report report) {
        this.directory = directory;
        this.options = options;
        this.report = report;
    }

    /** Starts Tidemark and a name server of RocketMQ 5.5.0, and waits for both. */
    public void start(int tidemarkNodes) throws IOException {
        start(tidemarkNodes, Distribution.V5_5, Map.of());
    }

    /** As {@link #start(int)}, with a name server of the given release and with additional settings. */
    public void start(int tidemarkNodes, Distribution release, Map<String, String> settings) throws IOException {
        start(Build.current(), tidemarkNodes, release, settings);
    }

    /** As {@link #start(int, Distribution, Map)}, with the nodes of the given build. */
    public void start(Build nodes, int tidemarkNodes, Distribution release, Map<String, String> settings)
            throws IOException {
        launchNameServer(release, settings);
        tidemark = own(new Tidemark(directory.resolve("tidemark"), nodes, tidemarkNodes, remoting));
        nameServer().awaitStarted();
        tidemark().cluster().awaitAllFollow();
    }

    /** Starts only a name server, without waiting for it. */
    public void launchNameServer(Distribution release, Map<String, String> settings) throws IOException {
        Installation installation = new Installation(directory.resolve("namesrv"), release, JavaRuntime.current());
        nameServer = own(new NameServer(installation, remoting, settings));
    }

    /** Starts a second Tidemark cluster, of one node, and waits for it. */
    public Tidemark startOtherTidemark() {
        Tidemark other = own(new Tidemark(directory.resolve("other-tidemark"), Build.current(), 1, remoting));
        other.cluster().awaitAllFollow();
        return other;
    }

    /** Runs a script on the stock side and on the plug-in's side at the same time, each in its own thread. */
    public <T> Sides<T> sideBySide(Script<T> script) throws Exception {
        Map<BrokerKind, T> results = onEach(List.of(BrokerKind.STOCK, BrokerKind.PLUGIN), script);
        return new Sides<>(
                requireNonNull(results.get(BrokerKind.STOCK)), requireNonNull(results.get(BrokerKind.PLUGIN)));
    }

    /** Runs a script on a side of each given kind at the same time, each in its own thread. */
    public <T> Map<BrokerKind, T> onEach(List<BrokerKind> kinds, Script<T> script) throws Exception {
        Phaser sides = new Phaser(kinds.size());
        Map<BrokerKind, FutureTask<T>> tasks = new EnumMap<>(BrokerKind.class);
        kinds.forEach(kind -> tasks.put(kind, fork(new Side(this, kind, sides), sides, script)));
        Map<BrokerKind, T> results = new EnumMap<>(BrokerKind.class);
        Exception failure = null;
        // All threads must end before the stage closes, or one could still start a process.
        for (Map.Entry<BrokerKind, FutureTask<T>> task : tasks.entrySet()) {
            try {
                results.put(task.getKey(), result(task.getValue()));
            } catch (Exception e) {
                if (failure == null) {
                    failure = e;
                } else {
                    failure.addSuppressed(e);
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
        return results;
    }

    /** Returns a side for a scenario that runs it in its own thread. */
    public Side side(BrokerKind kind) {
        return new Side(this, kind, new Phaser(1));
    }

    /** Closes a resource with this stage. Thread-safe. */
    public <T extends AutoCloseable> T own(T resource) {
        owned.push(resource);
        return resource;
    }

    /** Declares kinds of {@link PluginWarning} that the scenario's events justify. Any other fails it. Thread-safe. */
    public void allow(String... kinds) {
        allowedWarnings.addAll(List.of(kinds));
    }

    /** Reports the notices and timed-out loads of every process that the brokers have had. */
    void checkWarnings() throws IOException {
        for (AutoCloseable resource : owned) {
            if (resource instanceof Broker broker) {
                report.warnings(
                        directory.relativize(broker.installation().home()).toString(),
                        broker.pluginWarnings(),
                        allowedWarnings);
            }
        }
    }

    public Path directory() {
        return directory;
    }

    public Options options() {
        return options;
    }

    public Report report() {
        return report;
    }

    public Remoting remoting() {
        return remoting;
    }

    public NameServer nameServer() {
        return started(nameServer);
    }

    public Tidemark tidemark() {
        return started(tidemark);
    }

    @Override
    public void close() {
        for (AutoCloseable resource : owned) {
            try {
                resource.close();
            } catch (Exception e) {
                report.fail("cannot close " + resource + ": " + e);
            }
        }
        remoting.close();
    }

    private static <T> T started(@Nullable T part) {
        if (part == null) {
            throw new IllegalStateException("the stage has not been started");
        }
        return part;
    }

    private static <T> FutureTask<T> fork(Side side, Phaser sides, Script<T> script) {
        FutureTask<T> task = new FutureTask<>(() -> {
            try {
                return script.run(side);
            } finally {
                sides.arriveAndDeregister();
            }
        });
        new Thread(task, "side-" + side.name()).start();
        return task;
    }

    private static <T> T result(FutureTask<T> task) throws Exception {
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
