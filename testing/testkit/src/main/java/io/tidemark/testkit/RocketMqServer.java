package io.tidemark.testkit;

import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A RocketMQ name server or broker on a free loopback port, with its settings and its current process. One thread
 * configures and starts it.
 */
public final class RocketMqServer implements AutoCloseable {

    /** The address of every server. RocketMQ 4 and a broker's replication port listen on all addresses. */
    public static final String HOST = "127.0.0.1";

    private final String name;
    private final int port;
    private final Path settingsFile;
    private final RocketMqLauncher launcher;
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final List<String> jvmOptions = new ArrayList<>();
    private String mainClass;
    private List<String> argumentsBeforeFile = List.of("-c");
    private boolean writesSettings = true;
    private @Nullable JavaProcess process;

    private RocketMqServer(String name, int port, Path settingsFile, String mainClass, RocketMqLauncher launcher) {
        this.name = name;
        this.port = port;
        this.settingsFile = settingsFile;
        this.mainClass = mainClass;
        this.launcher = launcher;
        set("listenPort", port);
        set("bindAddress", HOST);
    }

    /** Configures a name server without starting it. */
    public static RocketMqServer nameServer(Path home, RocketMqLauncher launcher) throws IOException {
        RocketMqServer server = new RocketMqServer(
                "the name server",
                new FreePorts().next(HOST),
                home.resolve("conf/namesrv.conf"),
                "org.apache.rocketmq.namesrv.NamesrvStartup",
                launcher);
        server.set("serverWorkerThreads", 2);
        server.set("serverSelectorThreads", 1);
        return server;
    }

    /**
     * Configures a master broker without starting it. Its store is {@code home/store}, and has small files. Threads and
     * the settings that concern offsets keep RocketMQ's defaults.
     */
    public static RocketMqServer broker(Path home, String name, String nameServerAddress, RocketMqLauncher launcher)
            throws IOException {
        RocketMqServer broker = new RocketMqServer(
                name,
                new FreePorts().nextForBroker(HOST),
                home.resolve("conf/broker.conf"),
                "org.apache.rocketmq.broker.BrokerStartup",
                launcher);
        broker.set("brokerName", name);
        broker.set("brokerIP1", HOST);
        broker.set("brokerIP2", HOST);
        broker.set("namesrvAddr", nameServerAddress);
        broker.set("haListenPort", broker.port + 1);
        broker.useStore(home.resolve("store"));
        broker.set("mappedFileSizeCommitLog", 16 << 20);
        broker.set("mappedFileSizeConsumeQueue", 600_000);
        broker.set("mappedFileSizeTimerLog", 1 << 20);
        broker.set("maxIndexNum", 100_000);
        broker.set("maxHashSlotNum", 5_000);
        broker.set("diskMaxUsedSpaceRatio", 99);
        broker.set("autoCreateTopicEnable", false);
        // RocketMQ 5 spins on one core until the first such interval has passed, by default for up to 10 s.
        broker.set("transactionMetricFlushInterval", 1_000);
        return broker;
    }

    public int port() {
        return port;
    }

    public String address() {
        return HOST + ":" + port;
    }

    /** Sets a line of the settings file for the following starts. */
    public void set(String key, Object value) {
        settings.put(key, value.toString());
    }

    public void unset(String key) {
        settings.remove(key);
    }

    public boolean isSet(String key) {
        return settings.containsKey(key);
    }

    /** Leaves the settings file to others from now on. */
    public void keepSettingsFile() {
        writesSettings = false;
    }

    /** Sets a broker's store directory. */
    public void useStore(Path store) {
        set("storePathRootDir", store);
        set("storePathCommitLog", store.resolve("commitlog"));
    }

    public void addJvmOption(String option) {
        jvmOptions.add(option);
    }

    /** Runs the server inside another program. The path of the settings file follows {@code arguments}. */
    public void runInside(String mainClass, String... arguments) {
        this.mainClass = mainClass;
        this.argumentsBeforeFile = List.of(arguments);
    }

    /** Writes the settings file, and starts the process without waiting for it. */
    public void launch() throws IOException {
        if (isRunning()) {
            throw new IllegalStateException(this + " is already running");
        }
        close();
        Files.createDirectories(settingsFile.getParent());
        if (writesSettings) {
            Files.write(
                    settingsFile,
                    settings.entrySet().stream()
                            .map(setting -> setting.getKey() + "=" + setting.getValue())
                            .toList());
        }
        List<String> arguments = new ArrayList<>(argumentsBeforeFile);
        arguments.add(settingsFile.toString());
        process = launcher.start(jvmOptions, mainClass, arguments.toArray(String[]::new));
    }

    /** Waits until the program reports a successful start, and fails at once if it exits. */
    public void awaitStarted() {
        JavaProcess started = process();
        started.await(this + " has started", () -> started.printed().stream().anyMatch(RocketMqServer::reportsStart));
    }

    /** Returns the latest process, which may have exited. */
    public JavaProcess process() {
        if (process == null) {
            throw new IllegalStateException(this + " was never started");
        }
        return process;
    }

    public boolean isRunning() {
        return process != null && process.process().isAlive();
    }

    /** Ends the process with SIGKILL, if it runs. The server can be started again. */
    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }

    @Override
    public String toString() {
        return name + " at " + address();
    }

    /** The second text is that of a proxy that runs the broker inside. */
    private static boolean reportsStart(String line) {
        return line.contains("boot success") || line.contains("startup successfully");
    }
}
