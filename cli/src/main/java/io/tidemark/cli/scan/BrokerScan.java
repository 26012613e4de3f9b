package io.tidemark.cli.scan;

import io.tidemark.advice.ReplicaSet;
import io.tidemark.advice.ScannedBroker;
import io.tidemark.cli.connect.BrokerAccess;
import io.tidemark.client.BrokerQueues;
import io.tidemark.client.BrokerTables;
import io.tidemark.client.BrokerTables.Registration;
import io.tidemark.client.TidemarkException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads the members of one broker. After a failure it asks nothing more, and keeps what it has. Used by one thread at a time. */
final class BrokerScan {

    private final Registration broker;
    private final BrokerAccess.Opener opener;
    private @Nullable ScannedBroker scanned;
    private @Nullable String failure;
    private boolean hasPlugin;

    private interface Question<T> {
        T ask(BrokerTables member) throws TidemarkException;
    }

    /** A member that could not be read. */
    private static final class UnreadException extends Exception {
        private static final long serialVersionUID = 1;

        UnreadException(String message, Exception cause) {
            super(message, cause);
        }
    }

    BrokerScan(Registration broker, BrokerAccess.Opener opener) {
        this.broker = broker;
        this.opener = opener;
        this.failure = broker.brokerAddrs().containsKey(0L) ? null : "no master is registered with the name server";
    }

    /** Reads each member's offsets, and the first time also its settings. */
    void sample() {
        if (failure != null) {
            return;
        }
        List<String> members = List.copyOf(broker.brokerAddrs().values());
        try {
            ScannedBroker samples = scanned == null ? describe(members) : scanned;
            scanned = samples;
            List<Map<String, Map<Integer, Long>>> slaves = new ArrayList<>();
            for (String slave : members.subList(1, members.size())) {
                slaves.add(ask(slave, BrokerTables::offsets));
            }
            Map<String, Map<Integer, Long>> master = ask(members.get(0), BrokerTables::offsets);
            samples.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), master, slaves);
        } catch (UnreadException e) {
            failure = e.getMessage();
        }
    }

    private ScannedBroker describe(List<String> members) throws UnreadException {
        List<ReplicaSet.Replica> replicas = new ArrayList<>();
        long saveMillis = 0;
        for (String member : members) {
            Map<String, String> settings = ask(member, BrokerTables::settings);
            Map<String, String> figures = ask(member, BrokerTables::figures);
            hasPlugin |= figures.keySet().stream().anyMatch(name -> name.startsWith("tidemark"));
            saveMillis =
                    Math.max(saveMillis, Long.parseLong(settings.getOrDefault("flushConsumerOffsetInterval", "0")));
            // V5_3_3 is 5.3.3.
            String release = figures.getOrDefault("brokerVersionDesc", "")
                    .replaceFirst("^V", "")
                    .replace('_', '.');
            replicas.add(new ReplicaSet.Replica(
                    release, settings.entrySet().stream().map(Object::toString).toList()));
        }
        return new ScannedBroker(
                new ReplicaSet(broker.brokerName(), members.size() > 1, replicas, ReplicaSet.Protection.OFF, Set.of()),
                saveMillis);
    }

    private <T> T ask(String member, Question<T> question) throws UnreadException {
        try (BrokerQueues connection = opener.open(member)) {
            return question.ask(new BrokerTables(connection));
        } catch (TidemarkException | IllegalArgumentException e) {
            throw new UnreadException(BrokerAccess.describe(e), e);
        }
    }

    Optional<ScannedBroker> scanned() {
        return Optional.ofNullable(scanned);
    }

    Optional<String> failure() {
        return Optional.ofNullable(failure)
                .map(cause -> broker.brokerName() + " was not read" + (scanned == null ? "" : " to the end") + ": "
                        + cause + ".");
    }

    /** Returns the broker's name if one of its members has the plug-in. */
    Optional<String> withPlugin() {
        return hasPlugin ? Optional.of(broker.brokerName()) : Optional.empty();
    }
}
