package io.tidemark.cli.plan;

import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.PositionLag;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Waits briefly for running consumers to pick up a reset on attached brokers, and names those that do not. RocketMQ 5
 * delivers a reset with the next pull, and a consumer whose cache is full sends none. The plug-in releases a position's
 * hold once the reset is picked up.
 */
public final class ResetPickup {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** Each group costs one read per poll. */
    private static final int GROUPS_MAX = 20;

    private static final int NAMED_MAX = 5;

    private ResetPickup() {}

    /** Prints the outcome. A check that fails is reported, and does not fail the command, whose change is made. */
    public static void await(TidemarkClient client, Terminal terminal, AffectedBrokers brokers, ChangePlan plan) {
        Set<PositionKey> keys = plan.moves().stream()
                .filter(move -> move.to() != null && brokers.isAttached(move.key()))
                .map(PlannedMove::key)
                .collect(Collectors.toSet());
        List<String> groups = groups(List.copyOf(keys));
        if (groups.size() > GROUPS_MAX) {
            terminal.say(
                    "Checking the consumers of the first " + GROUPS_MAX + " groups. For the others, 'tidemark groups"
                            + " describe' shows a position as held until a consumer has picked up the reset.");
            groups = groups.subList(0, GROUPS_MAX);
        }
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        try {
            List<PositionLag> waiting = waiting(client, groups, keys);
            while (!waiting.isEmpty() && System.nanoTime() - deadline < 0) {
                Thread.sleep(PAUSE.toMillis());
                waiting = waiting(
                        client, groups(waiting.stream().map(PositionLag::key).toList()), keys);
            }
            if (!waiting.isEmpty()) {
                report(terminal, waiting);
            }
        } catch (TidemarkException e) {
            terminal.say("Could not check that consumers have picked up the change: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            terminal.say("Interrupted while waiting for consumers to pick up the change.");
        }
    }

    private static List<String> groups(List<PositionKey> keys) {
        return keys.stream()
                .map(key -> RowKey.group(key.row()))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the positions that are still held, and have a consumer: a connected one, or one behind a proxy. */
    private static List<PositionLag> waiting(TidemarkClient client, List<String> groups, Set<PositionKey> keys)
            throws TidemarkException {
        List<PositionLag> waiting = new ArrayList<>();
        for (String group : groups) {
            client.lag().group(group).stream()
                    .flatMap(found -> found.positions().stream())
                    .filter(position -> position.held() && keys.contains(position.key()))
                    .filter(position -> position.consumers()
                            .map(online -> online > 0)
                            .orElse(position.clientAddress().isPresent()))
                    .forEach(waiting::add);
        }
        return waiting;
    }

    private static void report(Terminal terminal, List<PositionLag> waiting) {
        terminal.say("The change is stored. After " + TIMEOUT.toSeconds() + " s, it has not been picked up yet for "
                + ChangePlan.count(waiting.size(), "position") + " ("
                + ChangePlan.names(waiting.stream().map(PositionLag::key).toList(), NAMED_MAX)
                + "). Some clients take 30 s. One that has stopped pulling, such as an ordered consumer that retries a"
                + " message, may need a restart.");
        List<String> consumers =
                waiting.stream().map(ResetPickup::consumer).distinct().toList();
        terminal.say("If 'tidemark groups describe' still shows a position as held after 30 s, restart "
                + consumers.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
                + (consumers.size() > NAMED_MAX ? " and " + (consumers.size() - NAMED_MAX) + " more." : "."));
    }

    private static String consumer(PositionLag position) {
        if (position.client().isEmpty() && position.clientAddress().isEmpty()) {
            return "any running consumer of " + RowKey.group(position.key().row());
        }
        return "the consumer"
                + position.client().map(id -> " " + new FreeText(id)).orElse("")
                + position.clientAddress()
                        .map(address -> " at " + new FreeText(address))
                        .orElse("");
    }
}
