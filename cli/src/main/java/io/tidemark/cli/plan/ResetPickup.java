package io.tidemark.cli.plan;

import io.tidemark.advice.ResetAdvice;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.PositionLag;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.ResetState;
import io.tidemark.core.text.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Waits briefly for the attached brokers to report what has become of a reset that was just made, and prints whether it was
 * followed, waits or was lost. Used for one change.
 */
public final class ResetPickup {

    /** Time for a change to reach its broker, and for the broker's report to arrive. An earlier report may be about an earlier reset. */
    private static final Duration TRANSIT = Duration.ofSeconds(1);

    /** Enough for one report after {@link #TRANSIT}. Brokers report every 5 s. */
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    private static final Duration PAUSE = Duration.ofMillis(250);

    /** Each group costs one read per poll. */
    private static final int GROUPS_MAX = 20;

    private static final int NAMED_MAX = 5;

    /** The code of a reset whose state no broker has reported. */
    private static final String UNREPORTED = "unreported";

    private final TidemarkClient client;
    private final Terminal terminal;
    private final Servers servers;
    private final long changedNanos = System.nanoTime();

    /** The groups that have gained positions. A broker reports no consumers for a group without positions. */
    private final Set<String> gaining;

    /**
     * One position as it was last read.
     *
     * @param isCurrent whether its broker has reported since the change
     * @param isNew whether an earlier report may lack its group
     */
    private record Outcome(PositionLag position, boolean isCurrent, boolean isNew) {
        boolean needsReport() {
            return !isCurrent && (isNew || !position.held());
        }

        Optional<ResetAdvice.Queue> known() {
            return needsReport() ? Optional.empty() : queue(position);
        }

        /** Returns the state's code as the node gave it, also if this release does not know that code. */
        String code() {
            return position.reset()
                    .filter(any -> !needsReport())
                    .or(() -> known().map(queue -> queue.state().token()))
                    .orElse(UNREPORTED);
        }

        /** Whether a later read may have a better result. */
        boolean isOpen() {
            if (position.unknownFor().isPresent()) {
                return false;
            } else if (needsReport()) {
                return true;
            }
            // Consumers behind a proxy are not counted.
            boolean runs = position.consumers()
                    .map(online -> online > 0)
                    .orElse(position.clientAddress().isPresent());
            return runs
                    && known().filter(queue -> queue.state() == ResetState.WAITING)
                            .isPresent();
        }
    }

    private ResetPickup(TidemarkClient client, Terminal terminal, Servers servers, ChangePlan plan) {
        this.client = client;
        this.terminal = terminal;
        this.servers = servers;
        this.gaining = plan.moves().stream()
                .filter(move -> move.from() == null)
                .map(move -> RowKey.group(move.key().row()))
                .collect(Collectors.toSet());
    }

    /**
     * Prints the outcome. A check that fails is reported, and does not fail the command, whose change is made.
     *
     * @return the code of the reset's state for each position that the plan sets on a broker with the plug-in
     */
    public static Map<PositionKey, String> await(
            TidemarkClient client, Terminal terminal, Servers servers, AffectedBrokers brokers, ChangePlan plan) {
        List<PositionKey> keys = plan.moves().stream()
                .filter(move -> move.to() != null)
                .map(PlannedMove::key)
                .toList();
        List<String> detached = brokers.detachedNames(keys);
        if (!detached.isEmpty()) {
            terminal.say("A reset is waiting for " + Words.some(detached) + " to attach again.");
        }
        Map<PositionKey, String> codes = new HashMap<>();
        keys.stream()
                .filter(brokers::hasPlugin)
                .forEach(key -> codes.put(key, brokers.isAttached(key) ? UNREPORTED : ResetState.WAITING.token()));
        try {
            new ResetPickup(client, terminal, servers, plan)
                    .await(keys.stream().filter(brokers::isAttached).toList(), detached.isEmpty())
                    .forEach(outcome -> codes.put(outcome.position().key(), outcome.code()));
        } catch (TidemarkException e) {
            terminal.say("Could not check that consumers have followed the change: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            terminal.say("Interrupted while waiting for consumers to follow the change.");
        }
        return codes;
    }

    /** Returns a position's reset, or empty if none is known. */
    public static Optional<ResetAdvice.Queue> queue(PositionLag position) {
        PositionKey key = position.key();
        boolean hasState = position.reset().isPresent();
        return Optional.ofNullable(ResetState.of(
                        position.reset().orElse(null),
                        position.held(),
                        position.cause().orElse(null)))
                .map(state -> new ResetAdvice.Queue(
                        state,
                        ResetAdvice.name(RowKey.broker(key.row()), RowKey.topic(key.row()), key.queueId()),
                        position.offset(),
                        position.consumers().orElse(null),
                        new GroupLagBody.Reset(
                                state.token(),
                                (hasState ? position.resetClient() : position.client()).orElse(null),
                                (hasState ? position.resetClientAddress() : position.clientAddress()).orElse(null),
                                position.resetObservation().orElse(null),
                                position.resetTarget().orElse(null),
                                position.resetFrom().orElse(null),
                                position.resetConsumerOffset().orElse(null))));
    }

    /** @param isWhole whether no other part of the change is known to wait */
    private List<Outcome> await(List<PositionKey> keys, boolean isWhole)
            throws TidemarkException, InterruptedException {
        TreeMap<String, Set<PositionKey>> groups = keys.stream()
                .collect(Collectors.groupingBy(key -> RowKey.group(key.row()), TreeMap::new, Collectors.toSet()));
        boolean hasSeveral = groups.size() > 1;
        if (groups.size() > GROUPS_MAX) {
            terminal.say("Checking the consumers of the first " + GROUPS_MAX
                    + " groups. For the others, use 'tidemark groups describe'.");
        }
        Map<String, List<Outcome>> outcomes = new TreeMap<>();
        List<String> open =
                new ArrayList<>(groups.keySet().stream().limit(GROUPS_MAX).toList());
        while (true) {
            for (String group : open) {
                outcomes.put(group, read(group, groups.getOrDefault(group, Set.of())));
            }
            open.removeIf(
                    group -> outcomes.getOrDefault(group, List.of()).stream().noneMatch(Outcome::isOpen));
            if (open.isEmpty() || sinceChange().compareTo(TIMEOUT) >= 0) {
                break;
            }
            Thread.sleep(PAUSE.toMillis());
        }
        outcomes.forEach((group, its) -> report(group, hasSeveral ? group + ": " : "", its, isWhole));
        return outcomes.values().stream().flatMap(List::stream).toList();
    }

    private Duration sinceChange() {
        return Duration.ofNanos(System.nanoTime() - changedNanos);
    }

    private List<Outcome> read(String group, Set<PositionKey> keys) throws TidemarkException {
        // Taken before the read, so that a slow response makes no report seem newer.
        Duration ageMax = sinceChange().minus(TRANSIT);
        return client.lag().group(group).stream()
                .flatMap(found -> found.positions().stream())
                .filter(position -> keys.contains(position.key()))
                .map(position -> new Outcome(
                        position,
                        position.reportAge()
                                .filter(age -> age.compareTo(ageMax) <= 0)
                                .isPresent(),
                        gaining.contains(group)))
                .toList();
    }

    private void report(String group, String prefix, List<Outcome> outcomes, boolean isWhole) {
        List<ResetAdvice.Queue> known =
                outcomes.stream().flatMap(outcome -> outcome.known().stream()).toList();
        List<Outcome> unknown =
                outcomes.stream().filter(outcome -> outcome.known().isEmpty()).toList();
        ResetAdvice.steps(group, known)
                .forEach(step ->
                        terminal.say(new FreeText(prefix + servers.step(step.text(), step.command())).toString()));
        if (!unknown.isEmpty()) {
            List<PositionKey> keys =
                    unknown.stream().map(outcome -> outcome.position().key()).toList();
            terminal.say("It is unknown whether consumers have followed the reset of "
                    + ChangePlan.count(keys.size(), "position") + " (" + ChangePlan.names(keys, NAMED_MAX) + "). "
                    + whyUnknown(unknown));
        } else if (isWhole) {
            ResetAdvice.followed(known).ifPresent(text -> terminal.say(prefix + text));
        }
        if (outcomes.stream().anyMatch(Outcome::isOpen)) {
            terminal.say("To check again: " + servers.command("groups", "describe", group));
        }
    }

    private static String whyUnknown(List<Outcome> outcomes) {
        if (!outcomes.stream().allMatch(Outcome::isCurrent)) {
            return "The broker has not reported since the change.";
        }
        return outcomes.stream()
                .flatMap(outcome -> outcome.position().cause().stream())
                .findFirst()
                .map(cause -> "The broker reports " + new FreeText(cause) + " instead.")
                .orElse("The broker's report does not say.");
    }
}
