package io.tidemark.scenarios.traffic;

import io.tidemark.failover.cluster.JavaProcess;
import io.tidemark.scenarios.rocketmq.Distribution;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The only consumer of a group: a series of processes that write one journal. Owned by one thread. */
public final class Consumer implements AutoCloseable {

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
     * @param address the name server, or the proxy for {@link Protocol#GRPC}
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
        List<String> command = new ArrayList<>(List.of(
                "-Drocketmq.log.level=WARN",
                "-Dcom.rocketmq.remoting.client.connect.timeout=20000",
                "-Drocketmq.client.rebalance.waitInterval=1000",
                "-Drocketmq.client.rebalance.minInterval=200"));
        String classPath = System.getProperty("java.class.path");
        if (protocol == Protocol.GRPC) {
            classPath = Stream.concat(
                            Distribution.GRPC_CLIENT.jars().stream().map(Path::toString), Stream.of(classPath))
                    .collect(Collectors.joining(File.pathSeparator));
            // Not a class literal, because this process lacks the gRPC client.
            command.add(Consumer.class.getPackageName() + ".GrpcConsumerMain");
        } else {
            command.add(PushConsumerMain.class.getName());
        }
        command.addAll(new ConsumerArguments(protocol, address, topic, group, journal, withholding).words());
        JavaProcess started = JavaProcess.start(directory, classPath, command);
        process = started;
        started.await(
                "the consumer of " + group + " has started",
                () -> started.printed().contains(ConsumerArguments.STARTED));
    }
}
