package io.tidemark.bench.peer;

import static io.tidemark.testkit.RocketMqServer.HOST;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.client.ServerAddress;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.MalformedFrameException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.testkit.RocketMqLauncher;
import io.tidemark.testkit.RocketMqServer;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.JavaProcess;
import io.tidemark.testkit.wire.RawClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * RocketMQ's broker, alone: it keeps offsets in memory and writes them to a file every five seconds. It takes offsets
 * only of topics and groups that it knows, so these are made first.
 */
final class RocketMqContestant implements Contestant {

    /** UPDATE_AND_CREATE_TOPIC and UPDATE_AND_CREATE_SUBSCRIPTIONGROUP of RocketMQ 5.5.0. */
    private static final int CREATE_TOPIC = 17;

    private static final int CREATE_GROUP = 200;

    /** The topic of the load. */
    private static final String TOPIC = "load";

    private static final int READ_AND_WRITE = 6;

    private static final int RESPONSE_MILLIS_MAX = 30_000;

    private static final List<String> JVM_OPTIONS = List.of(
            // JavaProcess's defaults suit tests. A measured broker gets the JVM's full speed.
            "-Xms2g",
            "-Xmx2g",
            "-XX:-UseSerialGC",
            "-XX:+UseG1GC",
            "-XX:TieredStopAtLevel=4",
            // Responses get binary headers as well, which cost the broker less than its default of JSON.
            "-Drocketmq.serialize.type=ROCKETMQ");

    private final JarsOfPeer jars;

    RocketMqContestant(JarsOfPeer jars) {
        this.jars = jars;
    }

    @Override
    public String title() {
        return "RocketMQ broker " + jars.version();
    }

    @Override
    public String durability() {
        return "in memory of 1 node, a file every 5 s";
    }

    @Override
    public Running start(Path directory) throws Exception {
        String classPath = jars.classPath();
        Path home = directory.resolve("server");
        RocketMqLauncher launcher = (jvmOptions, mainClass, arguments) -> {
            List<String> command = new ArrayList<>(RocketMqLauncher.commonOptions(home));
            command.addAll(jvmOptions);
            command.add(mainClass);
            command.addAll(List.of(arguments));
            return JavaProcess.start(home, classPath, command);
        };
        // The load needs no routes, so the name server's address is a port on which nothing listens.
        String nameServer = HOST + ":" + new FreePorts().next(HOST);
        RocketMqServer broker = RocketMqServer.broker(home, "broker-a", nameServer, launcher);
        JVM_OPTIONS.forEach(broker::addJvmOption);
        RunningBroker running = new RunningBroker(broker, directory);
        try {
            broker.launch();
            broker.awaitStarted();
            makeTopicAndGroups(running.address());
            return running;
        } catch (Exception e) {
            running.close();
            throw e;
        }
    }

    private record RunningBroker(RocketMqServer broker, Path directory) implements Running {

        ServerAddress address() {
            return new ServerAddress(HOST, broker.port());
        }

        @Override
        public Speed measure(Work work, Duration warmUp, Duration counted) throws Exception {
            return FramesLoad.measure(address(), directory, work, warmUp, counted);
        }

        @Override
        public void close() {
            broker.close();
        }
    }

    private static void makeTopicAndGroups(ServerAddress address) throws IOException {
        try (Socket socket = new Socket(address.host(), address.port());
                RawClient client = RawClient.over(socket)) {
            socket.setSoTimeout(RESPONSE_MILLIS_MAX);
            ask(
                    client,
                    CREATE_TOPIC,
                    ExtFields.builder()
                            .add("topic", TOPIC)
                            .add("defaultTopic", TOPIC)
                            .add("readQueueNums", FramesLoad.QUEUES)
                            .add("writeQueueNums", FramesLoad.QUEUES)
                            .add("perm", READ_AND_WRITE)
                            .add("topicFilterType", "SINGLE_TAG")
                            .add("topicSysFlag", 0)
                            .add("order", "false")
                            .build(),
                    "");
            for (int group = 0; group < FramesLoad.GROUPS; group++) {
                ask(client, CREATE_GROUP, ExtFields.EMPTY, "{\"groupName\":\"group_%06d\"}".formatted(group));
            }
        }
    }

    private static void ask(RawClient client, int code, ExtFields fields, String body) throws IOException {
        try {
            RemotingCommand response = client.call(RemotingCommand.request(code, 0, fields, body.getBytes(UTF_8)));
            if (response.code() != ResponseCode.SUCCESS) {
                throw new IOException("RocketMQ's broker rejected request %d: %s".formatted(code, response));
            }
        } catch (MalformedFrameException e) {
            throw new IOException(e);
        }
    }
}
