package io.tidemark.cli.skip;

import io.tidemark.cli.connect.BrokerAccess;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.client.BrokerQueues;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The masters of the brokers that have the plug-in, in either mode, and the connections to them. Not thread-safe. */
final class Masters implements AutoCloseable {

    private final BrokerAccess.Opener opener;
    private final List<BrokerStatus> observing;
    private final List<BrokerStatus> all;
    private final Map<String, BrokerQueues> connections = new HashMap<>();

    Masters(TidemarkClient client, BrokerAccess.Opener opener) throws TidemarkException {
        this.opener = opener;
        this.observing = client.listObservingBrokers();
        this.all = Stream.concat(observing.stream(), client.listBrokers().brokers().stream())
                .toList();
    }

    boolean observes(String broker) {
        return observing.stream().anyMatch(status -> status.name().equals(broker));
    }

    /** Returns the name of a position's broker, which is "" in its key for the default broker. */
    String nameOf(String inKey) {
        return all.stream()
                .filter(status -> inKey.isEmpty() && status.defaultBroker())
                .map(BrokerStatus::name)
                .findFirst()
                .orElse(inKey);
    }

    /** Returns the connection to a broker's master. It stays open until {@link #close}. */
    BrokerQueues of(String broker) throws TidemarkException, CommandFailedException {
        BrokerQueues connection = connections.get(broker);
        if (connection == null) {
            BrokerStatus master = all.stream()
                    .filter(status -> status.name().equals(broker) && status.attached())
                    .findFirst()
                    .orElseThrow(() -> new CommandFailedException(
                            ExitCode.UNAVAILABLE,
                            broker + " has no attached master. See 'tidemark brokers list', then try again."));
            connection = opener.open(master.owner());
            connections.put(broker, connection);
        }
        return connection;
    }

    @Override
    public void close() {
        connections.values().forEach(BrokerQueues::close);
    }
}
