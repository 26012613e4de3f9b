package io.tidemark.cli.plan;

import io.tidemark.cli.connect.BrokerAccess;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.BrokerQueues;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.PositionLag;
import io.tidemark.client.ServerAddress;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.text.Words;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Warns in a plan of running consumers that may not follow a reset. It asks their brokers, because a queue report does not have
 * a group's kind, and a broadcasting group usually has no positions. A check that fails never prevents the change. Used for one plan.
 */
public final class ConsumerWarnings {

    /** Short, because a plan also works on a host that cannot reach the brokers. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** For how long after a position has moved its consumers may be missing from the broker's report. */
    private static final Duration UNREPORTED = Duration.ofSeconds(15);

    /** Each group costs one read. */
    private static final int GROUPS_MAX = 100;

    /** Opens connections to brokers. */
    public interface Connector {
        /** Connects without an account or TLS. */
        Connector PLAIN = (address, timeout) -> BrokerQueues.open(address, timeout, Optional.empty(), Optional.empty());

        BrokerQueues open(ServerAddress address, Duration timeout) throws TidemarkException, IOException;
    }

    private final TidemarkClient client;
    private final Terminal terminal;
    private final Connector connector;
    private final Set<String> broadcasting = new TreeSet<>();
    private final Set<String> pulling = new TreeSet<>();

    public ConsumerWarnings(TidemarkClient client, Terminal terminal, Connector connector) {
        this.client = client;
        this.terminal = terminal;
        this.connector = connector;
    }

    /**
     * Prints the warnings.
     *
     * @param needsBrokers whether the plan has asked its brokers anyway. Otherwise none is asked about a stopped group
     */
    public void print(AffectedBrokers brokers, ChangePlan plan, boolean needsBrokers) {
        Map<String, BrokerStatus> byGroup = brokers.attachedByGroup(plan);
        if (byGroup.size() > GROUPS_MAX) {
            terminal.say("Only the first " + GROUPS_MAX + " groups are checked for consumers that may not follow.");
        }
        Map<BrokerStatus, List<String>> byBroker = new LinkedHashMap<>();
        byGroup.entrySet().stream()
                .limit(GROUPS_MAX)
                .filter(group -> needsBrokers || mayRun(group.getKey()))
                .forEach(group -> byBroker.computeIfAbsent(group.getValue(), first -> new ArrayList<>())
                        .add(group.getKey()));
        byBroker.forEach(this::ask);
        if (!broadcasting.isEmpty()) {
            terminal.say(
                    "Warning: the consumers of " + Words.some(List.copyOf(broadcasting))
                            + " are broadcasting. Each instance keeps its own offsets, so the reset may not move it. With server-side"
                            + " resets, at most one instance replays each queue. To move all instances, stop them, and change their local offset files.");
        }
        if (!pulling.isEmpty()) {
            terminal.say("Warning: lite pull or other pull consumers of " + Words.some(List.copyOf(pulling))
                    + " are running. They have prefetched messages and commit late, so if one is restarted within about 20 s,"
                    + " the broker cannot know whether the application has taken the reset. Before a restart, wait until"
                    + " 'tidemark groups describe' no longer says that the reset is waiting, or stop the group first. An application that"
                    + " chooses its own offsets, with seek or assign, does not follow a reset.");
        }
    }

    /** A group without positions is in no report, so only its broker knows. */
    private boolean mayRun(String group) {
        try {
            return client.lag()
                    .group(group)
                    .map(found -> found.positions().stream().anyMatch(ConsumerWarnings::mayRun))
                    .orElse(true);
        } catch (TidemarkException e) {
            terminal.say("Could not check whether " + group + " is running: " + e.getMessage());
            return false;
        }
    }

    private static boolean mayRun(PositionLag position) {
        boolean hasMoved = !position.held()
                && position.lastMove()
                        .filter(Instant.now().minus(UNREPORTED)::isBefore)
                        .isPresent();
        return position.consumers().filter(online -> online > 0 || hasMoved).isPresent();
    }

    private void ask(BrokerStatus broker, List<String> groups) {
        try (BrokerQueues connection = connector.open(ServerAddress.parseRocketMq(broker.owner()), TIMEOUT)) {
            for (String group : groups) {
                if (connection.isBroadcasting(group)) {
                    broadcasting.add(group);
                } else if (connection.hasPullConsumers(group)) {
                    pulling.add(group);
                }
            }
        } catch (TidemarkException | IOException | IllegalArgumentException e) {
            terminal.say("Could not ask " + broker.name() + " whether " + Words.some(groups)
                    + " has broadcasting or lite pull consumers, which may not follow a reset: "
                    + new FreeText(BrokerAccess.describe(e)));
        }
    }
}
