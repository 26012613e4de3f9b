package io.tidemark.scenarios.traffic;

import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.NodeClient;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The only consumer of a group: a series of processes that write one journal. Owned by one thread. */
public final class Consumer implements AutoCloseable {

    private static final String SCRIPT = "consumer.cjs";

    private final Path directory;
    private final Protocol protocol;
    private final String address;
    private final String topic;
    private final String group;
    private final Journal journal;
    private @Nullable JavaProcess process;

    /**
     * Creates a consumer without starting it.
     *
     * @param address the name server, or the proxy for a gRPC client
     */
    public Consumer(Path directory, Protocol protocol, String address, String topic, String group) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.protocol = protocol;
        this.address = address;
        this.topic = topic;
        this.group = group;
        this.journal = new Journal(directory.resolve("journal"));
    }

    public Protocol protocol() {
        return protocol;
    }

    public Journal journal() {
        return journal;
    }

    /** Starts a process and waits until it has started. */
    public void start() throws IOException {
        start(false);
    }

    /** As {@link #start()}, but the process never acknowledges the messages of {@link Producer#sendWithheld}. */
    public void startWithholding() throws IOException {
        start(true);
    }

    /** Makes a {@link Protocol#GRPC} consumer stop receiving. It stays connected. */
    public void stopReceiving() throws IOException {
        Files.createFile(directory.resolve(ConsumerArguments.STUCK_FILE));
    }

    /** Waits until the journal has this many more deliveries than now. */
    public void awaitMore(int deliveries) throws IOException {
        int goal = journal.deliveries().size() + deliveries;
        process()
                .await(
                        group + " receives " + deliveries + " more messages",
                        () -> journal.deliveries().size() >= goal);
    }

    /** Returns the latest process, which may have exited. */
    public JavaProcess process() {
        if (process == null) {
            throw new IllegalStateException("the consumer of " + group + " was never started");
        }
        return process;
    }

    /** Ends the process with SIGKILL. The consumer can be started again. */
    public void kill() {
        process().close();
    }

    @Override
    public void close() {
        if (process != null) {
            kill();
        }
    }

    private void start(boolean withholding) throws IOException {
        close();
        List<String> words = new ConsumerArguments(protocol, address, topic, group, journal, withholding).words();
        JavaProcess started = switch (protocol) {
            case PULL, POP -> startJava(List.of(), PushConsumerMain.class.getName(), words);
            case ORDERLY -> startJava(List.of(), OrderlyConsumerMain.class.getName(), words);
            case LITE_PULL, LITE_PULL_TUNED -> startJava(List.of(), LitePullConsumerMain.class.getName(), words);
            // Not a class literal, because this process lacks the gRPC client.
            case GRPC ->
                startJava(
                        Distribution.GRPC_CLIENT.jars(), Consumer.class.getPackageName() + ".GrpcConsumerMain", words);
            case NODEJS -> startNode(words);
        };
        process = started;
        started.await(
                "the consumer of " + group + " has started",
                () -> started.printed().contains(ConsumerArguments.STARTED));
    }

    private JavaProcess startJava(List<Path> jars, String mainClass, List<String> words) {
        List<String> command = new ArrayList<>(List.of(
                "-Drocketmq.log.level=WARN",
                "-Dcom.rocketmq.remoting.client.connect.timeout=20000",
                "-Drocketmq.client.rebalance.waitInterval=1000",
                "-Drocketmq.client.rebalance.minInterval=200",
                mainClass));
        command.addAll(words);
        String classPath = Stream.concat(
                        jars.stream().map(Path::toString), Stream.of(System.getProperty("java.class.path")))
                .collect(Collectors.joining(File.pathSeparator));
        return JavaProcess.start(directory, classPath, command);
    }

    private JavaProcess startNode(List<String> words) throws IOException {
        try (InputStream script = Objects.requireNonNull(Consumer.class.getResourceAsStream(SCRIPT), SCRIPT)) {
            Files.copy(script, directory.resolve(SCRIPT), StandardCopyOption.REPLACE_EXISTING);
        }
        ProcessBuilder node = new ProcessBuilder("node", SCRIPT);
        node.command().addAll(words);
        node.environment().put("NODE_PATH", NodeClient.install().toString());
        // gRPC would otherwise connect through the user's HTTP proxy.
        node.environment().keySet().removeAll(List.of("grpc_proxy", "https_proxy", "http_proxy"));
        return JavaProcess.start(directory, node);
    }
}
