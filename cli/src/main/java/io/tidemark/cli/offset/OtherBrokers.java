package io.tidemark.cli.offset;

import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.RowKey;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the matching positions outside the default broker, which a command without {@code --broker} leaves out or follows. */
final class OtherBrokers {

    /** The remedy for commands that have {@code --all-brokers}. */
    static final String INCLUDE = "Add --all-brokers to include them, or choose one with --broker NAME.";

    /** The remedy for commands that work on one broker at a time. */
    static final String CHOOSE = "Run the command again with --broker NAME for each of them.";

    private final PositionChoice onAnyBroker;
    private final SortedMap<String, Long> positionsByBroker = new TreeMap<>();
    private boolean matchesOnDefault;

    /** Why the positions could not be read; empty if they could. */
    private Optional<String> denial = Optional.empty();

    /** Starts with no positions; the broker of {@code choice} is ignored. */
    OtherBrokers(PositionChoice choice) {
        onAnyBroker = choice.withBroker(Optional.empty());
    }

    /** Counts the positions in the cluster. An account may be allowed to change positions that it cannot list. */
    static OtherBrokers read(PresentOffsets present, PositionChoice choice) throws TidemarkException {
        OtherBrokers others = new OtherBrokers(choice);
        try {
            present.forEach(others.onAnyBroker, others::count);
        } catch (NoPermissionException e) {
            others.denial = Optional.of(String.valueOf(e.getMessage()));
        }
        return others;
    }

    /** Counts a position if it matches on any broker. */
    void count(GroupPosition position) {
        if (onAnyBroker.matches(position.key())) {
            String broker = RowKey.broker(position.key().row());
            if (broker.isEmpty()) {
                matchesOnDefault = true;
            } else {
                positionsByBroker.merge(broker, 1L, Long::sum);
            }
        }
    }

    /** Returns the brokers that stand in for the default broker: none if it has a matching position itself. */
    Set<String> substitutes() {
        return matchesOnDefault ? Set.of() : positionsByBroker.keySet();
    }

    /** Selects the positions on the {@link #substitutes}, or else on the default broker, and names the other brokers. */
    PositionChoice follow(Terminal terminal, String remedy) {
        if (substitutes().isEmpty()) {
            report(terminal, remedy);
            return onAnyBroker.withBroker(Optional.of(""));
        }
        terminal.say("This covers " + counts() + ".");
        return substitutes().size() == 1
                ? onAnyBroker.withBroker(Optional.of(positionsByBroker.firstKey()))
                : onAnyBroker;
    }

    boolean isEmpty() {
        return positionsByBroker.isEmpty();
    }

    /** Names the brokers that were left out, if there are any. */
    void report(Terminal terminal, String remedy) {
        denial.ifPresent(
                why -> terminal.say("This covers only the default broker; other brokers could not be checked: " + why));
        if (!isEmpty()) {
            terminal.say("This covers only the default broker. Left out: " + counts() + ". " + remedy);
        }
    }

    private String counts() {
        return positionsByBroker.entrySet().stream()
                .map(broker -> broker.getKey() + " (" + ChangePlan.count(broker.getValue(), "position") + ")")
                .collect(Collectors.joining(", "));
    }
}
