package io.tidemark.scenarios.rocketmq;

import static io.tidemark.scenarios.rocketmq.Installation.HOST;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.testkit.cluster.FreePorts;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** RocketMQ's proxy in cluster mode, which is a process of its own. {@link #runInside} configures the local mode. */
public final class Proxy implements AutoCloseable {

    /** RocketMQ's default for how long the proxy keeps a route, or remembers that a topic has none. */
    public static final int DEFAULT_ROUTE_SECONDS = 20;

    private static final String MAIN_CLASS = "org.apache.rocketmq.proxy.ProxyStartup";

    private final Ports ports = Ports.free();
    private final JavaProcess process;

    private record Ports(int grpc, int remoting) {
        static Ports free() throws IOException {
            FreePorts free = new FreePorts();
            return new Ports(free.next(HOST), free.next(HOST));
        }
    }

    /** Starts the process without waiting for it. The broker must be running, because the proxy creates a topic there. */
    public Proxy(Path home, Broker broker, NameServer nameServer) throws IOException {
        this(home, broker, nameServer, 1);
    }

    /** As above, for a proxy that keeps each route for this long. */
    public Proxy(Path home, Broker broker, NameServer nameServer, int routeSeconds) throws IOException {
        // A broker registers a topic with the name of its cluster, by which the proxy finds it.
        nameServer.awaitMaster(cluster(broker), broker);
        Installation installation = new Installation(home, Distribution.PROXY, JavaRuntime.current());
        String file = writeSettings(installation, broker, nameServer, ports, routeSeconds);
        process = installation.start(
                List.of("-Drocketmq.namesrv.addr=" + nameServer.address()), MAIN_CLASS, "-pm", "cluster", "-pc", file);
    }

    /** Configures the local mode, in which one process is both proxy and broker. Returns the gRPC address. */
    public static String runInside(Broker broker, NameServer nameServer) throws IOException {
        Ports ports = Ports.free();
        String file = writeSettings(broker.installation(), broker, nameServer, ports, 1);
        broker.runInside(MAIN_CLASS, "-pm", "local", "-pc", file, "-bc");
        return HOST + ":" + ports.grpc();
    }

    public String grpcAddress() {
        return HOST + ":" + ports.grpc();
    }

    public String remotingAddress() {
        return HOST + ":" + ports.remoting();
    }

    public void awaitStarted() {
        process.await(
                "the proxy has started",
                () -> process.printed().stream().anyMatch(line -> line.contains("startup successfully")));
    }

    /** Ends the process with SIGKILL. */
    @Override
    public void close() {
        process.close();
    }

    private static String cluster(Broker broker) {
        return "cluster-" + broker.name();
    }

    private static String writeSettings(
            Installation installation, Broker broker, NameServer nameServer, Ports ports, int routeSeconds)
            throws IOException {
        Path file = installation.conf().resolve("rmq-proxy.json");
        Map<String, Object> settings = Map.ofEntries(
                Map.entry("rocketMQClusterName", cluster(broker)),
                Map.entry("namesrvAddr", nameServer.address()),
                Map.entry("localServeAddr", HOST),
                Map.entry("remotingAccessAddr", HOST),
                Map.entry("grpcServerPort", ports.grpc()),
                Map.entry("remotingListenPort", ports.remoting()),
                Map.entry("rocketmqMQClientNum", 1),
                Map.entry("topicRouteServiceCacheRefreshSeconds", routeSeconds),
                Map.entry("minInvisibleTimeMillsForRecv", 1_000),
                Map.entry("grpcClientConsumerMinLongPollingTimeoutMillis", 1_000));
        new ObjectMapper().writeValue(file.toFile(), settings);
        return file.toString();
    }
}
