package io.tidemark.rocketmq;

import io.tidemark.failover.cluster.FreePorts;
import io.tidemark.failover.cluster.JavaProcess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** A RocketMQ master broker in a process of its own. Owned by the test's thread. */
final class BrokerProcess implements AutoCloseable {

    private static final String HOST = RocketMqCluster.HOST;

    private final Path home;
    private final String name;
    private final RocketMqVersion version;
    private final int port;
    private final DefaultMQAdminExt admin;
    private JavaProcess process;

    /** Starts the broker without waiting for it. */
    BrokerProcess(Path home, String name, RocketMqVersion version, DefaultMQAdminExt admin) throws IOException {
        this.home = Files.createDirectories(home);
        this.name = name;
        this.version = version;
        this.admin = admin;
        this.port = new FreePorts().nextForBroker(HOST);
        Files.write(
                config(),
                List.of(
                        "brokerName=" + name,
                        "brokerId=0",
                        "brokerIP1=" + HOST,
                        "brokerIP2=" + HOST,
                        "bindAddress=" + HOST,
                        "namesrvAddr=" + admin.getNamesrvAddr(),
                        "listenPort=" + port,
                        "haListenPort=" + (port + 1),
                        "storePathRootDir=" + home.resolve("store"),
                        "storePathCommitLog=" + home.resolve("store/commitlog"),
                        "mappedFileSizeCommitLog=16777216",
                        "mappedFileSizeConsumeQueue=60000",
                        "maxIndexNum=10000",
                        "maxHashSlotNum=5000",
                        "diskMaxUsedSpaceRatio=99",
                        "autoCreateTopicEnable=false"));
        this.process = launch();
    }

    String name() {
        return name;
    }

    String address() {
        return HOST + ":" + port;
    }

    void awaitRegistered() {
        process.await("the broker listens", () -> RocketMqCluster.listens(port));
        process.await(
                "the broker is registered",
                () -> admin.examineBrokerClusterInfo().getBrokerAddrTable().containsKey(name));
    }

    /** Returns the length of the commit log in bytes. */
    long logLength() throws Exception {
        return Long.parseLong(
                admin.fetchBrokerRuntimeStats(address()).getTable().get("commitLogMaxOffset"));
    }

    /** Shuts the broker down, deletes its consumer offsets and their backup, and starts it again. */
    void restartWithoutOffsets() throws IOException, InterruptedException {
        process.stop();
        process.close();
        Path offsets = home.resolve("store/config/consumerOffset.json");
        Files.delete(offsets);
        Files.deleteIfExists(offsets.resolveSibling("consumerOffset.json.bak"));
        process = launch();
        awaitRegistered();
    }

    /** Kills the broker, erases its commit log after {@code keptBytes} as a power cut does, and starts it again. */
    void restartWithoutLogTail(long keptBytes) throws IOException {
        process.close();
        Path segment = home.resolve("store/commitlog/" + "0".repeat(20));
        try (RandomAccessFile log = new RandomAccessFile(segment.toFile(), "rw")) {
            long length = log.length();
            log.setLength(keptBytes);
            log.setLength(length);
        }
        process = launch();
        awaitRegistered();
    }

    @Override
    public void close() {
        process.close();
    }

    private JavaProcess launch() throws IOException {
        return version.start(home, "org.apache.rocketmq.broker.BrokerStartup", "-c", config().toString());
    }

    private Path config() {
        return home.resolve("broker.conf");
    }
}
