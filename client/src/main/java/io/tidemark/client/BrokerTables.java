package io.tidemark.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.RequestCode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Reads the tables that a stock broker or a name server sends to any admin tool. No request changes anything. Thread-safe. */
public final class BrokerTables {

    // From RocketMQ's RequestCode.
    private static final int GET_BROKER_CONFIG = 26;
    private static final int GET_BROKER_RUNTIME_INFO = 28;

    private final TidemarkConnection connection;

    /**
     * A broker as a name server knows it.
     *
     * @param brokerAddrs the addresses of its members, by broker id; the master's is 0
     */
    public record Registration(String cluster, String brokerName, SortedMap<Long, String> brokerAddrs) {}

    record Brokers(Map<String, Registration> brokerAddrTable) {
        Brokers {
            Objects.requireNonNull(brokerAddrTable, "brokerAddrTable");
        }
    }

    record Figures(Map<String, String> table) {
        Figures {
            Objects.requireNonNull(table, "table");
        }
    }

    record Offsets(Map<String, Map<Integer, Long>> offsetTable) {
        Offsets {
            Objects.requireNonNull(offsetTable, "offsetTable");
        }
    }

    /** Uses this connection, which stays the caller's. */
    public BrokerTables(BrokerQueues server) {
        this.connection = server.connection;
    }

    /** Returns a name server's brokers, ordered by name. */
    public List<Registration> brokers() throws TidemarkException {
        return read(RequestCode.GET_BROKER_CLUSTER_INFO, Brokers.class, "not a list of brokers")
                .brokerAddrTable()
                .values()
                .stream()
                .sorted(Comparator.comparing(Registration::brokerName))
                .toList();
    }

    /** Returns a broker's settings in effect. Some of them are secrets. */
    public Map<String, String> settings() throws TidemarkException {
        // RocketMQ escapes nothing, so this is no properties file.
        return connection.ask(
                Request.read(GET_BROKER_CONFIG, ExtFields.EMPTY),
                response -> new String(response.body(), UTF_8)
                        .lines()
                        .map(line -> line.split("=", 2))
                        .filter(parts -> parts.length == 2)
                        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (first, last) -> last)));
    }

    /** Returns the figures that {@code mqadmin brokerStatus} prints. */
    public Map<String, String> figures() throws TidemarkException {
        return read(GET_BROKER_RUNTIME_INFO, Figures.class, "not a broker's figures")
                .table();
    }

    /** Returns a broker's consumer offsets, by {@code topic@group} and queue id. */
    public Map<String, Map<Integer, Long>> offsets() throws TidemarkException {
        return read(RequestCode.GET_ALL_CONSUMER_OFFSET, Offsets.class, "not a table of offsets")
                .offsetTable();
    }

    private <T> T read(int code, Class<T> kind, String mistaken) throws TidemarkException {
        return connection.ask(
                Request.read(code, ExtFields.EMPTY),
                response -> JsonBody.decodeRocketMq(response.body(), kind, mistaken));
    }
}
