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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the positions that a command without {@code --broker} leaves out because they belong to other brokers. */
final class OtherBrokers {

    /** The remedy for commands that have {@code --all-brokers}. */
    static final String INCLUDE = "Add --all-brokers to include them, or choose one with --broker NAME.";

    /** The remedy for commands that work on one broker at a time. */
    static final String CHOOSE = "Run the command again with --broker NAME for each of them.";

    private final PositionChoice onAnyBroker;
    private final SortedMap<String, Long> positionsByBroker = new TreeMap<>();

    /** Why the positions could not be read; empty if they could. */
    private Optional<String> denial = Optional.empty();

    /** Starts with no positions; the broker of {@code choice} is ignored. */
    OtherBrokers(PositionChoice choice) {
        onAnyBroker = new PositionChoice(choice.group(), choice.topic(), Optional.empty(), choice.queues());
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

    /** Counts a position if the command would have chosen it but for its broker. */
    void count(GroupPosition position) {
        String broker = RowKey.broker(position.key().row());
        if (!broker.isEmpty() && onAnyBroker.matches(position.key())) {
            positionsByBroker.merge(broker, 1L, Long::sum);
        }
    }

    boolean isEmpty() {
        return positionsByBroker.isEmpty();
    }

    /** Names the brokers that were left out, if there are any. */
    void report(Terminal terminal, String remedy) {
        denial.ifPresent(
                why -> terminal.say("This covers only the default broker; other brokers could not be checked: " + why));
        if (!isEmpty()) {
            String brokers = positionsByBroker.entrySet().stream()
                    .map(broker -> broker.getKey() + " (" + ChangePlan.count(broker.getValue(), "position") + ")")
                    .collect(Collectors.joining(", "));
            terminal.say("This covers only the default broker. Left out: " + brokers + ". " + remedy);
        }
    }
}
