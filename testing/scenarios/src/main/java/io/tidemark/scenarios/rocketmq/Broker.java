package io.tidemark.scenarios.rocketmq;

import io.tidemark.testkit.RocketMqServer;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A broker with its home directory, settings and current process. Owned by one thread. Settings that concern offsets
 * keep RocketMQ's defaults.
 */
public final class Broker implements AutoCloseable {

    /** RocketMQ's default for the time between two writes of the offset file. */
    public static final Duration FLUSH_INTERVAL = Duration.ofSeconds(5);

    /** RocketMQ's default for the time between two writes of the delay levels' offsets. */
    public static final Duration DELAY_FLUSH_INTERVAL = Duration.ofSeconds(10);

    private static final List<String> THREAD_POOLS = List.of(
            "pullMessageThreadPoolNums",
            "litePullMessageThreadPoolNums",
            "ackMessageThreadPoolNums",
            "adminBrokerThreadPoolNums",
            "clientManageThreadPoolNums",
            "consumerManageThreadPoolNums",
            "loadBalanceProcessorThreadPoolNums",
            "recoverThreadPoolNums",
            "serverWorkerThreads");

    private final Installation installation;
    private final String name;
    private final RocketMqServer server;
    private final BrokerAdmin admin;

    /** Configures a stock master without starting it. */
    public Broker(Installation installation, String name, NameServer nameServer, Remoting remoting) throws IOException {
        this.installation = installation;
        this.name = name;
        this.server = RocketMqServer.broker(installation.home(), name, nameServer.address(), installation::start);
        this.admin = new BrokerAdmin(remoting, address());
        set("brokerClusterName", "cluster-" + name);
        set("registerNameServerPeriod", 10_000);
        // The timer wheel is a 37 MB file that the broker reads at start and scans every second. POP and the
        // deletion of a topic need it, so those scenarios turn it on.
        set("timerWheelEnable", false);
        // A busy machine must not make the broker reject requests.
        set("brokerFastFailureEnable", false);
        set("osPageCacheBusyTimeOutMills", 10_000);
        set("serverSelectorThreads", 1);
        THREAD_POOLS.forEach(pool -> set(pool, 4));
    }

    /** Returns the {@code brokerName}, which a master shares with its slaves. */
    public String name() {
        return name;
    }

    public int port() {
        return server.port();
    }

    /** Returns the port on which a master serves its log to slaves. */
    public int replicationPort() {
        return port() + 1;
    }

    public String address() {
        return server.address();
    }

    public BrokerAdmin admin() {
        return admin;
    }

    public Installation installation() {
        return installation;
    }

    public Path store() {
        return installation.home().resolve("store");
    }

    public Path offsetFile() {
        return store().resolve("config/consumerOffset.json");
    }

    public Path delayOffsetFile() {
        return store().resolve("config/delayOffset.json");
    }

    /** Sets a line of broker.conf for the following starts. */
    public void set(String key, Object value) {
        server.set(key, value);
    }

    public void unset(String key) {
        server.unset(key);
    }

    /** Leaves broker.conf to others from now on. */
    public void keepSettingsFile() {
        server.keepSettingsFile();
    }

    public void useStore(Path store) {
        server.useStore(store);
    }

    public void addJvmOption(String option) {
        server.addJvmOption(option);
    }

    /** Runs the broker inside another program. The path of broker.conf follows {@code arguments}. */
    public void runInside(String mainClass, String... arguments) {
        server.runInside(mainClass, arguments);
    }

    /** Copies the {@linkplain Build#pluginUnderTest plug-in under test} into {@code lib}. */
    public void installPlugin() throws IOException {
        installPlugin(Build.pluginUnderTest());
    }

    /** Copies a plug-in's jar into {@code lib}, in place of any other. */
    public void installPlugin(Path jar) throws IOException {
        Files.copy(jar, pluginJar(), StandardCopyOption.REPLACE_EXISTING);
    }

    public void removePlugin() throws IOException {
        Files.delete(pluginJar());
    }

    public boolean hasPlugin() {
        return Files.exists(pluginJar());
    }

    /** Starts the process without waiting for it. */
    public void launch() throws IOException {
        server.launch();
    }

    /** Waits until the program reports a successful start, and the broker responds. */
    public void awaitStarted() {
        server.awaitStarted();
        process().await(this + " responds", () -> !admin.runtimeInfo().isEmpty());
    }

    /** Waits until the broker accepts connections, which is the first moment at which a client can ask for offsets. */
    public void awaitListening() {
        process().await(this + " listens", () -> {
            try (Socket socket = new Socket(InetAddress.getAllByName(Installation.HOST)[0], port())) {
                return socket.isConnected();
            }
        });
    }

    /** Starts a master and waits for it. With the plug-in and a server setting, it must also attach to Tidemark. */
    public void start() throws IOException {
        launch();
        awaitStarted();
        awaitAttachedIfConfigured();
    }

    /** Waits for the state ATTACHED, unless the broker lacks the plug-in or its server setting. */
    public void awaitAttachedIfConfigured() {
        if (hasPlugin() && server.isSet("tidemarkServers")) {
            awaitPluginState("ATTACHED");
        }
    }

    /** Waits until the runtime information has this {@code tidemarkState}. */
    public void awaitPluginState(String state) {
        process()
                .await(
                        this + " has tidemarkState " + state,
                        () -> state.equals(admin.runtimeInfo().get("tidemarkState")));
    }

    /** Waits for the next write of the offset file, and returns the time of that write. */
    public Instant awaitOffsetFlush() throws IOException {
        return awaitWrite(offsetFile());
    }

    /** Waits for the next write of a file in the store, and returns the time of that write. */
    public Instant awaitWrite(Path file) {
        FileTime before = timeOf(file);
        process()
                .await(
                        this + " writes " + file.getFileName(),
                        () -> timeOf(file).compareTo(before) > 0);
        return timeOf(file).toInstant();
    }

    /** Waits until this slave has the log that its master has now. */
    public void awaitLogOf(Broker master) throws IOException {
        long end = master.admin.logEnd();
        process().await(this + " has the log up to " + end, () -> admin.logEnd() >= end);
    }

    /**
     * Waits until this slave has copied the topics and groups that its master has now, which can take a minute. A copy
     * deletes whatever the master's response lacks, so creating them on a slave instead is safe only if the master had
     * them before the slave started.
     */
    public void awaitConfigOf(Broker master) throws IOException {
        Set<String> topics = master.admin.topics();
        Set<String> groups = master.admin.groups();
        process()
                .await(
                        this + " has its master's topics and groups",
                        () -> admin.topics().containsAll(topics)
                                && admin.groups().containsAll(groups));
    }

    /** Waits until the queues have an entry for each message of the log. */
    public void awaitDispatched() {
        process()
                .await(
                        this + " has dispatched its log",
                        () -> "0".equals(admin.runtimeInfo().get("dispatchBehindBytes")));
    }

    /** Returns the current process's output: broker.log, and the warnings of all other logs. */
    public List<String> log() {
        return process().printed();
    }

    /** Returns the notices and timed-out loads of all processes that this broker has had, oldest first. */
    public List<PluginWarning> pluginWarnings() throws IOException {
        Path console = installation.home().resolve("console.log");
        if (!Files.exists(console)) {
            return List.of();
        }
        // A killed process can leave half a UTF-8 character.
        try (Stream<String> lines = Files.lines(console, StandardCharsets.ISO_8859_1)) {
            return lines.flatMap(line -> PluginWarning.in(line).stream()).toList();
        }
    }

    /** Returns the latest process, which may have exited. */
    public JavaProcess process() {
        return server.process();
    }

    public boolean isRunning() {
        return server.isRunning();
    }

    /** Shuts the broker down with SIGTERM. */
    public void stop() throws InterruptedException {
        process().stop();
    }

    /** Shuts several brokers down at the same time. Each takes some seconds. */
    public static void stopAll(Broker... brokers) throws InterruptedException {
        for (Broker broker : brokers) {
            broker.process().process().destroy();
        }
        for (Broker broker : brokers) {
            broker.process().awaitExit();
        }
    }

    /** Ends the broker with SIGKILL. It can be started again. */
    public void kill() {
        process().close();
    }

    @Override
    public void close() {
        server.close();
    }

    @Override
    public String toString() {
        return server.toString();
    }

    private Path pluginJar() {
        return installation.lib().resolve("tidemark-broker.jar");
    }

    private static FileTime timeOf(Path file) {
        // Unlike Files.getLastModifiedTime, this does not fail while the broker replaces the file.
        return FileTime.fromMillis(file.toFile().lastModified());
    }
}
