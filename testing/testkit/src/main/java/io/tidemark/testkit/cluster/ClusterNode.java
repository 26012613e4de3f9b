package io.tidemark.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One node of a {@link LocalCluster}: its files, and its process while it runs. The test's thread starts it and injects
 * faults; any thread may connect to it.
 */
public final class ClusterNode {

    /** The timeout for anything that must happen eventually. It is not a speed target. */
    public static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    /** A refusal on this machine is immediate. */
    private static final int PROBE_TIMEOUT_MILLIS = 10;

    /** Longer than the 3 s within which a node responds to every request. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    /** The exit code of a process that was ended by SIGKILL. */
    public static final int KILLED = 128 + 9;

    /** The exit code of a node whose replication broke, as {@code scripts/server} documents it. */
    public static final int REPLICATION_FAULT = 6;

    private final String name;
    private final Path directory;
    private final ServerAddress address;
    private volatile String raftAddress;
    private final ServerAddress httpAddress;
    private final ServerLauncher launcher;
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final List<String> jvmOptions = new ArrayList<>();
    private String heap = "";
    private List<String> prefix = List.of();
    private List<String> limits = List.of();

    /** The address that clients connect to. */
    private volatile ServerAddress entrance;

    private volatile @Nullable Process process;

    /** The length of the console log when the process was started. */
    private long consoleBytesBefore;

    /** @param directory used by this node alone; created at its start */
    ClusterNode(
            String name,
            Path directory,
            ServerAddress address,
            String raftAddress,
            ServerAddress httpAddress,
            ServerLauncher launcher) {
        this.name = name;
        this.directory = directory;
        this.address = address;
        this.entrance = address;
        this.raftAddress = raftAddress;
        this.httpAddress = httpAddress;
        this.launcher = launcher;
        set("nodeId", name);
        set("storePathRootDir", data().toString());
        set("listenAddress", address.host());
        set("listenPort", Integer.toString(address.port()));
        set("httpAddress", httpAddress.host());
        set("httpPort", Integer.toString(httpAddress.port()));
    }

    public String name() {
        return name;
    }

    /** Returns the client address. */
    public ServerAddress address() {
        return address;
    }

    /** Returns the Raft address as host:port. */
    public String raftAddress() {
        return raftAddress;
    }

    /** Changes the host of its Raft address; an IPv6 address needs brackets. */
    void raftHost(String host) {
        raftAddress = host + raftAddress.substring(raftAddress.lastIndexOf(':'));
    }

    /** Returns the HTTP address. */
    public ServerAddress httpAddress() {
        return httpAddress;
    }

    // ---- Its files ----

    public Path directory() {
        return directory;
    }

    /** Returns the storePathRootDir. */
    public Path data() {
        return directory.resolve("data");
    }

    public Path logs() {
        return directory.resolve("logs");
    }

    /** Returns the file with the console output of all the node's starts. */
    public Path console() {
        return logs().resolve("console.log");
    }

    /** Returns the published offset file. */
    public Path consumerOffsets() {
        return data().resolve("config").resolve("consumerOffset.json");
    }

    /** Returns the previous published offset file. */
    public Path consumerOffsetsBackup() {
        return data().resolve("config").resolve("consumerOffset.json.bak");
    }

    /** Returns the directory of the Raft log, unless {@code logPath} was set. */
    public Path raftLog() {
        return data().resolve("raft").resolve("log");
    }

    /** Returns the file with the node's term and vote. */
    public Path raftMeta() {
        return data().resolve("raft").resolve("meta").resolve("raft-meta");
    }

    /** Returns the table's file in the newest Raft snapshot. */
    public Path raftSnapshot() {
        return newestRaftSnapshot()
                .orElseThrow(() -> new AssertionError(name + " has no Raft snapshot"))
                .resolve("consumerOffset.json");
    }

    /** Returns the index of the newest Raft snapshot, or 0 if there is none. */
    public long raftSnapshotIndex() {
        return newestRaftSnapshot().map(ClusterNode::snapshotIndex).orElse(0L);
    }

    /** Waits for a Raft snapshot with a higher index, and returns that index. */
    public long awaitSnapshotBeyond(long index) {
        return await(name + " takes a snapshot")
                .atMost(PATIENCE)
                .until(this::raftSnapshotIndex, taken -> taken > index);
    }

    /** Returns the number of Raft snapshots on disk. */
    public long raftSnapshots() {
        return raftSnapshotDirectories().size();
    }

    /** Returns the name of the node that wrote the newest Raft snapshot: this node, or a leader that sent it. */
    public String raftSnapshotOrigin() throws IOException {
        return new OffsetSnapshotLoader().load(raftSnapshot()).origin().nodeId();
    }

    private Optional<Path> newestRaftSnapshot() {
        return raftSnapshotDirectories().stream().max(Comparator.comparingLong(ClusterNode::snapshotIndex));
    }

    private List<Path> raftSnapshotDirectories() {
        try (Stream<Path> entries = Files.list(data().resolve("raft").resolve("snapshot"))) {
            return entries.filter(entry -> entry.getFileName().toString().matches("snapshot_\\d+"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long snapshotIndex(Path directory) {
        return Long.parseLong(directory.getFileName().toString().substring("snapshot_".length()));
    }

    /** Returns the total size of the Raft files, without those that the node has set aside as lost. */
    public long raftBytes() throws IOException {
        long[] bytes = new long[1];
        Files.walkFileTree(data().resolve("raft"), new SimpleFileVisitor<Path>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                bytes[0] += attributes.size();
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE; // the node may delete files at any moment
            }
        });
        return bytes[0];
    }

    /** Returns the console output since the last start. */
    public String output() {
        try {
            byte[] all = Files.exists(console()) ? Files.readAllBytes(console()) : new byte[0];
            int from = (int) Math.min(consoleBytesBefore, all.length);
            return new String(all, from, all.length - from, UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the console output since the last start contains the text. */
    public void awaitOutput(String text) {
        await(name + " says: " + text).atMost(PATIENCE).until(() -> output().contains(text));
    }

    /** Waits until it has published a table. */
    public void awaitPublished() {
        await(name + " has published its table").atMost(PATIENCE).until(() -> Files.exists(consumerOffsets()));
    }

    /** Deletes all the node's data, as the loss of its disk would. */
    public void wipe() throws IOException {
        deleteTree(data());
    }

    // ---- Its process ----

    /** Changes a setting in tidemark.conf for the next start. */
    public void set(String key, String value) {
        settings.put(key, value);
    }

    /** Adds a JVM option for the next start. */
    public void jvmOption(String option) {
        jvmOptions.add(option);
    }

    /** Sets the heap size for the next start, such as 64m. An empty string selects the launcher's size. */
    public void heap(String size) {
        heap = size;
    }

    /** Limits the open files, including connections, from the next start on. */
    public void limitOpenFiles(int files) {
        limits = List.of("prlimit", "--nofile=" + files);
    }

    /** Sets a wrapper command that execs the server, such as {@code ip netns exec NAME}, for the next start. */
    public void runBy(String... command) {
        prefix = List.of(command);
    }

    /** Uses the other node's wrapper command, and so its host, from the next start on. */
    void runBeside(ClusterNode other) {
        prefix = other.prefix;
    }

    /** Adds an environment variable for the next start. */
    public void environment(String name, String value) {
        environment.put(name, value);
    }

    /** Starts the process; returns at once. */
    public void start() {
        launch(List.of());
    }

    /** Starts the process with {@code --form}; returns at once. */
    public void startForming() {
        launch(List.of("--form"));
    }

    public boolean isRunning() {
        Process present = process;
        return present != null && present.isAlive();
    }

    public long pid() {
        return running().pid();
    }

    /** Sends SIGKILL and waits for the exit. */
    public void kill() {
        sendKill();
        int code = awaitExit();
        if (code != KILLED) {
            throw new IllegalStateException(name + " exited on its own with code " + code);
        }
    }

    /** Sends SIGKILL, and does not wait. */
    public void sendKill() {
        running().destroyForcibly();
    }

    /** Sends SIGTERM, waits for the exit, and returns the exit code. */
    public int stop() {
        running().destroy();
        return awaitExit();
    }

    /** Waits until the process has ended, and returns its exit code. */
    public int awaitExit() {
        Process present = process;
        if (present == null) {
            throw new IllegalStateException(name + " was never started");
        }
        try {
            if (!present.waitFor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException(name + " did not exit within " + PATIENCE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the end of " + name, e);
        }
        return present.exitValue();
    }

    /** Sends SIGSTOP and waits until the process has paused. */
    public void pause() {
        Signals.send("STOP", running());
        awaitStands();
    }

    void awaitStands() {
        await(name + " is paused")
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(PATIENCE)
                .until(() -> state() == 'T');
    }

    /** Sends SIGCONT. */
    public void resume() {
        Signals.send("CONT", running());
    }

    /** Ends the process if there is one, in whatever state it is. */
    public void end() {
        Process present = process;
        if (present != null && present.isAlive()) {
            present.destroyForcibly();
            awaitExit();
        }
    }

    // ---- As its clients see it ----

    /** Opens a connection to the client address. The caller closes it. */
    public TidemarkConnection connect() throws UnavailableException {
        return TidemarkConnection.open(entrance, RESPONSE_TIMEOUT);
    }

    /** Returns whether the client address refuses connections. Unlike {@link #connect}, it creates no event loop. */
    public boolean refusesConnections() {
        ServerAddress probed = entrance;
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(probed.host(), probed.port()), PROBE_TIMEOUT_MILLIS);
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /** Routes new client connections through a relay. Status requests still go directly to the node. */
    public void enteredThrough(ServerAddress before) {
        entrance = before;
    }

    /** Returns the node's status, or empty if it does not respond. */
    public Optional<NodeStatusBody> status() {
        if (!isRunning()) {
            return Optional.empty();
        }
        try (TidemarkConnection connection = TidemarkConnection.open(address, STATUS_TIMEOUT)) {
            return Optional.of(connection.status());
        } catch (TidemarkException e) {
            // The node is starting, paused or partitioned. The caller decides whether to wait.
            return Optional.empty();
        }
    }

    /** Waits until the node responds, and returns its status. */
    public NodeStatusBody awaitStatus() {
        return await(name + " responds")
                .atMost(PATIENCE)
                .until(this::status, Optional::isPresent)
                .orElseThrow();
    }

    @Override
    public String toString() {
        return name;
    }

    private void launch(List<String> options) {
        if (isRunning()) {
            throw new IllegalStateException(name + " is already running");
        }
        try {
            Path temporary = directory.resolve("tmp");
            deleteTree(temporary); // each killed process leaves RocksDB's 15 MB library there
            Files.createDirectories(temporary);
            Files.createDirectories(logs());
            consoleBytesBefore = Files.exists(console()) ? Files.size(console()) : 0;
            ProcessBuilder builder = new ProcessBuilder(command(temporary, writeConfig(), options))
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(console().toFile()));
            if (!Stream.of(address.host(), raftAddress, settings.getOrDefault("raftListenAddress", raftAddress))
                    .allMatch(host -> host.startsWith("127."))) {
                // Such an address is in the test's own network. Unlike a key, an unknown variable stops no earlier
                // release.
                builder.environment().put("TIDEMARK_ALLOW_ANYONE_TO_CHANGE_OFFSETS", "true");
            }
            builder.environment().putAll(environment);
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> command(Path temporary, Path config, List<String> arguments) {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(limits);
        List<String> options = new ArrayList<>(jvmOptions);
        if (!heap.isEmpty()) {
            options.add("-Xmx" + heap); // the last of two equal options wins
        }
        command.addAll(launcher.command(logs(), temporary, options));
        command.addAll(List.of("--config", config.toString()));
        command.addAll(arguments);
        return command;
    }

    /** Writes tidemark.conf, as each start does, and returns its path. */
    public Path writeConfig() throws IOException {
        Files.createDirectories(directory);
        List<String> lines = new ArrayList<>();
        settings.forEach((key, value) -> lines.add(key + "=" + value));
        return Files.write(directory.resolve("tidemark.conf"), lines);
    }

    Process running() {
        Process present = process;
        if (present == null || !present.isAlive()) {
            throw new IllegalStateException(
                    name + " is not running" + (present == null ? "" : ", it exited with code " + present.exitValue()));
        }
        return present;
    }

    /** Returns the resident memory of the process. */
    public long residentBytes() throws IOException {
        return status("VmRSS") << 10;
    }

    /** Returns the number of threads in the process. */
    public long threads() throws IOException {
        return status("Threads");
    }

    /** Returns the number of open files, including connections. */
    public long openFiles() throws IOException {
        try (Stream<Path> open = Files.list(proc().resolve("fd"))) {
            return open.count();
        }
    }

    /** Returns a numeric field of the kernel's status of the process. */
    private long status(String field) throws IOException {
        return Files.readAllLines(proc().resolve("status")).stream()
                .filter(line -> line.startsWith(field + ":"))
                .findFirst()
                .map(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .orElseThrow(() -> new IllegalStateException("the kernel reports no " + field + " of " + name));
    }

    private Path proc() {
        return Path.of("/proc", Long.toString(pid()));
    }

    /** Returns the kernel's letter for the process state: {@code T} while it is paused. */
    private char state() throws IOException {
        String stat = Files.readString(proc().resolve("stat"));
        return stat.charAt(stat.lastIndexOf(')') + 2);
    }

    public static void copyTree(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    public static void deleteTree(Path root) throws IOException {
        if (!Files.exists(root)) {
            return;
        }
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
