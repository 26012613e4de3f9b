package io.tidemark.cli.plan;

import io.tidemark.advice.ResetAdvice;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.PositionLag;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.Change;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.client.reset.ResetOutcome;
import io.tidemark.client.reset.Resets;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.ResetState;
import io.tidemark.core.text.Words;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Waits briefly for the attached brokers to report what has become of a reset that was just made, and prints whether it was
 * followed, waits or was lost. Used for one change.
 */
public final class ResetPickup {

    /** Enough for one report after the change has reached its broker. Brokers report every 5 s. */
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    /** Each group costs one read per poll. */
    private static final int GROUPS_MAX = 20;

    private static final int NAMED_MAX = 5;

    private final TidemarkClient client;
    private final Terminal terminal;
    private final Servers servers;

    private ResetPickup(TidemarkClient client, Terminal terminal, Servers servers) {
        this.client = client;
        this.terminal = terminal;
        this.servers = servers;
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
                .forEach(key ->
                        codes.put(key, brokers.isAttached(key) ? ResetOutcome.UNREPORTED : ResetState.WAITING.token()));
        try {
            new ResetPickup(client, terminal, servers)
                    .await(
                            plan.moves().stream()
                                    .filter(move -> move.to() != null && brokers.isAttached(move.key()))
                                    .toList(),
                            detached.isEmpty())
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
        return ResetOutcome.stateOf(position)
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
                                position.resetConsumerOffset().orElse(null)),
                        /* isOverdue= */ false));
    }

    /** @param isWhole whether no other part of the change is known to wait */
    private List<ResetOutcome> await(List<PlannedMove> moves, boolean isWhole)
            throws TidemarkException, InterruptedException {
        TreeMap<String, List<PlannedMove>> groups = moves.stream()
                .collect(Collectors.groupingBy(
                        move -> RowKey.group(move.key().row()), TreeMap::new, Collectors.toList()));
        if (groups.size() > GROUPS_MAX) {
            terminal.say("Checking the consumers of the first " + GROUPS_MAX
                    + " groups. For the others, use 'tidemark groups describe'.");
        }
        List<PlannedMove> checked =
                groups.values().stream().limit(GROUPS_MAX).flatMap(List::stream).toList();
        List<ResetOutcome> outcomes = new Resets(client).await(new Change(0, checked, System.nanoTime()), TIMEOUT);
        outcomes.stream()
                .collect(Collectors.groupingBy(
                        outcome -> RowKey.group(outcome.position().key().row()), TreeMap::new, Collectors.toList()))
                .forEach((group, its) -> report(group, groups.size() > 1 ? group + ": " : "", its, isWhole));
        return outcomes;
    }

    private void report(String group, String prefix, List<ResetOutcome> outcomes, boolean isWhole) {
        List<ResetAdvice.Queue> known = outcomes.stream()
                .flatMap(outcome -> outcome.state().flatMap(any -> queue(outcome.position())).stream())
                .toList();
        List<ResetOutcome> unknown =
                outcomes.stream().filter(outcome -> outcome.state().isEmpty()).toList();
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
        if (outcomes.stream().anyMatch(ResetOutcome::isOpen)) {
            terminal.say("To check again: " + servers.command("groups", "describe", group));
        }
    }

    private static String whyUnknown(List<ResetOutcome> outcomes) {
        if (!outcomes.stream().allMatch(ResetOutcome::isCurrent)) {
            return "The broker has not reported since the change.";
        }
        return outcomes.stream()
                .flatMap(outcome -> outcome.position().cause().stream())
                .findFirst()
                .map(cause -> "The broker reports " + new FreeText(cause) + " instead.")
                .orElse("The broker's report does not say.");
    }
}
