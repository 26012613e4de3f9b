package io.tidemark.broker.host.reports;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.sync.port.PluginLog;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;

/** Asks each name server for the brokers of this broker's RocketMQ cluster. It has a thread of its own, because that can block. */
public final class ClusterBrokers {
    private static final int GET_BROKER_CLUSTER_INFO = 106;
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long TIMEOUT_MILLIS = 3_000;
    private static final long POLL_MILLIS = 2_500;

    private final BrokerController controller;
    private final PluginLog logger;
    private volatile List<String> others = Collections.emptyList();

    /** Accessed only by the thread tidemark-cluster. */
    private final Map<String, Collection<?>> byNameServer = new HashMap<>();

    private boolean isFailing;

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
        RemotingClient client = (RemotingClient) Symbol.NAME_SERVER_CLIENT.get(Symbol.OUTER_API.get(controller));
        List<String> listed = client.getNameServerAddressList();
        List<String> addresses = listed == null ? Collections.emptyList() : listed;
        boolean wasFailing = isFailing;
        isFailing = false;
        for (String address : addresses) {
            try {
                byNameServer.put(address, ask(client, address));
            } catch (Exception | LinkageError e) {
                if (!wasFailing) {
                    logger.warn("cannot ask the name server " + address
                            + " for this cluster's brokers, so 'tidemark brokers"
                            + " check' may miss those without the plug-in; retrying: " + e);
                }
                isFailing = true;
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

    private Collection<?> ask(RemotingClient client, String address) throws Exception {
        RemotingCommand response = client.invokeSync(
                address, RemotingCommand.createRequestCommand(GET_BROKER_CLUSTER_INFO, null), TIMEOUT_MILLIS);
        if (!Exchange.succeeded(response)) {
            throw new IOException("it responded with " + response);
        }
        Object info = RemotingSerializable.decode(response.getBody(), Symbol.CLUSTERS.owner());
        Object names = ((Map<?, ?>) Symbol.CLUSTERS.get(info))
                .get(controller.getBrokerConfig().getBrokerClusterName());
        return names == null ? Collections.emptyList() : (Collection<?>) names;
    }
}
