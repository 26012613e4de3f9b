package io.tidemark.broker.host.reports;

import static java.util.Objects.requireNonNull;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.sync.port.PluginLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.jspecify.annotations.Nullable;

/**
 * Asks each name server for the brokers of this broker's RocketMQ cluster, on a thread of its own, because that can block. Also asks for the
 * brokers of a topic.
 */
public final class ClusterBrokers {
    private static final int GET_ROUTEINFO_BY_TOPIC = 105;
    private static final int GET_BROKER_CLUSTER_INFO = 106;
    private static final int TOPIC_NOT_EXIST = 17;
    private static final long ROUTE_TIMEOUT_MILLIS = 500;
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long TIMEOUT_MILLIS = 3_000;
    private static final long POLL_MILLIS = 2_500;

    private final BrokerController controller;
    private final PluginLog logger;
    private volatile List<String> others = Collections.emptyList();

    /** Accessed only by the thread tidemark-cluster. */
    private final Map<String, Collection<?>> byNameServer = new HashMap<>();

    private boolean isFailing;

    /** The name servers whose last request has failed. Only the next {@link #refresh} waits for them again. */
    private final Set<String> silent = ConcurrentHashMap.newKeySet();

    public ClusterBrokers(BrokerController controller, PluginLog logger) {
        this.controller = controller;
        this.logger = logger;
    }

    /** Returns the names of the other brokers in the name servers' last responses, in order. Thread-safe. */
    public List<String> others() {
        return others;
    }

    public void start(BooleanSupplier running, BooleanSupplier stopped) {
        Thread thread = new Thread(() -> run(running, stopped), "tidemark-cluster");
        thread.setDaemon(true);
        thread.start();
    }

    private void run(BooleanSupplier running, BooleanSupplier stopped) {
        // A starting broker has other work for its first seconds.
        long dueNanos = System.nanoTime() + INTERVAL_NANOS / 3;
        while (!stopped.getAsBoolean()) {
            if (running.getAsBoolean() && System.nanoTime() - dueNanos >= 0) {
                dueNanos = System.nanoTime() + INTERVAL_NANOS;
                refresh();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    private void refresh() {
        List<String> addresses = nameServers();
        boolean wasFailing = isFailing;
        isFailing = false;
        for (String address : addresses) {
            try {
                byNameServer.put(address, ask(address));
                silent.remove(address);
            } catch (Exception | LinkageError e) {
                if (!wasFailing) {
                    logger.warn("cannot ask the name server " + address
                            + " for this cluster's brokers, so 'tidemark brokers"
                            + " check' may miss those without the plug-in; retrying: " + e);
                }
                isFailing = true;
                silent.add(address);
            }
        }
        byNameServer.keySet().retainAll(addresses);
        others = byNameServer.values().stream()
                .flatMap(names -> names.stream().map(name -> name.toString().trim()))
                .filter(name -> !name.equals(
                        controller.getBrokerConfig().getBrokerName().trim()))
                .distinct()
                .sorted()
                .collect(Collectors.toList());
    }

    private Collection<?> ask(String address) throws Exception {
        RemotingCommand response = client().invokeSync(
                        address, RemotingCommand.createRequestCommand(GET_BROKER_CLUSTER_INFO, null), TIMEOUT_MILLIS);
        if (!Exchange.succeeded(response)) {
            throw new IOException("it responded with " + response);
        }
        Object info = RemotingSerializable.decode(response.getBody(), Symbol.CLUSTERS.owner());
        Object names = ((Map<?, ?>) Symbol.CLUSTERS.get(info))
                .get(controller.getBrokerConfig().getBrokerClusterName());
        return names == null ? Collections.emptyList() : (Collection<?>) names;
    }

    /** See {@link io.tidemark.broker.lag.Queues#route}. Blocks. A name server that has just started lacks some brokers, so all count. */
    @Nullable
    Map<String, String> route(String topic) {
        Map<String, String> masters = new TreeMap<>();
        boolean isKnown = false;
        for (String address : nameServers()) {
            try {
                if (!silent.contains(address)) {
                    addRoute(address, topic, masters);
                    isKnown = true;
                }
            } catch (Exception e) {
                silent.add(address);
                logger.warn("cannot ask the name server " + address + " for the brokers of topic " + topic + ": " + e);
            }
        }
        return isKnown ? masters : null;
    }

    private void addRoute(String address, String topic, Map<String, String> masters) throws Exception {
        RemotingCommand request = RemotingCommand.createRequestCommand(GET_ROUTEINFO_BY_TOPIC, null);
        request.addExtField("topic", topic);
        RemotingCommand response = client().invokeSync(address, request, ROUTE_TIMEOUT_MILLIS);
        if (response.getCode() == TOPIC_NOT_EXIST) {
            return;
        } else if (!Exchange.succeeded(response)) {
            throw new IOException("it responded with " + response);
        }
        Map<?, ?> route = RemotingSerializable.decode(response.getBody(), Map.class);
        elements(route, "queueDatas")
                .filter(queues -> !"0".equals(String.valueOf(queues.get("readQueueNums"))))
                .forEach(queues -> masters.putIfAbsent(brokerName(queues), ""));
        elements(route, "brokerDatas")
                .forEach(broker -> ((Map<?, ?>) requireNonNull(broker.get("brokerAddrs"))).forEach((id, member) -> {
                    if (id.toString().equals("0")) {
                        masters.replace(brokerName(broker), member.toString());
                    }
                }));
    }

    private static Stream<Map<?, ?>> elements(Map<?, ?> route, String list) {
        return ((Collection<?>) requireNonNull(route.get(list), list)).stream().map(element -> (Map<?, ?>) element);
    }

    private static String brokerName(Map<?, ?> element) {
        return String.valueOf(element.get("brokerName")).trim();
    }

    private List<String> nameServers() {
        List<String> listed = client().getNameServerAddressList();
        return listed == null ? Collections.emptyList() : new ArrayList<>(listed);
    }

    private RemotingClient client() {
        return (RemotingClient) Symbol.NAME_SERVER_CLIENT.get(Symbol.OUTER_API.get(controller));
    }
}
