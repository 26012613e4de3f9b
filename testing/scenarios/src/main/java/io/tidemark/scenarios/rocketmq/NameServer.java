package io.tidemark.scenarios.rocketmq;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.testkit.RocketMqServer;
import java.io.IOException;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** A name server process. Thread-safe. */
public final class NameServer implements AutoCloseable {

    private final Remoting remoting;
    private final RocketMqServer server;

    /** Starts the process without waiting for it. {@code settings} are added to its file. */
    public NameServer(Installation installation, Remoting remoting, Map<String, String> settings) throws IOException {
        this.remoting = remoting;
        this.server = RocketMqServer.nameServer(installation.home(), installation::start);
        settings.forEach(server::set);
        server.launch();
    }

    public String address() {
        return server.address();
    }

    public void awaitStarted() {
        server.awaitStarted();
    }

    /** Waits until a topic's route has a broker's address as master. */
    public void awaitMaster(String topic, Broker broker) {
        server.process()
                .await(
                        "the route of " + topic + " has the master " + broker.address(),
                        () -> route(topic).findValues("brokerAddrs").stream()
                                .anyMatch(addresses ->
                                        addresses.path("0").asText().equals(broker.address())));
    }

    /** Returns the address of the master with a broker name, or an empty string. */
    public String masterAddress(String brokerName) throws IOException {
        return remoting.callForJson(address(), RequestCode.GET_BROKER_CLUSTER_INFO, Map.of())
                .at("/brokerAddrTable/" + brokerName + "/brokerAddrs/0")
                .asText();
    }

    public JsonNode route(String topic) throws IOException {
        return remoting.callForJson(address(), RequestCode.GET_ROUTEINFO_BY_TOPIC, Map.of("topic", topic));
    }

    public void deleteTopic(String topic) throws IOException {
        remoting.call(address(), RequestCode.DELETE_TOPIC_IN_NAMESRV, Map.of("topic", topic));
    }

    @Override
    public void close() {
        server.close();
    }
}
