package io.tidemark.scenarios.rocketmq;

import static io.tidemark.scenarios.rocketmq.Installation.HOST;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.failover.cluster.FreePorts;
import io.tidemark.failover.cluster.JavaProcess;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** A name server process. Thread-safe. */
public final class NameServer implements AutoCloseable {

    private final Remoting remoting;
    private final int port = new FreePorts().next(HOST);
    private final JavaProcess process;

    /** Starts the process without waiting for it. {@code settings} are added to its file. */
    public NameServer(Installation installation, Remoting remoting, Map<String, String> settings) throws IOException {
        this.remoting = remoting;
        Map<String, String> all = new LinkedHashMap<>();
        all.put("listenPort", Integer.toString(port));
        all.put("bindAddress", HOST);
        all.put("serverWorkerThreads", "2");
        all.put("serverSelectorThreads", "1");
        all.putAll(settings);
        String file = installation.writeSettings("namesrv.conf", all).toString();
        process = installation.start(List.of(), "org.apache.rocketmq.namesrv.NamesrvStartup", "-c", file);
    }

    public String address() {
        return HOST + ":" + port;
    }

    public void awaitStarted() {
        process.await(
                "the name server has started",
                () -> process.printed().stream().anyMatch(line -> line.contains("boot success")));
    }

    /** Waits until a topic's route has a broker's address as master. */
    public void awaitMaster(String topic, Broker broker) {
        process.await(
                "the route of " + topic + " has the master " + broker.address(),
                () -> route(topic).findValues("brokerAddrs").stream()
                        .anyMatch(addresses -> addresses.path("0").asText().equals(broker.address())));
    }

    public JsonNode route(String topic) throws IOException {
        return remoting.callForJson(address(), RequestCode.GET_ROUTEINFO_BY_TOPIC, Map.of("topic", topic));
    }

    public void deleteTopic(String topic) throws IOException {
        remoting.call(address(), RequestCode.DELETE_TOPIC_IN_NAMESRV, Map.of("topic", topic));
    }

    @Override
    public void close() {
        process.close();
    }
}
